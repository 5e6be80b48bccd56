# shellcheck shell=sh disable=SC2046,SC2086
# Decides whether a primary may accept writes. It changes nothing, and fence.sh acts on its verdict.
#
# A restarted primary that is cut off during its replicas' full sync still fences itself. With `replication`, which has
# no voters, a restarted primary accepts writes during that sync if, at its start, it reached a replica that was still
# configured to replicate from it.
#
# A silent replica stops counting for `min-replicas-to-write` after 10 s, or after the detection time if that is longer
# (`min-replicas-max-lag`). When a partition ends, the replicas of a primary with that setting reconnect, so that its
# writes do not wait for TCP to retransmit.
#
# The loop lets a restarted primary accept writes once the voters confirm it. A sentinel that has not reconnected yet
# confirms it too, if 2.5 s of the detection time remain. That does not apply to a pod, whose address may have changed.

# A primary counts as cut off after FENCE_SECONDS of silence. The plan sets that below the detection time, and leaves it
# out at this default. With FENCE=no, silence never closes the gate.
DEFAULT_FENCE_SECONDS=3

# judge_role: prints one of these verdicts, or fails as contact does. Sets the variables of observe_sentinels.
#   confirmed    a majority of the sentinels names this primary, and has just heard from it
#   undisputed   no other node can have taken its role
#   unconfirmed  it has just started, and the voters have not accepted it yet
#   isolated     it has been cut off for almost the detection time
#   superseded   the sentinels have replaced it, or are replacing it
judge_role() {
  local heard
  if was_replaced_in_pause; then
    echo superseded
    return
  fi
  heard=$(contact) || return 1
  if [ -z "$CLOSED_FOR" ]; then judge_open_gate "$heard"; else judge_closed_gate "$heard"; fi
}

# was_replaced_in_pause: whether the server has just stalled, and a sentinel that answers at once reports its
# replacement. The server may still be too slow to be asked first.
was_replaced_in_pause() (
  # A server that ran a script has rejected the commands of fence-pause.sh.
  [ "${CLOSED_FOR:-superseded}" = superseded ] && has_paused 2 || exit 1
  REQUEST_TIMEOUT=0.5
  observe_sentinels
  is_superseded "$ME"
)

# judge_open_gate CONTACT: prints the verdict on a primary that accepts writes. Sets the variables of observe_sentinels.
judge_open_gate() {
  local heard="$1"
  # The server counts whole seconds, so at the lowest limit a ping that is only just due can pass for a missed one.
  if [ "$heard" = lost ] && [ "${FENCE_SECONDS-}" = 2 ]; then
    sleep 0.2
    heard=$(contact) || return 1
  fi
  if [ "$heard" = lost ] && is_fence_due; then
    echo isolated
    return
  fi
  # A request across a partition must not delay the next review.
  local REQUEST_TIMEOUT=1
  observe_sentinels
  if is_superseded "$ME"; then
    echo superseded
  elif sentinels_confirm_self; then
    echo confirmed
  elif [ "$heard" = slow ] && is_elected "$ME"; then
    # The sentinels get late replies too, but they would report an election.
    echo confirmed
  elif within "$FAILOVER/$heard" 'sentinel/full sentinel/slow' && is_fence_due; then
    echo isolated
  else
    echo undisputed
  fi
}

# judge_closed_gate CONTACT: prints the verdict on a primary that refuses writes. It asks the sentinels whatever the
# contact is, because old connections recover only seconds after a partition. Sets the variables of observe_sentinels.
judge_closed_gate() {
  observe_sentinels "$ME"
  if is_superseded "$ME"; then
    echo superseded
  elif may_have_missed_election; then
    echo "$CLOSED_FOR"
  elif [ "$CLOSED_FOR" = unconfirmed ]; then
    judge_restart "$1"
  elif sentinels_confirm_self; then
    echo confirmed
  elif has_isolation_ended "$1"; then
    echo undisputed
  else
    echo "$CLOSED_FOR"
  fi
}

# judge_restart CONTACT: prints the verdict on a primary that has just started. If the voters neither confirm it nor
# object in time, it accepts writes unless it is cut off. Takes the last observe_sentinels.
judge_restart() {
  local limit=$((10 * REQUEST_TIMEOUT))
  # Sentinels that still resolve this node's old address may replace it.
  [ "$FAILOVER" = cluster ] || limit=$((limit + ${DNS_SECONDS:-0}))
  if is_confirmed; then
    echo undisputed
  elif ! waited "$limit"; then
    echo unconfirmed
  elif [ "$1" = lost ] && [ "${FENCE-}" != no ]; then
    echo isolated
  else
    echo undisputed
  fi
}

# sentinels_confirm_self: whether, in the last observe_sentinels, a majority names this node and has just heard from it.
sentinels_confirm_self() { is_elected "$ME" && [ "$WITNESSES" -ge "$MAJORITY" ]; }

# has_isolation_ended CONTACT: whether the gate may open without the sentinels' confirmation.
has_isolation_ended() {
  if [ "$CLOSED_FOR" = isolated ] && [ "${FENCE-}" = no ]; then return 0; fi
  # A cluster's voters answer on its bus, where they also correct a replaced primary.
  if [ "$FAILOVER" = cluster ]; then ! within "$1" 'lost slow'; else [ "$1" = replicas ]; fi
}

# is_fence_due: whether the fence is on, and HEARD_AT is long enough before REVIEW_START. The server cannot tell the age
# of a silence whose connections were closed. The evidence for HEARD_AT was already about a second and a half old.
is_fence_due() {
  local limit="${FENCE_SECONDS:-$DEFAULT_FENCE_SECONDS}" silence=$((REVIEW_START - HEARD_AT + 150))
  [ "${FENCE-}" != no ] && [ "$silence" -ge $((limit * 100)) ]
}

# may_have_missed_election: whether the loop has just started, and the last observe_sentinels does not rule out an election that may still promote a node.
may_have_missed_election() {
  if [ "$FAILOVER" != sentinel ] || waited $((10 * REQUEST_TIMEOUT)); then return 1; fi
  [ "$AGREED" = "$ME" ] || return 0
  [ "$VOTE_EPOCH" -gt "$EPOCH" ] || return 1
  # A sentinel that answers shows whether it is still failing over. A replica that stands for election does not.
  ! all_sentinels_answer || may_have_voted_for_replica
}

# may_have_voted_for_replica: whether a vote since the last failover went to a replica, or was forgotten in a restart.
may_have_voted_for_replica() {
  local vote
  [ "${FAST_FAILOVER-}" != no ] || return 1
  for vote in $VOTES; do
    [ "${vote#*/}" -gt "$EPOCH" ] || continue
    within "${vote%/*}" "$(values "$SENTINEL_IDS")" || return 0
  done
  return 1
}

# is_confirmed: whether the voters accept a primary that has just started. Takes the last observe_sentinels.
is_confirmed() {
  if [ "$FAILOVER" = cluster ]; then cluster_confirms_self; return; fi
  # By now, a recent reply came from this server. One sentinel's doubt can last, as can all of theirs on a full store.
  if waited "$CONFIRMATION_SECONDS" && sentinels_confirm_self; then return 0; fi
  [ "$AGREED" = "$ME" ] && [ "$PRIMARY_DOUBTED" = no ]
}

# replicas_to_hear: prints how many acknowledging replicas show that this primary is not cut off. The sentinels could
# promote any that is missing. A cluster's primary that is cut off together with a replica stops by itself.
replicas_to_hear() {
  if [ "$FAILOVER" = sentinel ]; then
    count $PEERS
  elif [ "$FAILOVER" = cluster ] && had_slots_and_replica; then
    echo 1
  else
    echo 0
  fi
}

# contact: prints what this primary has heard from. Fails if its server is down or no primary. It asks no other
# node, because a request across a partition would wait for its timeout.
#   replicas  from the replicas_to_hear, within two seconds
#   voters    from a majority of the voters, within FENCE_SECONDS
#   lost      from neither
#   full      unknown, because the server takes no connection
#   slow      unknown, because the server did not answer in time
contact() {
  local queries hears_voters reply entry missing status=0
  case $FAILOVER in
    sentinel) queries='CLIENT LIST TYPE normal' hears_voters=hears_most_sentinels ;;
    cluster) queries="TIME${NL}CLUSTER NODES" hears_voters=hears_most_primaries ;;
    *) echo replicas && return ;;
  esac
  reply=$(printf '%s\n' "$queries" 'INFO replication' | call "$LOOPBACK:$PORT") || status=$?
  missing=$(replicas_to_hear)
  # These are the statuses of a timeout. A server that still runs without TLS never answers a handshake.
  if within "$status" '124 143' && keeps_transport; then
    if [ "$INFO_ACKNOWLEDGED" -ge "$missing" ]; then echo replicas; else echo slow; fi
    return
  fi
  [ "$status" = 0 ] || reply=''
  if ! is_primary "$reply"; then
    diagnose "$LOOPBACK:$PORT"
    [ "$CONDITION" = full ] || return 1
    echo full
    return
  fi
  for entry in $(replica_entries "$reply"); do
    if is_acknowledging "$entry"; then missing=$((missing - 1)); fi
  done
  if [ "$missing" -le 0 ]; then
    echo replicas
  elif "$hears_voters" "$reply"; then
    echo voters
  else
    echo lost
  fi
}

# hears_most_sentinels CLIENTS: whether that CLIENT LIST reply shows a recent command from a majority of the sentinels.
# Each pings once a second.
hears_most_sentinels() {
  local limit="${FENCE_SECONDS:-$DEFAULT_FENCE_SECONDS}" heard=''
  set -- $(echo "$1" | grep 'name=sentinel-[0-9a-f]*-cmd' | attributes name idle)
  while [ $# -gt 0 ]; do
    if [ "$2" -lt "$limit" ] && ! within "$1" "$heard"; then heard="$heard $1"; fi
    shift 2
  done
  [ $(($(count $heard) * 2)) -gt "$(count $SENTINELS)" ]
}

# hears_most_primaries REPLY: whether a majority of the slot owners, including this node, has answered its pings. Takes the replies of TIME and CLUSTER NODES.
hears_most_primaries() {
  local seconds="${1%%"$NL"*}" limit="${FENCE_SECONDS:-$DEFAULT_FENCE_SECONDS}" all=0 heard=0 ping silence
  for ping in $(echo "$1" | sed -n 's/^[0-9a-f]* [^ ]* [^ ]*master[^ ]* - \([0-9]*\) \([0-9]*\) [0-9]* [a-z]* [0-9].*/\1:\2/p'); do
    all=$((all + 1))
    # The first time is that of an unanswered ping, and the second that of the last answer.
    silence=$((seconds - ${ping#*:} / 1000))
    if [ "${ping%:*}" = 0 ] || [ "$silence" -lt "$limit" ]; then heard=$((heard + 1)); fi
  done
  [ $((heard * 2)) -gt "$all" ]
}
