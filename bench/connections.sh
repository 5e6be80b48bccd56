#!/bin/sh
# Measures what a held freeze drill's CLIENT LIST costs the new primary, while every data node has many idle connections.
# usage: sh build/isolate.sh sh bench/connections.sh [CONNECTIONS]
# REDISINFRA may name another build of the CLI.
set -eu

root=$(cd "$(dirname "$0")/.." && pwd)
connections=${1:-10000}
export PULUMI_CONFIG_PASSPHRASE=bench
# shellcheck disable=SC3045 # dash and bash have it
ulimit -n $((connections + 2000))

cli() { ${REDISINFRA:-"$root/redisinfra"} "$@" >log 2>&1 || { cat log >&2 && return 1; }; }
clients_of() { redis-cli -p "$1" INFO clients | tr -d '\r' | sed -n 's/^connected_clients://p'; }

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
printf 'name: redisinfra\nruntime: dotnet\n' >Pulumi.yaml
cat >Pulumi.local.yaml <<STACK
config:
  redisinfra:deployments:
    r:
      platform: { kind: local }
      topology: { kind: sentinel, replicas: 1 }
      auth: { enabled: false }
      memory: { limit: 2Gi }
      redis: { maxclients: $((connections + 1000)) }
      monitoring: { slowLog: { threshold: 1ms, length: 1000 } }
STACK
cli up
for port in 6380 6381; do
  redis-benchmark -p "$port" -c "$connections" -I >/dev/null 2>&1 &
  until [ "$(clients_of "$port")" -gt "$connections" ]; do sleep 1; done
done
# This client never leaves the first node, so the drill polls for as long as it may hold the fault.
while :; do redis-cli -p 6380 -r -1 -i 0.1 INCR counter >/dev/null 2>&1 || sleep 0.1; done &
cli verify --drill freeze
grep -A 1 'fault held' log
redis-cli -p 6381 INFO commandstats latencystats | grep 'client|list'
redis-cli -p 6381 --json SLOWLOG GET -1 |
  jq -r 'reverse[] | select(.[3][0:2] == ["CLIENT", "LIST"]) | "\(.[3][0:3] | join(" ")): \(.[2] / 1000) ms"'
cli destroy --yes --delete-data
