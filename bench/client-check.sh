#!/bin/sh
# usage: client-check.sh [VALUE_BYTES [ROUNDS]]
# Saturates two plain servers with SET, and checks the first one's clients against a cluster. Prints its throughput and its CPU time per
# command as ratios to those of the second: while nothing observes it, during the check, and under an unbounded MONITOR.
# Needs Linux, two cores, Redis, and ports 5000 and 5001.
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

started=
# shellcheck disable=SC2086 # a list of process IDs
trap 'kill $started 2>/dev/null || :; finish' EXIT
for port in 5000 5001; do
  # One core for both, so that other work on the machine slows them alike.
  taskset -c 0 redis-server --port $port --bind 127.0.0.1 --save '' >/dev/null &
  started="$started $!"
  until redis-cli -p $port PING >/dev/null 2>&1; do sleep 0.1; done
  taskset -c 1 redis-benchmark -p $port -t set -d "$bytes" -r 1000 -c 20 -P 8 -n 2000000000 -q >/dev/null 2>&1 &
  started="$started $!"
done

counters() {
  for port in 5000 5001; do
    redis-cli -p $port INFO | awk -F: '/^total_commands_processed/ { commands = $2 } /^used_cpu_(sys|user):/ { cpu += $2 }
      END { printf "%.0f %f ", commands, cpu }'
  done
}

measure() {
  name=$1
  shift
  began=$(date +%s)
  before=$(counters)
  "$@" >>log 2>&1 || :
  echo "$before $(counters)" | awk -v name="$name" -v seconds=$(($(date +%s) - began)) '{
    printf "%s: %d s, %.0f commands, throughput x%.2f, CPU per command x%.2f\n", name, seconds, $5 - $1,
      ($5 - $1) / ($7 - $3), (($6 - $2) / ($5 - $1)) / (($8 - $4) / ($7 - $3)) }'
}

measure nothing sleep 15
for _ in $(seq "$rounds"); do
  measure 'the check' "$here/../redisinfra" compare --clients --deployment data --from redis://127.0.0.1:5000
done
measure MONITOR sh -c 'timeout 10 redis-cli -p 5000 MONITOR >/dev/null'
grep "checked the source's clients" log
