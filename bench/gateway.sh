#!/bin/sh
# usage: gateway.sh [ROUNDS]
# Compares a Redis Cluster's shard behind the gateway with the same shard reached directly, both with TLS. Then fills one
# gateway pod with connections, and prints its memory. Needs root, and a test cluster from tests/cluster/cluster.sh up.
set -eu
root=$(cd "$(dirname "$0")/.." && pwd)
# shellcheck source=tests/cluster/common.sh
. "$root/tests/cluster/common.sh"
use_addresses "$(cat "$state/number")"
work=$(mktemp -d) namespace=bench-$$
trap 'kubectl delete namespace "$namespace" >/dev/null; rm -rf "$work"' EXIT
trap 'exit 143' TERM INT
cd "$work"
cp "$root/Pulumi.yaml" .
cat >Pulumi.bench.yaml <<YAML
config:
  redisinfra:deployments:
    data:
      topology: { kind: cluster, shards: 3, replicasPerShard: 0 }
      platform: { kind: kubernetes, namespace: $namespace, service: { type: nodePort, domain: example.test, firstPort: 31000 } }
      networking: { allow: [$network] }
      persistence: { mode: none }
      memory: { limit: 1Gi }
      tls: { enabled: true }
YAML
in_namespace() { kubectl --namespace "$namespace" "$@"; }
KUBECONFIG=$state/kubeconfig "$root/redisinfra" render --stack bench --out manifests --with-secrets >/dev/null
kubectl apply --filename manifests >/dev/null
in_namespace wait jobs --all --for condition=complete --timeout 5m >/dev/null
in_namespace rollout status daemonset/data-gateway >/dev/null

# redis-benchmark takes a password only as an argument, so this short-lived server gets one that is no secret.
# shellcheck disable=SC2016 # the pod's variables
echo 'ACL SETUSER default >benchmark' | in_namespace exec --stdin data-shard-0-0 -- \
  sh -c '. "$0" && load node && call "$ME"' /opt/redis-node/node.sh functions >/dev/null
pod_address=$(in_namespace get pod data-shard-0-0 --output 'jsonpath={.status.podIP}')

# rate HOST PORT OPTION...: prints the requests per second. The key {b} is in the first shard.
rate() {
  host=$1 port=$2
  shift 2
  nsenter --net --target "$(cat "$state/control-plane.pid")" \
    redis-benchmark -h "$host" -p "$port" --tls --insecure -a benchmark --csv "$@" 2>/dev/null | tail -n 1 | cut -d '"' -f 4
}
through_gateway() { rate "$(node_address node-1)" 31010 "$@"; }

echo 'pipeline direct gateway share'
for _ in $(seq "${1:-3}"); do
  for pipeline in 1 16; do
    set -- -P "$pipeline" -n "$((30000 + 10000 * pipeline))" SET '{b}' value
    echo "$pipeline $(rate "$pod_address" 6379 "$@") $(through_gateway "$@")" | awk '{ printf "%s %.0f%%\n", $0, 100 * $3 / $2 }'
  done
done

connections=$(in_namespace get configmap data-gateway --output 'jsonpath={.data.settings\.json}' | jq .maxConnections)
through_gateway -c "$connections" -n 20000 GETSET '{b}' "$(printf '%050000d' 0)" >/dev/null
gateway=$(in_namespace get pods --selector app.kubernetes.io/component=gateway --field-selector spec.nodeName=node-1 --output name)
echo "with $connections busy connections: $(in_namespace exec "$gateway" -- grep VmHWM /proc/1/status)"
in_namespace get "$gateway"
