#!/bin/sh
# Compares the write gap of a drill through the API server with that of a client in a pod, on a test cluster of its own.
# The deployment has the settings of Pulumi.prod.yaml with smaller sizes, and is 95% full. Needs root, Docker, npm and jq.
#
# usage: bench/tunnel.sh [sessions|events] [DRILL:CONDITION...]
#
#   direct    nothing is added
#   delayed   each round trip to the API server takes 50 ms longer
#   busy      a busy loop runs for each core
#   stalled   the connections to the API server stall for 15 s once the fault shows in a pod's status
#
# Exits with 1 if a drill fails, or the two gaps differ by more than a second and by more than a quarter.
# REDISINFRA names another build of the CLI.
set -eu
root=$(cd "$(dirname "$0")/.." && pwd)
deployment=${1:-sessions}
[ $# -eq 0 ] || shift
[ $# -gt 0 ] || set -- graceful:direct crash:direct graceful:delayed crash:delayed graceful:busy crash:busy
export REDISINFRA_TEST_CLUSTER=tunnel-bench
work=$(mktemp -d)
background=''

redisinfra() { ${REDISINFRA:-"$root/redisinfra"} "$@" --stack prod; }
kube() { "$root/tests/cluster/cluster.sh" kubectl --namespace redis "$@"; }
client() { kube exec client -- timeout 15m node --eval "$(cat "$root/bench/tunnel/client.cjs")" "$1"; }
await_output() { until [ -s "$1" ]; do kill -0 $! && sleep 0.1 || exit; done; }

end_background() {
  for process in $background; do kill -KILL "$process" 2>/dev/null || :; done
  background=''
}

deploy() {
  if [ "$deployment" = sessions ]; then other=events; else other=sessions; fi
  cp "$root/Pulumi.yaml" .
  sed -e '/^    aks:/,/^      tags:/d' -e 's/^  redisinfra:cluster:/& { context: redisinfra-test }/' \
    -e 's/size: 32Gi, class: managed-csi-premium/size: 2Gi/' -e 's/limit: 4Gi/limit: 512Mi/' \
    -e '/scrape:/d' -e '/^      verificationImage:/d' -e 's/^    backup:.*/    waivers: { backup: a benchmark }/' \
    -e "/^    $other:/d" "$root/Pulumi.prod.yaml" >Pulumi.prod.yaml
  kube label nodes --all redisinfra/pool=redis
  kube create namespace redis
  redisinfra render --out manifests --with-secrets
  kube apply --filename manifests
  kube wait jobs --all --for condition=complete --timeout 10m
}

# The web UI's image has Node.js and ioredis.
start_client() {
  "$root/tests/images/build.sh" commander:0.9
  "$root/tests/cluster/cluster.sh" load redisinfra-test/commander:0.9
  kube apply --filename - <<YAML
apiVersion: v1
kind: Pod
metadata: { name: client }
spec:
  securityContext: { runAsNonRoot: true, runAsUser: 999, seccompProfile: { type: RuntimeDefault } }
  volumes: [{ name: tls, secret: { secretName: $deployment-certificate } }]
  containers:
    - name: client
      image: redisinfra-test/commander:0.9
      command: [sleep, infinity]
      resources: { requests: { cpu: 500m } }
      securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
      volumeMounts: [{ name: tls, mountPath: /tls }]
      env:
        - { name: DEPLOYMENT, value: $deployment }
        - { name: REDISCLI_AUTH, valueFrom: { secretKeyRef: { name: $deployment-auth, key: redis-password } } }
YAML
  kube wait pod/client --for condition=ready --timeout 5m
}

# start_relay MILLISECONDS: routes the CLI, and only the CLI, through a relay. Sets relay to its process ID.
start_relay() {
  server=$(kube config view --output 'jsonpath={.clusters[0].cluster.server}')
  server=${server#https://}
  node "$root/bench/tunnel/relay.cjs" "$server" "$1" >port &
  relay=$! background="$background $!"
  await_output port
  kube config --kubeconfig "$KUBECONFIG" set-cluster "$(kube config view --output 'jsonpath={.clusters[0].name}')" \
    --server "https://127.0.0.1:$(cat port)" --tls-server-name "${server%:*}" >/dev/null
}

stall_at_fault() {
  until kube get pods --selector app.kubernetes.io/component=data | grep -qE 'Terminating| [01]/2 '; do sleep 0.5; done
  kill -STOP "$relay"
  sleep 15
  kill -CONT "$relay"
}

apply_condition() {
  kube config view --raw --flatten >"$KUBECONFIG"
  case $1 in
    direct) ;;
    delayed) start_relay 50 ;;
    busy) for _ in $(seq "$(nproc)"); do sh -c 'while :; do :; done' & background="$background $!"; done ;;
    stalled) start_relay 0; stall_at_fault & background="$background $!" ;;
    *) echo "tunnel: unknown condition: $1" >&2; exit 2 ;;
  esac
}

# compare DRILL CONDITION: prints one row. Fails if the drill failed or the gaps disagree.
compare() {
  rm -f port writes report.json
  apply_condition "$2"
  client write >writes &
  writer=$!
  await_output writes
  redisinfra verify --drill "$1" --disturb-production --context redisinfra-test --json report.json >&2 || :
  read -r load _ </proc/loadavg
  end_background
  kube exec client -- touch /tmp/stop
  wait "$writer" || { echo "tunnel: the client did not recover from $1" >&2; return 1; }
  gap=$(awk '$1 in last && $2 - last[$1] > gap { gap = $2 - last[$1] } { last[$1] = $2 } END { print gap * 1000 }' writes)
  jq --raw-output --arg condition "$2" --arg load "$load" --argjson pod "$gap" '
    def seconds: if . then "\(. / 100 | round / 10) s" else "-" end;
    .deployments[].drills[]
    | (.writeGapMs != null and (.writeGapMs - $pod | fabs) <= ([1000, $pod / 4] | max)) as $agrees
    | [.name, $condition, $load, (.writeGapMs, $pod, .limits.writeGapMs | seconds), .status, $agrees]
    | "| \(join(" | ")) |"' report.json | tee row
  grep -q 'passed | true' row
}

trap 'end_background; "$root/tests/cluster/cluster.sh" down; rm -rf "$work"' EXIT
trap 'exit 143' TERM INT
cd "$work"
export KUBECONFIG="$work/kubeconfig"
{
  "$root/tests/cluster/cluster.sh" up
  apply_condition direct
  deploy
  start_client
  client fill
} >&2

echo '| Drill | Condition | Load | Drill | Client in a pod | Limit | Status | Gaps agree |'
echo '|---|---|---|---|---|---|---|---|'
status=0
for run; do compare "${run%:*}" "${run#*:}" || status=1; done
exit "$status"
