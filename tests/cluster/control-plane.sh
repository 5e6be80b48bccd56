#!/bin/sh
# Process 1 of the cluster: starts etcd, the API server, the controllers, the scheduler, CoreDNS and the volume provisioner.
# Its network namespace is the router between the nodes, and has no route out.
set -eu
here=$(dirname "$0")
# shellcheck source=tests/cluster/common.sh
. "$here/common.sh"

set_up_network() {
  await "the link to the machine" test -s "$state/number"
  use_addresses "$(cat "$state/number")"
  ip link set lo up
  set_up_link host "$control_address" "$host_address"
  echo 1 >"$forwarding"
  # Block traffic from this machine to pods. Like a laptop with a kubeconfig, it may reach only the API server.
  ip "$family" rule add iif host prohibit
  # Drop packets for a stopped node silently, instead of answering that it is unreachable.
  ip route add blackhole "$network"
}

# certificate NAME SUBJECT [OPTION...]: creates NAME.key and NAME.crt in the state directory. The options go to `openssl req`.
certificate() {
  file=$state/$1 subject=$2
  shift 2
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 365 -subj "$subject" -keyout "$file.key" -out "$file.crt" "$@" 2>/dev/null
}

write_credentials() {
  certificate ca /CN=redisinfra-test-cluster
  set -- -CA "$state/ca.crt" -CAkey "$state/ca.key" -addext basicConstraints=CA:FALSE
  certificate server /CN=kubernetes "$@" -addext extendedKeyUsage=serverAuth \
    -addext "subjectAltName=IP:$control_address,IP:$api_service_address,DNS:kubernetes.default.svc,DNS:kubernetes.default.svc.cluster.local"
  certificate admin /O=system:masters/CN=admin "$@" -addext extendedKeyUsage=clientAuth
  openssl ecparam -name prime256v1 -genkey -noout -out "$state/service-accounts.key"
  cat >"$state/kubeconfig" <<YAML
apiVersion: v1
kind: Config
current-context: redisinfra-test
contexts:
  - name: redisinfra-test
    context: {cluster: redisinfra-test, user: admin}
clusters:
  - name: redisinfra-test
    cluster:
      server: $api_server
      certificate-authority-data: $(base64 -w 0 "$state/ca.crt")
users:
  - name: admin
    user:
      client-certificate-data: $(base64 -w 0 "$state/admin.crt")
      client-key-data: $(base64 -w 0 "$state/admin.key")
YAML
}

start_api_server() {
  mkdir "$state/etcd"
  mount -t tmpfs etcd "$state/etcd"
  in_background etcd etcd --data-dir "$state/etcd/data" --heartbeat-interval 500 --election-timeout 2500 --logger zap --log-level warn
  cat >"$state/admission.yaml" <<YAML
apiVersion: apiserver.config.k8s.io/v1
kind: AdmissionConfiguration
plugins:
  - name: PodSecurity
    configuration:
      apiVersion: pod-security.admission.config.k8s.io/v1
      kind: PodSecurityConfiguration
      defaults: {enforce: restricted}
YAML
  # Two features need a newer etcd. With this one, the first floods the log, and the second fails new watches for minutes.
  gates=SizeBasedListCostEstimate=false,WatchList=false
  # PodTopologyLabelsAdmission, which gives pods their zone, is on by default from Kubernetes 1.35.
  in_background api-server kube-apiserver --etcd-servers http://127.0.0.1:2379 --feature-gates "$gates,PodTopologyLabelsAdmission=true" \
    --advertise-address "$control_address" --service-cluster-ip-range "$service_network" \
    --tls-cert-file "$state/server.crt" --tls-private-key-file "$state/server.key" --client-ca-file "$state/ca.crt" \
    --kubelet-client-certificate "$state/admin.crt" --kubelet-client-key "$state/admin.key" --kubelet-preferred-address-types InternalIP \
    --service-account-key-file "$state/service-accounts.key" --service-account-signing-key-file "$state/service-accounts.key" \
    --service-account-issuer https://kubernetes.default.svc.cluster.local \
    --authorization-mode RBAC --admission-control-config-file "$state/admission.yaml" --enable-priority-and-fairness=false --profiling=false
  await "the API server" curl --globoff --fail --max-time 5 --cacert "$state/ca.crt" "$api_server/readyz"
}

start_controllers() {
  set -- --kubeconfig "$state/kubeconfig" --leader-elect=false --secure-port 0
  in_background controllers kube-controller-manager "$@" --kube-api-qps 200 --kube-api-burst 400 \
    --root-ca-file "$state/ca.crt" --service-account-private-key-file "$state/service-accounts.key" --flex-volume-plugin-dir "$state/flex" \
    --controllers '*,-persistentvolume-attach-detach-controller,-persistentvolume-expander-controller,-horizontal-pod-autoscaler-controller'
  in_background scheduler kube-scheduler "$@"
}

# start_dns: starts CoreDNS. Kubernetes' documented Corefile keeps stale records for 30 s, and each restarted pod waits for that.
# The default cluster, which most tests share, saves them the wait.
start_dns() {
  seconds=30
  [ "$name" != default ] || seconds=2
  cat >"$state/Corefile" <<CONF
.:53 {
  kubernetes cluster.local in-addr.arpa ip6.arpa {
    kubeconfig $state/kubeconfig redisinfra-test
    pods insecure
    ttl $seconds
  }
  cache $seconds
}
CONF
  in_background dns coredns -conf "$state/Corefile"
  echo "$!" >"$state/dns.pid"
}

start_provisioner() {
  mkdir "$state/volumes"
  # The mount is shared, so that the nodes see the volumes that are mounted later.
  mount -t tmpfs --make-shared volumes "$state/volumes"
  in_background volumes sh "$here/volumes.sh"
}

# Less garbage collection in exchange for memory.
export GOGC=200
join_cgroup
set_up_network
write_credentials
start_api_server
start_controllers
start_dns
start_provisioner
touch "$state/serving"
exec catatonit -P
