#!/bin/bash
# usage: compare.sh [KEYS [RUNS [CLI...]]]
# Measures the CPU time of `compare` for KEYS equal keys of 100 bytes (default: 1,000,000), RUNS times (default: 3). The baseline is a
# pipelined SCAN and DUMP of the source with redis-cli. Both count the client and the servers, so the ratio also holds on a busy machine.
# Each CLI is the path of a redisinfra.dll (default: this checkout's). The first one deploys.
# Needs Linux, Redis 8, and ports 5000 and 6379.
set -euo pipefail
keys=${1:-1000000}
runs=${2:-3}
clis=("${@:3}")
# shellcheck source=bench/project.sh
. "$(dirname "$0")/project.sh"
if [ ${#clis[@]} = 0 ]; then
  "$here/../redisinfra" version >/dev/null
  clis=("$here/../artifacts/command/redisinfra.dll")
fi
cd "$work"
cat >Pulumi.local.yaml <<YAML
config:
  redisinfra:deployments:
    data: { topology: { kind: standalone }, platform: { kind: local }, memory: { limit: 4Gi }, persistence: { mode: none } }
YAML
redis-server --port 5000 --bind 127.0.0.1 --save '' --enable-debug-command local --repl-diskless-sync-delay 0 >/dev/null &
server=$!
trap 'kill "$server"; dotnet "${clis[0]}" destroy --yes --delete-data >/dev/null 2>&1; rm -rf "$work"' EXIT
dotnet "${clis[0]}" up --skip-drills >/dev/null

password=$(cat "$(find .redisinfra/nodes -path '*/secrets/operator' | head -n 1)")
old() { redis-cli -p 5000 "$@"; }
new() { REDISCLI_AUTH=$password redis-cli --user operator "$@"; }
old DEBUG POPULATE "$keys" key 100 >/dev/null
dotnet "${clis[0]}" import --deployment data --from redis://127.0.0.1:5000 >/dev/null 2>&1

baseline() { old --scan --count 5000 | sed 's/^/DUMP /' | old --pipe; }
# Prints the CPU seconds and the commands of both servers so far.
totals() {
  { old INFO cpu stats; new INFO cpu stats; } |
    awk -F: '/^used_cpu_(sys|user):/ { cpu += $2 } /^total_commands_processed:/ { commands += $2 } END { printf "%.3f %d\n", cpu, commands }'
}
# measure COMMAND...: prints the CPU seconds of the client and of the servers, and the commands for each key.
measure() {
  local TIMEFORMAT='%U %S' before
  before=$(totals)
  { time "$@" >log 2>&1; } 2>cpu.txt || { cat log >&2; return 1; }
  echo "$(cat cpu.txt) $before $(totals)" | awk -v keys="$keys" '{ printf "%.2f %.2f %.1f\n", $1 + $2, $5 - $3, ($6 - $4) / keys }'
}

for _ in $(seq "$runs"); do
  base=$(measure baseline)
  echo "$base" | awk '{ print "baseline: client " $1 " s, server " $2 " s" }'
  for cli in "${clis[@]}"; do
    used=$(measure dotnet "$cli" compare --deployment data --from redis://127.0.0.1:5000)
    echo "$base $used" | awk -v cli="$cli" '{
      printf "%s: client %s s, servers %s s, %s commands a key, %.1f times the baseline\n", cli, $4, $5, $6, ($4 + $5) / ($1 + $2) }'
  done
done
