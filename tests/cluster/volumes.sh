#!/bin/sh
# Stands in for a CSI driver: creates, expands and deletes the volumes of every StorageClass whose provisioner is redisinfra.test/local.
# A volume is an ext4 file system of the claimed size in a sparse file, which pods use as a local PersistentVolume of one node.
set -u
# shellcheck source=tests/cluster/common.sh
. "$(dirname "$0")/common.sh"
use_addresses "$(cat "$state/number")"
PROVISIONER=redisinfra.test/local

# api METHOD PATH [CURL OPTION...]: sends a request to the API server. It uses curl, which starts in a tenth of kubectl's time.
# One request that hangs would leave every later claim pending. So requests have a time limit, and do without HTTP/2.
api() {
  method=$1 path=$2
  shift 2
  curl --silent --show-error --fail --globoff --no-buffer --cacert "$state/ca.crt" --cert "$state/admin.crt" --key "$state/admin.key" \
    --http1.1 --max-time 70 --request "$method" "$api_server/$path" "$@"
}
create() { api POST "$1" --header 'Content-Type: application/yaml' --data-binary @- --output /dev/null; }
patch() { api PATCH "$1" --header 'Content-Type: application/merge-patch+json' --data "$2" --output /dev/null; }

# watch RESOURCE FILTER: prints the jq filter's output for each object whenever it changes. It repeats all objects every minute, so that failures are retried.
watch() {
  while :; do
    api GET "api/v1/$1?watch=true&timeoutSeconds=60" |
      jq --unbuffered --raw-output --arg provisioner "$PROVISIONER" "select(.type != \"DELETED\") | .object | $2 | join(\" \")"
    sleep 0.2
  done
}

bytes() { echo "$1" | tr k K | numfmt --from auto; }

# provision NAMESPACE CLAIM UID SIZE CLASS NODE: mounts a file system for the claim, and creates its PersistentVolume.
provision() {
  directory=$state/volumes/pvc-$3
  if ! mountpoint --quiet "$directory"; then
    mkdir -p "$directory" "$state/disks"
    truncate --size "$(bytes "$4")" "$state/disks/pvc-$3"
    # A sparse file reads as zeros, so nothing needs to be initialized.
    mkfs.ext4 -q -F -b 4096 -m 0 -E lazy_itable_init=1,lazy_journal_init=1 "$state/disks/pvc-$3" </dev/null
    mount -o loop,noinit_itable "$state/disks/pvc-$3" "$directory" || return
  fi
  create api/v1/persistentvolumes <<YAML
apiVersion: v1
kind: PersistentVolume
metadata:
  name: pvc-$3
  annotations: {pv.kubernetes.io/provisioned-by: $PROVISIONER}
spec:
  claimRef: {namespace: "$1", name: "$2", uid: "$3"}
  capacity: {storage: "$4"}
  storageClassName: "$5"
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Delete
  local: {path: $directory}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [$6]}]}]}}
YAML
}

# expand NAMESPACE CLAIM UID SIZE: updates the capacity of the volume and the claim. The file system keeps its size,
# because growing a mounted one needs CAP_SYS_RESOURCE, which some machines withhold from root.
expand() {
  patch "api/v1/persistentvolumes/pvc-$3" "{\"spec\": {\"capacity\": {\"storage\": \"$4\"}}}" &&
    patch "api/v1/namespaces/$1/persistentvolumeclaims/$2/status" "{\"status\": {\"capacity\": {\"storage\": \"$4\"}}}"
}

serve_claims() {
  # shellcheck disable=SC2016 # jq's variable
  watch persistentvolumeclaims '
    select(.metadata.annotations["volume.kubernetes.io/storage-provisioner"] == $provisioner and .metadata.deletionTimestamp == null)
    | .metadata.annotations["volume.kubernetes.io/selected-node"] as $node
    | [if .spec.volumeName == null and $node then "provision"
       elif .status.phase == "Bound" and .status.capacity.storage != .spec.resources.requests.storage then "expand"
       else "none" end,
      .metadata.namespace, .metadata.name, .metadata.uid, .spec.resources.requests.storage, .spec.storageClassName, $node]' |
    while read -r action namespace claim uid size class node; do
      case $action in
        provision) provision "$namespace" "$claim" "$uid" "$size" "$class" "$node" ;;
        expand) expand "$namespace" "$claim" "$uid" "$size" ;;
      esac
    done
}

delete_released_volumes() {
  # shellcheck disable=SC2016 # jq's variable
  watch persistentvolumes '
    select(.metadata.annotations["pv.kubernetes.io/provisioned-by"] == $provisioner and .metadata.deletionTimestamp == null)
    | select(.status.phase == "Released" and .spec.persistentVolumeReclaimPolicy == "Delete") | [.metadata.name]' |
    while read -r volume; do
      umount --lazy "$state/volumes/$volume" && rmdir "$state/volumes/$volume" && rm "$state/disks/$volume"
      api DELETE "api/v1/persistentvolumes/$volume" --output /dev/null
    done
}

create apis/storage.k8s.io/v1/storageclasses <<YAML
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: standard
  annotations: {storageclass.kubernetes.io/is-default-class: "true"}
provisioner: $PROVISIONER
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
YAML
serve_claims &
delete_released_volumes
