#!/bin/sh
# usage: client-check.sh [VALUE_BYTES [ROUNDS]]
# Saturates a plain server with SET, and checks its clients against a cluster. Prints the server's throughput and its CPU time per command
# during the check, and under an unbounded MONITOR, as ratios to the mean of the ten seconds before and after. Needs Linux, Redis, and port 5000.
set -eu
# shellcheck source=bench/project.sh
. "$(dirname "$0")/project.sh"
bytes=${1:-100}
rounds=${2:-3}
cd "$work"
cat >Pulumi.local.yaml <<YAML
config:
  redisinfra:deployments:
    data: { topology: { kind: cluster, replicasPerShard: 0 }, platform: { kind: local } }
YAML
"$here/../redisinfra" up --skip-drills >/dev/null

redis-server --port 5000 --bind 127.0.0.1 --save '' >/dev/null &
started=$!
# shellcheck disable=SC2086 # a list of process IDs
trap 'kill $started 2>/dev/null || :; finish' EXIT
until redis-cli -p 5000 PING >/dev/null 2>&1; do sleep 0.1; done
redis-benchmark -p 5000 -t set -d "$bytes" -r 1000 -c 20 -P 8 -n 2000000000 -q >/dev/null &
started="$started $!"

counters() {
  redis-cli -p 5000 INFO | awk -F: '/^server_time_usec/ { at = $2 / 1e6 } /^total_commands_processed/ { commands = $2 }
    /^used_cpu_(sys|user):/ { cpu += $2 } END { printf "%f %.0f %f ", at, commands, cpu }'
}

# Prints the seconds, the commands a second and the CPU time per command while a command runs.
measure() {
  before=$(counters)
  "$@" >>log 2>&1 || :
  echo "$before $(counters)" | awk '{ printf "%f %f %.12f ", $4 - $1, ($5 - $2) / ($4 - $1), ($6 - $3) / ($5 - $2) }'
}

compare() {
  name=$1
  shift
  echo "$(measure sleep 10) $(measure "$@") $(measure sleep 10)" | awk -v name="$name" '{
    printf "%s: %.0f s, throughput x%.2f of %.0f a second, CPU per command x%.2f\n", name, $4, 2 * $5 / ($2 + $8), ($2 + $8) / 2, 2 * $6 / ($3 + $9) }'
}

for _ in $(seq "$rounds"); do
  compare 'the check' "$here/../redisinfra" compare --clients --deployment data --from redis://127.0.0.1:5000
done
grep "checked the source's clients" log
compare MONITOR sh -c 'timeout 5 redis-cli -p 5000 MONITOR >/dev/null'
