#!/bin/sh
# Measures the CPU that a node's scripts use on an idle node: the readiness probe, and the monitor loops `monitor-pod` and `monitor-server`. Prints percent of a core.
# usage: care.sh NODE_SH HOME [ROUNDS]   (set DATA_DIR and the node's other variables to the values that the node runs with)
set -eu

script=$1
NODE_HOME=$2
rounds=${3:-50}
export NODE_HOME
spent=$(mktemp)
trap 'rm -f "$spent"' EXIT

# note: sets SPENT to the CPU time of this shell's finished children, in hundredths of a second. It uses a file, because `times` in a subshell reports 0.
note() {
  times >"$spent"
  SPENT=$(sed -n 2p "$spent" | tr 'ms' '  ' | awk '{ printf "%d", ($1 * 60 + $2 + $3 * 60 + $4) * 100 }')
}

# share NAME SECONDS: prints the CPU time since the last `note`, as a percentage of one core over SECONDS.
share() {
  before=$SPENT
  note
  awk -v name="$1" -v spent=$((SPENT - before)) -v seconds="$2" 'BEGIN { printf "%s: %.2f %% of a core\n", name, spent / seconds }'
}

note
i=0
while [ "$i" -lt "$rounds" ]; do
  sh "$script" ready
  i=$((i + 1))
done
share "readiness, asked every 5 s" "$((rounds * 5))"
timeout "$rounds" sh "$script" monitor-pod || :
share "tending, for $rounds s" "$rounds"
# A container has no pid file, because its server is process 1.
SUPERVISOR=$$ timeout "$rounds" sh "$script" monitor-server "$(cat "$NODE_HOME/run/pid" 2>/dev/null || echo 1)" || :
share "guarding, for $rounds s" "$rounds"
