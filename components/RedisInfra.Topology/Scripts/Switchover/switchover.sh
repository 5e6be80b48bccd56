# shellcheck shell=sh
# Switchover: a primary passes its role to a planned replica. If PROMOTABLE is set, only the nodes in it may be promoted.

# switch_over: switches over if ME is a primary. Fails only if there was a candidate and the switchover did not succeed. Sets CANDIDATES and REPLICAS,
# SWITCHOVER_SECONDS to the timeout in seconds, and DEADLINE to the deadline.
switch_over() {
  local reply slack
  CANDIDATES=''
  [ -z "${IN_POD-}" ] || await_candidate
  reply=$(info "$ME" || :)
  is_primary "$reply" || return 0
  # Allow more time on a slow host, within the time that the platforms give a node to stop.
  # shellcheck disable=SC2031
  slack=$(((REQUEST_TIMEOUT - 1) * 5))
  [ "$slack" -le "$MAX_SWITCHOVER_SLACK_SECONDS" ] || slack=$MAX_SWITCHOVER_SLACK_SECONDS
  SWITCHOVER_SECONDS=$((HANDOVER_SECONDS + slack))
  DEADLINE=$(($(now) + SWITCHOVER_SECONDS))
  until find_streaming_replicas "$reply"; do
    expects_replicas || return 0
    in_first_half || return 1
    sleep 0.1
    reply=$(info "$ME" || :)
  done
  case $FAILOVER in
    sentinel) switch_over_by_sentinel ;;
    # With "none", this primary is being removed from a deployment that becomes standalone.
    manual | none) switch_over_by_command ;;
    cluster) switch_over_in_cluster ;;
  esac
}

# await_candidate: sets CANDIDATES to the replicas that this node, the sentinels and so the clients can reach. After a pod has moved, DNS keeps its old
# address for a while. The primary waits that out, and serves meanwhile. Also sets REPLICAS and WAIT_START.
await_candidate() {
  local own replica logged=no
  WAIT_START=$(now)
  while own=$(info "$ME"); do
    is_primary "$own" || return 0
    find_streaming_replicas "$own" || :
    for replica in $REPLICAS; do
      [ "$FAILOVER" != sentinel ] || sentinels_reach "$replica" || continue
      CANDIDATES="$CANDIDATES $replica"
    done
    [ -z "$CANDIDATES" ] && ! waited "${DNS_SECONDS:-0}" && { has_planned_replica "$own" || expects_replicas; } || return 0
    [ "$logged" = yes ] || log "waiting up to $DNS_SECONDS s for a replica that is synchronized and reachable by its name [awaiting-candidate]"
    logged=yes
    sleep 0.5
  done
}

# has_planned_replica INFO: whether a replica that may take over is connected to this primary, synchronized or not.
has_planned_replica() { [ -n "$(among "$(replica_entries "$1" | attributes ip port | tr ' ' :)" "${PROMOTABLE-$PEERS}")" ]; }

# find_streaming_replicas INFO: sets REPLICAS to the replicas that stream from this node, answer, and may take over. Fails if there is none.
find_streaming_replicas() {
  local replica
  REPLICAS=''
  for replica in $(among "$(online_replicas "$1")" "${PROMOTABLE-$PEERS}"); do
    if [ -n "${IN_POD-}" ]; then confirms_name "$replica"; else call "$replica" PING >/dev/null; fi || continue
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
    table=$(call "$ME" CLUSTER NODES) || return 1
    [ -n "$(answering "$(echo "$table" | grep " slave[^ ]* $(echo "$table" | sed -n 's/ .* myself,.*//p') " | cut -d ' ' -f 2 | by_name)")" ]
  fi
}

# switch_over_from NODE NODES: makes NODE switch over to another of NODES, and fails if it is still the primary. Overwrites ME, FIRST, ORDER and PEERS to act
# as that node, and PROMOTABLE if STAYING is set.
switch_over_from() {
  ME=$1 FIRST=${2%% *} ORDER=$2 PEERS=$(without "$1" "$2")
  [ -z "${STAYING-}" ] || PROMOTABLE=$STAYING
  switch_over && [ "$(role_of "$ME")" != master ]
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
    primary=$(primary_of "$(info "$ME" || :)")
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

# in_first_half: whether more than half of the switchover's time is left. Preparations may use only the first half.
in_first_half() {
  local TICKS
  ticks && [ $((TICKS / 100)) -lt $((DEADLINE - SWITCHOVER_SECONDS / 2)) ]
}

# ordered_candidates: prints REPLICAS, best candidate first. Platforms restart nodes from the plan's last to its first. So the nodes after this one come
# first, because they are already updated, and then the node that restarts last.
ordered_candidates() {
  local after before list node
  after='' before='' list=before
  for node in $ORDER; do
    if [ "$node" = "$ME" ]; then
      list=after
    elif within "$node" "$REPLICAS"; then
      case $list in after) after="$after $node" ;; *) before="$before $node" ;; esac
    fi
  done
  echo "$after$before"
}

# answering NODES: prints the nodes that answer PING.
answering() {
  local replica
  for replica in $1; do ! call "$replica" PING >/dev/null || printf '%s ' "$replica"; done
}

# switch_over_by_command: switches over with FAILOVER. Tries the planned first node, then the other REPLICAS in the plan's order. Fails at the deadline.
switch_over_by_command() {
  local candidate replica
  while in_time; do
    candidate=
    for replica in "$FIRST" $PEERS; do
      within "$replica" "$REPLICAS" || continue
      candidate=$replica
      log "switching over to $candidate [switchover]"
      # A command that times out may still take effect.
      begin_switchover "$ME" "$candidate" || :
      await_demotion || continue
      call "$candidate" CONFIG REWRITE >/dev/null || :
      demote "$ME" "$candidate" || :
      attach_replicas_to "$candidate"
      return 0
    done
    [ -n "$candidate" ] || return 1
    sleep 0.5
  done
  return 1
}

# await_demotion: waits for FAILOVER to end. Fails if this node is still the primary then, or at the deadline.
await_demotion() {
  local own
  while in_time; do
    if own=$(info "$ME") && has_field "$own" master_failover_state:no-failover; then
      is_replica "$own"
      return
    fi
    sleep 0.02
  done
  return 1
}

# attach_replicas_to PRIMARY: makes the other REPLICAS replicate from the new primary, also after a restart. Waits for them to connect, so that a primary that
# requires a replica has one before this node stops. Sets FOLLOWERS.
attach_replicas_to() {
  local replica
  FOLLOWERS=$(without "$1" "$REPLICAS")
  for replica in $FOLLOWERS; do make_replica "$replica" "$1" || :; done
  for replica in $FOLLOWERS; do
    until link_is_up "$(info "$replica" || :)" || ! in_time; do sleep 0.05; done
  done
}

# switch_over_in_cluster: switches over with CLUSTER FAILOVER, which loses no writes. If a replica does not catch up within a second, the next is tried. Fails
# at the deadline.
switch_over_in_cluster() {
  local candidates candidate replica
  candidates=$(ordered_candidates)
  while in_time; do
    for candidate in ${candidates:-$REPLICAS}; do
      log "switching over to $candidate [switchover]"
      call "$candidate" CLUSTER FAILOVER >/dev/null || :
      for _ in 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20; do
        if [ "$(role_of "$ME")" = slave ]; then
          for replica in $(without "$candidate" "$REPLICAS"); do follow_shard_primary "$replica"; done
          return 0
        fi
        sleep 0.05
      done
    done
  done
  return 1
}
