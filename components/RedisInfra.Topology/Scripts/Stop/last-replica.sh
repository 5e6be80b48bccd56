# shellcheck shell=sh
# Delays the stop of the only synchronized replica while another one catches up. Its primary would otherwise have the
# only current copy, and refuse writes if it requires a replica.
#
# On Kubernetes no delay is needed, because a rollout waits for the other replica's pod. On Docker, a stopping replica
# spends at most half of its grace period on it.

REPLICA_STALL_SECONDS=15

# await_other_replica: waits for as long as the other replica makes progress, and never fails.
await_other_replica() (
  local own primary siblings
  # Readiness orders the restarts of pods. Nodes with new transport settings cannot synchronize yet.
  [ -z "${IN_POD-}${STAYING-}" ] || exit 0
  own=$(own_info) && link_is_up "$own" || exit 0
  primary=$(primary_of "$own")
  siblings=$(without "$primary" "$(planned_shard_peers)")
  WAIT_START=$(now)
  if [ -z "$siblings" ] || may_stop_replica "$primary" "$siblings"; then exit 0; fi
  log "this is the only synchronized replica, so it waits for another one before it stops [last-replica]"
  [ "$FAILOVER" = cluster ] || pass_on_replicas "$primary" "$siblings"
  wait_until "$REPLICA_STALL_SECONDS" "data_progress $primary $siblings" may_stop_replica "$primary" "$siblings" || :
)

# pass_on_replicas PRIMARY SIBLINGS: attaches the siblings that still replicate from this node to the primary. A
# switchover moves only the replicas of the plan that this node runs with.
pass_on_replicas() {
  local replica
  for replica in $2; do
    [ "$(primary_of "$(info "$replica")")" = "$ME" ] || continue
    make_replica "$replica" "$1" || :
  done
}

# planned_shard_peers: prints the other nodes of this shard. The running node's plan may lack those that are new.
planned_shard_peers() (
  if [ "$FAILOVER" = cluster ]; then shard_peers; exit; fi
  unset CONF_DIR
  load_facts node
  echo "$PEERS"
)

# may_stop_replica PRIMARY SIBLINGS: whether another replica is synchronized, or waiting longer is of no use.
may_stop_replica() {
  local reply sibling
  if is_grace_period_short; then return 0; fi
  reply=$(info "$1") || return 1
  [ -z "$(synchronized_replicas "$reply" "$2")" ] || return 0
  # A node that has just been started does not listen yet, and one that loads its data answers late.
  waited $((3 * REQUEST_TIMEOUT)) || return 1
  for sibling in $2; do
    if has_server "$sibling" || is_paused "$sibling"; then return 1; fi
  done
}
