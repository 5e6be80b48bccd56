# shellcheck shell=sh
# Switchover: a primary passes its role to a planned replica. If PROMOTABLE is set, only the nodes in it may be promoted.

# switch_over: switches over if ME is a primary. Fails only if there was a candidate and the switchover did not succeed. Sets REPLICAS and WAIT_START,
# SWITCHOVER_SECONDS to the timeout in seconds, and DEADLINE to the deadline.
switch_over() {
  local candidates candidate successor CANDIDATES
  SWITCHOVER_SECONDS=$((HANDOVER_SECONDS + $(slack_seconds)))
  await_candidates || return 1
  await_durable_candidates || return 1
  [ -n "$REPLICAS" ] || return 0
  # A pod's grace period has extra time for that wait.
  [ -z "${IN_POD-}" ] || WAIT_START=$(now)
  DEADLINE=$((WAIT_START + SWITCHOVER_SECONDS)) candidates=$(among "$(ordered_candidates)" "$CANDIDATES")
  while :; do
    for candidate in ${candidates:-$CANDIDATES}; do
      in_time || return 1
      log "switching over to $candidate [switchover]"
      if hand_over planned "$candidate" "$ME"; then await_followers "$candidate" && return; fi
      if [ "$FAILOVER" = sentinel ] && [ -z "$ANSWERING" ] && ! sentinels_may_answer; then return 1; fi
      sleep 0.2
      successor=$(primary_of "$(info "$ME" || :)")
      [ -n "$successor" ] || continue
      complete_late_switchover "$successor" || continue
      await_followers "$successor"
      return
    done
  done
}

# complete_late_switchover SUCCESSOR: completes an attempt that has made this node a replica after all. Succeeds as soon
# as the voters have another primary, even a silent one, because a node that lingered could be elected again with older
# data. Sets the variables of hand_over.
complete_late_switchover() {
  [ "$FAILOVER" != cluster ] || return 0
  if hand_over planned "$1" "$ME"; then return 0; fi
  [ "$FAILOVER" = sentinel ] && [ "${NAMED:-$ME}" != "$ME" ]
}

# sentinels_may_answer: whether a sentinel is only slow, rather than down or running with other transport settings.
sentinels_may_answer() {
  local sentinel ANSWER CONDITION
  [ -z "${STAYING-}" ] || return 1
  for sentinel in $SENTINELS; do
    diagnose "$sentinel"
    if within "$CONDITION" 'serving silent'; then return 0; fi
  done
  return 1
}

# await_candidates: sets REPLICAS as find_streaming_replicas does, or to nothing if no switchover is due. Fails if expected replicas do not connect. After a pod
# has moved, DNS keeps its old address for a while. The primary waits that out, and serves meanwhile. Sets WAIT_START.
await_candidates() {
  local own logged=no limit=$((SWITCHOVER_SECONDS / 2))
  [ -z "${IN_POD-}" ] || limit=${DNS_SECONDS:-$limit}
  WAIT_START=$(now) REPLICAS=''
  [ -n "${PROMOTABLE-$PEERS}" ] || return 0
  while :; do
    # A server that does not answer may be a primary.
    until own=$(info "$ME"); do
      if waited "$SWITCHOVER_SECONDS"; then return 1; fi
      sleep 0.2
    done
    is_primary "$own" || return 0
    if find_streaming_replicas "$own"; then return 0; fi
    has_planned_replica "$own" || expects_replicas || return 0
    if waited "$limit"; then return 1; fi
    [ "$logged" = yes ] || log "waiting up to $limit s for a replica that is synchronized and reachable by its name [awaiting-candidate]"
    logged=yes
    sleep 0.3
  done
}

# await_followers PRIMARY: waits until the other REPLICAS stream from that primary. One that still replicated from this
# node would fall behind when it stops, and a primary that requires a replica would refuse writes.
await_followers() {
  local replica
  while in_time && [ "$(role_of "$ME")" != slave ]; do sleep 0.05; done
  for replica in $(without "$1" "$REPLICAS"); do
    until move_follower "$replica" "$1" || ! in_time; do sleep 0.05; done
  done
}

# move_follower REPLICA PRIMARY: attaches the replica to that primary if it still replicates from this node. Fails
# until it streams from another node.
move_follower() {
  local reply
  [ "$FAILOVER" != cluster ] || follow_shard_primary "$1"
  reply=$(info "$1") || return 1
  if [ "$FAILOVER" != cluster ] && [ "$(primary_of "$reply")" = "$ME" ]; then
    make_replica "$1" "$2" || :
    return 1
  fi
  link_is_up "$reply" || is_primary "$reply"
}

# has_planned_replica INFO: whether a replica that may take over is connected to this primary, synchronized or not.
has_planned_replica() { [ -n "$(replica_entries "$1" "${PROMOTABLE-$PEERS}")" ]; }

# find_streaming_replicas INFO: sets REPLICAS to the replicas that stream from this node, answer, and may take over. Fails if there is none.
find_streaming_replicas() {
  local replica
  REPLICAS=''
  for replica in $(online_replicas "$1" "${PROMOTABLE-$PEERS}"); do
    # One that has returned from a lost host is listed twice, and FAILOVER would wait for the dead connection.
    if within "$replica" "$REPLICAS"; then
      close_dead_link "$ME"
      REPLICAS=$(without "$replica" "$REPLICAS")
      continue
    fi
    if [ -n "${IN_POD-}" ]; then confirms_name "$replica"; else call "$replica" PING >/dev/null; fi || continue
    # Clients could not reach it either.
    if [ -n "${IN_POD-}" ] && [ "$FAILOVER" = sentinel ] && ! sentinels_reach "$replica"; then continue; fi
    REPLICAS="$REPLICAS$replica "
  done
  [ -n "$REPLICAS" ]
}

# expects_replicas: whether a node that should replicate from this one is alive, and so may connect soon, as after a promotion.
expects_replicas() {
  local allowed table
  allowed=${PROMOTABLE-$PEERS}
  if [ -z "$allowed" ]; then
    return 1
  elif [ "$FAILOVER" != cluster ]; then
    [ -n "$(answering "$allowed")" ]
  else
    # A replica that has just stopped stays in CLUSTER NODES for a while, so ping it.
    table=$(call "$ME" CLUSTER NODES) || return 0
    [ -n "$(answering "$(echo "$table" | grep " slave[^ ]* $(echo "$table" | sed -n 's/ .* myself,.*//p') " | cut -d ' ' -f 2 | by_name)")" ]
  fi
}

# switch_over_from NODE NODES: makes NODE switch over to another of NODES, and fails unless it is a replica then. Overwrites ME, ORDER and PEERS to act
# as that node, and PROMOTABLE if STAYING is set.
switch_over_from() {
  ME=$1 ORDER=$2 PEERS=$(without "$1" "$2")
  [ -z "${STAYING-}" ] || PROMOTABLE=$STAYING
  switch_over && is_replica "$(own_info)"
}

# switch_over_dropped_primaries: acts only if STAYING is set, which lists the nodes that remain in the plan. Makes primaries that are being removed switch
# over, before this node restarts with settings that they cannot reach.
switch_over_dropped_primaries() {
  local primary
  [ -n "${STAYING-}" ] || return 0
  for primary in $(dropped_primaries); do
    log "switching over from the primary $primary, which is being removed"
    (switch_over_from "$primary" "$ORDER") || log "the switchover failed, so $primary is still the primary"
  done
}

# dropped_primaries: prints the primaries that are not in STAYING. In a cluster it also disables failover on every reachable node that is not in STAYING.
dropped_primaries() {
  local primary node flags state
  if [ "$FAILOVER" != cluster ]; then
    primary=$(primary_of "$(own_info || :)")
    [ -z "$primary" ] || within "$primary" "$STAYING" || echo "$primary"
    return
  fi
  call "$ME" CLUSTER NODES | while read -r _ node flags state; do
    node=$(echo "$node" | by_name)
    case $flags in myself* | *,fail* | *nofailover | *noaddr*) continue ;; esac
    ! within "$node" "$STAYING" || continue
    # Otherwise it could replace a restarting primary that it can no longer reach.
    call "$node" CONFIG SET cluster-replica-no-failover yes >/dev/null || :
    case $flags/$state in master/*' connected '*) echo "$node" ;; esac # with slots
  done
}

# among LIST NODES: prints the words of LIST that are also in NODES.
among() {
  local node
  for node in $1; do ! within "$node" "$2" || printf '%s ' "$node"; done
}

# in_time: whether the deadline DEADLINE has not passed.
in_time() {
  local TICKS
  ticks && [ $((TICKS / 100)) -lt "$DEADLINE" ]
}

# answering NODES: prints the nodes that answer PING.
answering() {
  local replica
  for replica in $1; do ! call "$replica" PING >/dev/null || printf '%s ' "$replica"; done
}
