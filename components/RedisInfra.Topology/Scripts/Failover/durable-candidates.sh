# shellcheck shell=sh
# Keeps a switchover away from a replica whose files would not survive a crash. After a full sync, a start from the
# snapshot or a change of the persistence mode, a server has no usable AOF until it has rewritten all its data.

# is_durable_replica INFO: whether that replica streams, and stores its writes as planned. INFO does not tell the first
# rewrite of an AOF from a routine one, so neither may be running.
is_durable_replica() {
  link_is_up "$1" || return 1
  case $PLANNED_FILES in
    aof) has_field "$1" aof_enabled:1 aof_rewrite_in_progress:0 aof_rewrite_scheduled:0 aof_last_write_status:ok ;;
    rdb) has_field "$1" rdb_last_bgsave_status:ok ;;
  esac
}

# is_becoming_durable INFO: whether that replica is synchronizing, or is writing an AOF that has not failed yet.
is_becoming_durable() {
  if has_field "$1" master_sync_in_progress:1; then return 0; fi
  has_field "$1" aof_last_bgrewrite_status:ok || return 1
  has_field "$1" aof_rewrite_in_progress:1 || has_field "$1" aof_rewrite_scheduled:1
}

# find_durable_candidates: sets CANDIDATES to the durable REPLICAS, and fails if there is none. Sets WORKING_AT to the
# time if one of the others is becoming durable.
find_durable_candidates() {
  local replica reply
  CANDIDATES=''
  for replica in $REPLICAS; do
    reply=$(info "$replica") || continue
    if is_durable_replica "$reply"; then
      CANDIDATES="$CANDIDATES$replica "
    elif is_becoming_durable "$reply"; then
      WORKING_AT=$(now)
    fi
  done
  [ -n "$CANDIDATES" ]
}

# await_durable_candidates: sets CANDIDATES to the REPLICAS that may take over, or logs why there is none and fails. The
# primary serves while it waits. Updates the variables of await_candidates.
await_durable_candidates() {
  local WORKING_AT
  WORKING_AT=$(now)
  if [ -z "$REPLICAS" ] || find_durable_candidates; then return 0; fi
  log "waiting for a replica to write its data files [awaiting-candidate]"
  wait_until "$ROLLOUT_STALL_SECONDS" "data_progress $REPLICAS" check_durability_settled || :
  # The roles may have changed meanwhile.
  await_candidates || return 1
  # One late reply must not cost the switchover.
  for _ in 1 2 3; do
    if [ -z "$REPLICAS" ] || find_durable_candidates; then return 0; fi
    ! is_grace_period_short || break
  done
  log "no replica has shown that it stores its writes as planned. Check the disk and the log of ${REPLICAS% } [not-durable]"
  [ -n "${HAS_GRACE_PERIOD-}" ] || return 1
  # The platform ends this node in any case, and a failover would promote the same replicas after an outage.
  CANDIDATES=$REPLICAS
}

# check_durability_settled: pauses and fails while waiting is of use. Sets the variables of find_durable_candidates.
check_durability_settled() {
  if find_durable_candidates || is_grace_period_short; then return 0; fi
  [ $(($(now) - WORKING_AT)) -lt "$SWITCHOVER_SECONDS" ] || return 0
  sleep 0.2
  return 1
}
