#!/bin/sh
# Measures how much longer a subscriber waits than a writer when the primary hangs or is cut off, with TLS and the default timeouts.
# usage, as root: sh build/isolate.sh sh bench/subscriber.sh [REPEATS [TOPOLOGY...]]
# REDISINFRA may name another build of the CLI.
set -eu

root=$(cd "$(dirname "$0")/.." && pwd)
repeats=${1:-3}
[ $# -eq 0 ] || shift
[ $# -gt 0 ] || set -- 'sentinel, replicas: 1' 'sentinel, replicas: 2' cluster
export PULUMI_CONFIG_PASSPHRASE=bench

cli() { ${REDISINFRA:-"$root/redisinfra"} "$@" >log 2>&1 || { cat log >&2 && return 1; }; }

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
printf 'name: redisinfra\nruntime: dotnet\n' >Pulumi.yaml
for topology; do
  cat >Pulumi.local.yaml <<STACK
config:
  redisinfra:deployments:
    r: { platform: { kind: local }, topology: { kind: $topology }, tls: { enabled: true } }
STACK
  cli up
  rm -f report.json
  cli verify --drill freeze --drill partition --repeat "$repeats" --json report.json || true
  jq -r --arg topology "$topology" '.deployments.r.drills[]
    | "\($topology), \(.name) \(.status): server gap \(.serverGapMs), write gap \(.writeGapMs), message gap \(.messageGapMs) ms"' report.json
  cli destroy --yes --delete-data
done
