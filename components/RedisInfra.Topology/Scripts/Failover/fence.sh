# shellcheck shell=sh disable=SC2046,SC2086
# Part of the loop beside a data node. It closes a primary's write gate while another node may have replaced it, because its writes would be lost.

# begin_guarding: resets the state that the functions below keep between samples:
#   CLOSED_FOR, WAIT_START  the reason for which the gate is closed, if it is, and the start of the loop
#   MOST_ACKNOWLEDGED       the highest number of replicas that have acknowledged this primary at once. LAST_ACKNOWLEDGED is that of the last sample
#   SHORT_SAMPLES           the number of samples since one fewer acknowledged
#   SAMPLED_AT              the time of the last sample
#   NEEDS_NO_REPLICA        "yes" if the plan requires no replica for writes
begin_guarding() { CLOSED_FOR='' WAIT_START=$(now) MOST_ACKNOWLEDGED=0 LAST_ACKNOWLEDGED=0 SHORT_SAMPLES=0 SAMPLED_AT=0 NEEDS_NO_REPLICA=''; }

# guard_writes: acts on one sample, and updates that state. Starts no process while samples arrive on time and no replica is lost.
guard_writes() {
  if [ "$INFO_ROLE" = slave ]; then
    CLOSED_FOR='' MOST_ACKNOWLEDGED=0 NEEDS_NO_REPLICA=''
    # A promoted node must accept writes at once, and requires a replica only after its first has connected.
    [ "$INFO_ASKS" = no ] || set_write_gate "$LOOPBACK:$PORT" replica
  else
    if [ "$INFO_ACKNOWLEDGED" -lt "$LAST_ACKNOWLEDGED" ]; then SHORT_SAMPLES=0; else SHORT_SAMPLES=$((SHORT_SAMPLES + 1)); fi
    if [ "$INFO_ACKNOWLEDGED" -gt "$MOST_ACKNOWLEDGED" ]; then MOST_ACKNOWLEDGED=$INFO_ACKNOWLEDGED NEEDS_NO_REPLICA=''; fi
    if may_be_replaced; then review_role; fi
    if [ -z "$CLOSED_FOR$NEEDS_NO_REPLICA" ] && [ "$INFO_ASKS" = no ] && [ "$INFO_ONLINE" = yes ]; then require_planned_replicas durability; fi
  fi
  # The time that a review took is no pause of the server.
  ticks
  SAMPLED_AT=$TICKS LAST_ACKNOWLEDGED=$INFO_ACKNOWLEDGED
}

# may_be_replaced: whether to review this primary's role now: its gate is closed, it has paused, or it has lost a replica, which may have been promoted. A
# replica that has been away for long is stale, and so is not promoted at once.
may_be_replaced() {
  local TICKS
  [ -z "$CLOSED_FOR" ] || return 0
  within "$FAILOVER" 'sentinel cluster' && ticks || return 1
  if [ $((TICKS - SAMPLED_AT)) -ge 200 ] && [ "$MOST_ACKNOWLEDGED" -gt 0 ]; then return 0; fi
  [ "$INFO_ACKNOWLEDGED" -lt "$MOST_ACKNOWLEDGED" ] && { [ "$SHORT_SAMPLES" -le 30 ] || [ $((SHORT_SAMPLES % 10)) -eq 0 ]; }
}

# review_role: sets the gate by the verdict of judge_role, and only then explains it. Updates CLOSED_FOR and MOST_ACKNOWLEDGED.
review_role() {
  local verdict
  # A subshell reads the current plan, whose port and passwords may not be this server's yet.
  verdict=$(load node && judge_role) || return 0
  if [ "$verdict" = confirmed ]; then
    # Replicas that were removed from the plan are not missed.
    [ "$INFO_ACKNOWLEDGED" -lt "$(load_facts node && replicas_to_hear)" ] || MOST_ACKNOWLEDGED=$INFO_ACKNOWLEDGED
    [ -n "$CLOSED_FOR" ] && require_planned_replicas confirmed || return 0
    [ "$CLOSED_FOR" = unconfirmed ] || log "this node is still the primary, and accepts writes again [unfenced]"
    CLOSED_FOR=''
    return
  fi
  # A command that times out may still take effect, and the next review repeats it. A start's gate is closed already, unless `form` has confirmed the role.
  [ "$verdict" = unconfirmed ] || set_write_gate "$LOOPBACK:$PORT" "$verdict" || :
  [ -n "$CLOSED_FOR" ] || log "refusing writes, because this primary is $verdict, and another node may be taking its role [fenced]"
  CLOSED_FOR=$verdict
  [ "$verdict" != superseded ] || (load node && follow_successor)
}

# judge_role: prints the reason that this primary has for its write gate. Fails if that is unknown. Sets the variables of observe_sentinels.
judge_role() {
  local heard
  heard=$(contact) || return 1
  # The server counts whole seconds, so a ping that is only just due can pass for a missed one.
  if [ "$heard" = lost ] && [ -n "${FENCE_SECONDS-}" ]; then sleep 0.2; heard=$(contact) || return 1; fi
  if [ "$heard" = lost ] && [ "$CLOSED_FOR" != unconfirmed ]; then echo isolated && return; fi
  # While the gate is open, a request across a partition must not delay the next review.
  [ -n "$CLOSED_FOR" ] || REQUEST_TIMEOUT=1
  observe_sentinels "$ME"
  if [ "${NAMED:-$ME}" != "$ME" ] || [ "$FAILING_OVER" = yes ]; then
    echo superseded
  elif [ -n "$CLOSED_FOR" ] && may_have_missed_election; then
    echo "$CLOSED_FOR"
  elif [ "$CLOSED_FOR" = unconfirmed ]; then
    if is_confirmed; then echo confirmed; else echo unconfirmed; fi
  elif [ "$heard" = full ] && [ "$FAILOVER" = sentinel ] && [ "$WITNESSES" -lt "$MAJORITY" ]; then
    echo isolated
  elif [ -n "$CLOSED_FOR" ] && [ "$heard" != replicas ] && [ "$FAILOVER" = sentinel ] && [ "$AGREED" != "$ME" ]; then
    # Silence ends no doubt.
    echo "$CLOSED_FOR"
  else
    echo confirmed
  fi
}

# may_have_missed_election: whether the loop has just started, and the last observe_sentinels does not rule out an election that may still promote a node.
may_have_missed_election() {
  if [ "$FAILOVER" != sentinel ] || waited $((10 * REQUEST_TIMEOUT)); then return 1; fi
  [ "$VOTE_EPOCH" -gt "$EPOCH" ] || [ "$AGREED" != "$ME" ]
}

# is_confirmed: whether the voters accept a primary that has just started, or have not objected in time. Takes the last observe_sentinels.
is_confirmed() {
  if [ "$FAILOVER" = cluster ]; then cluster_confirms_self || waited $((10 * REQUEST_TIMEOUT)); return; fi
  # Sentinels that still resolve this node's old address may replace it.
  if waited $((10 * REQUEST_TIMEOUT + ${DNS_SECONDS:-0})); then return 0; fi
  [ "$AGREED" = "$ME" ] && [ "$PRIMARY_DOUBTED" = no ]
}

# follow_successor: makes this node a replica if a majority of the sentinels names another live primary. They would do that only after several seconds, during
# which clients still use this node. Sets the variables of observe_sentinels.
follow_successor() {
  observe_sentinels
  within "$AGREED" "$PEERS" && [ "$NAMED" = "$AGREED" ] && [ "$FAILING_OVER" != yes ] && [ "$(role_of "$AGREED")" = master ] || return 0
  log "becoming a replica of $AGREED, which the sentinels report as the primary [demoted]"
  demote "$ME" "$AGREED"
}

# require_planned_replicas REASON: sets the gate to the current plan's number of replicas. Sets NEEDS_NO_REPLICA.
require_planned_replicas() {
  local least
  least=$(load_facts node && echo "$LEAST_REPLICAS") && set_write_gate "$LOOPBACK:$PORT" "$1" "$least" || return 1
  [ "$least" != 0 ] || NEEDS_NO_REPLICA=yes
}

# replicas_to_hear: prints how many acknowledging replicas show that this primary is not cut off. The sentinels could promote any that is missing. A cluster's
# primary that is cut off together with a replica stops by itself.
replicas_to_hear() { if [ "$FAILOVER" = sentinel ]; then count $PEERS; else echo 1; fi; }

# contact: prints "replicas" if this primary has heard from those within two seconds, "voters" if recently from a majority of the voters, and otherwise
# "lost". It asks only its own server, because a request across the partition would wait for its timeout. Prints "full" if that server takes no connection, and
# otherwise fails without a primary's answer.
contact() {
  local reply entry missing
  case $FAILOVER in sentinel) set -- 'CLIENT LIST TYPE normal' ;; cluster) set -- TIME 'CLUSTER NODES' ;; *) echo replicas && return ;; esac
  reply=$(printf '%s\n' "$@" 'INFO replication' | call "$LOOPBACK:$PORT") || reply=''
  is_primary "$reply" || { diagnose "$LOOPBACK:$PORT" && [ "$CONDITION" = full ] && echo full; return; }
  missing=$(replicas_to_hear)
  for entry in $(replica_entries "$reply"); do
    if is_acknowledging "$entry"; then missing=$((missing - 1)); fi
  done
  if [ "$FAILOVER" = cluster ]; then set -- hears_most_primaries; else set -- hears_most_sentinels; fi
  if [ "$missing" -le 0 ]; then echo replicas; elif "$1" "$reply"; then echo voters; else echo lost; fi
}

# hears_most_sentinels CLIENTS: whether that CLIENT LIST reply shows a recent command from a majority of the sentinels. Each pings once a second.
# The plan lowers FENCE_SECONDS if the election could otherwise come first.
hears_most_sentinels() {
  local heard
  heard=$(echo "$1" | grep name=sentinel- | attributes name idle | sed -n "s/-cmd [0-$((${FENCE_SECONDS:-3} - 1))]\$//p" | sort -u)
  [ $(($(count $heard) * 2)) -gt "$(count $SENTINELS)" ]
}

# hears_most_primaries REPLY: whether a majority of the slot owners, including this node, has answered its pings. Takes the replies of TIME and CLUSTER NODES.
hears_most_primaries() {
  local seconds="${1%%"$NL"*}" all=0 heard=0 ping
  for ping in $(echo "$1" | sed -n 's/^[0-9a-f]* [^ ]* [^ ]*master[^ ]* - \([0-9]*\) \([0-9]*\) [0-9]* [a-z]* [0-9].*/\1:\2/p'); do
    all=$((all + 1))
    # The first time is that of an unanswered ping, and the second that of the last answer.
    [ "${ping%:*}" != 0 ] && [ $((seconds - ${ping#*:} / 1000)) -gt 2 ] || heard=$((heard + 1))
  done
  [ $((heard * 2)) -gt "$all" ]
}
