# shellcheck shell=sh
# Suspends a cluster primary's write gate while it imports slots. Redis before 8.12 applies the gate to the imported keys, and takes the slots even if it
# has refused them (redis/redis#16176). With `min-replicas-max-lag 0` the server ignores every value of min-replicas-to-write.
#
# One transaction suspends the gate and begins the import, and one cancels the import and ends the suspension. So no import ever meets the gate.
#
# If the plan requires a replica and the target loses them all, the monitor loop cancels the import at its next sample,
# so clients can write without a replica for that second. After a killed update, the loop resumes the gate once the
# import has ended, or else the fence or the next update does. A full target completes its batch, because imports ignore
# maxmemory. So does one whose disk fails, but no further batch begins.

# import_past_gate NODE FROM TO...: begins to import these ranges. Prints the reply and fails if the node refuses, as it does while it refuses clients' writes.
import_past_gate() {
  local node="$1" reply
  shift
  # The script counts as a write, so the server checks the gate and the disk when it runs the transaction.
  # A disk that fails later would make it abort at the next key, although it may have the only copy of earlier slots.
  reply=$(printf '%s\n' MULTI 'EVAL "#!lua flags=allow-oom\nreturn 1" 0' \
    'CONFIG SET min-replicas-max-lag 0 replica-ignore-disk-write-errors yes' "CLUSTER MIGRATION IMPORT $*" EXEC |
    cli -h "${node%:*}" -p "${node##*:}" 2>&1) || :
  # The last reply is the ID of the import.
  ! echo "$reply" | grep -qx '[0-9a-f]\{40\}' || return 0
  echo "$reply" | grep -vx 'OK\|QUEUED\|1\|' | sed 1q
  return 1
}

# resume_write_gate NODE [SECONDS]: if the gate is suspended, cancels the import and sets min-replicas-max-lag, by default to the planned value.
resume_write_gate() {
  local reply
  reply=$(call "$1" CONFIG GET min-replicas-max-lag) || return 1
  [ "$(pair "$reply" min-replicas-max-lag)" = 0 ] || return 0
  print_resumption "${2-}" | call "$1" >/dev/null
}

# print_resumption [SECONDS]: prints that transaction.
print_resumption() {
  local seconds="${1-}"
  [ "${seconds:-0}" != 0 ] || seconds=$(planned_max_lag)
  printf '%s\n' MULTI 'CLUSTER MIGRATION CANCEL ALL' "CONFIG SET min-replicas-max-lag $seconds replica-ignore-disk-write-errors no" EXEC
}

# planned_max_lag: prints the planned min-replicas-max-lag, or the server's default.
planned_max_lag() { sed -n 's/^min-replicas-max-lag //p' "$CONF_DIR/redis.conf" 2>/dev/null | grep . || echo 10; }

# guard_suspended_gate: acts on a primary's sample. If the plan requires a replica, it resumes the gate once the server would have closed it, or once the import
# has ended, because its update may have been killed. Starts no process unless such a gate is off.
guard_suspended_gate() {
  local own status
  [ "$FAILOVER/$INFO_ASKS/$HAD_REPLICA/$NEEDS_NO_REPLICA" = cluster/no/yes/ ] || return 0
  [ "$(setting "$LOOPBACK:$PORT" min-replicas-max-lag)" = 0 ] || return 0
  own=$(info "$LOOPBACK:$PORT") || return 0
  if has_replica_within "$own" "$(planned_max_lag)"; then
    status=$(move_status "$LOOPBACK:$PORT") || return 0
    has_field "$status" running:0 || return 0
  fi
  print_resumption | call "$LOOPBACK:$PORT" >/dev/null || :
}

# has_replica_within INFO SECONDS: whether a planned replica streams from that primary, and has acknowledged within that time.
has_replica_within() {
  local lag
  lag=$(replica_entries "$1" | attributes state lag | sed -n 's/^online //p' | sort -n | sed 1q)
  [ -n "$lag" ] && [ "$lag" -le "$2" ]
}
