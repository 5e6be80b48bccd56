# shellcheck shell=sh disable=SC2086
# Part of the loop beside a primary. It refuses writes while the primary may be replaced without knowing it, because those writes would be lost.

# watch_isolation ROLE ACKNOWLEDGED: takes one sample. ACKNOWLEDGED is "yes" if a replica has just acknowledged the stream. Starts no process while one does,
# and samples arrive on time. Keeps this state:
#   FENCED          "yes" while this function blocks writes
#   UNACKNOWLEDGED  the number of samples since the last acknowledgement. It is empty until a primary has had one
#   SAMPLED_AT      the time of the last sample
watch_isolation() {
  local previous="$SAMPLED_AT" alone="$UNACKNOWLEDGED"
  ticks
  SAMPLED_AT=$TICKS
  case $1/$2/$alone in
    master/yes/*) UNACKNOWLEDGED=0 ;;
    master/no/?*) UNACKNOWLEDGED=$((alone + 1)) ;;
    *) UNACKNOWLEDGED='' FENCED='' ;;
  esac
  [ -n "$alone" ] && [ -n "$UNACKNOWLEDGED" ] || return 0
  if [ "$FENCED" = yes ]; then
    lift_or_renew_fence
  elif [ $((TICKS - previous)) -ge 200 ] && (load node && is_superseded); then
    fence "was unresponsive, and the sentinels are replacing it"
  # A replica that has been away for long is stale, and so is not promoted at once.
  elif [ "$UNACKNOWLEDGED" -gt 0 ] && { [ "$UNACKNOWLEDGED" -le 30 ] || [ $((UNACKNOWLEDGED % 10)) -eq 0 ]; } && (load node && is_isolated); then
    fence "hears neither from a replica nor from a majority of the nodes that elect a primary"
  fi
  # The time that these checks took is no pause of the server.
  ticks
  SAMPLED_AT=$TICKS
}

# fence REASON: blocks writes, and sets FENCED.
fence() {
  # A command that times out may still take effect, and the next sample repeats it.
  set_min_replicas "$UNREACHABLE_REPLICA_COUNT" || :
  FENCED=yes
  log "refusing writes, because this primary $1 [fenced]"
}

# lift_or_renew_fence: allows writes again and resets FENCED, if the server hears from the others and no sentinel is replacing it.
lift_or_renew_fence() {
  if (load node && is_in_contact && ! is_superseded && set_min_replicas "$LEAST_REPLICAS"); then
    FENCED=''
    log "this node is still the primary, and accepts writes again [unfenced]"
  else
    set_min_replicas "$UNREACHABLE_REPLICA_COUNT" || :
  fi
}

# is_isolated: whether this primary is known to be cut off. If its server does not answer, neither this nor is_in_contact holds.
is_isolated() { [ "$(contact)" = lost ]; }

# is_in_contact: whether this primary is known not to be cut off.
is_in_contact() { [ "$(contact)" = kept ]; }

# contact: prints "lost" if this primary has heard from no replica for two seconds, and from no majority of the sentinels or primaries for three, and otherwise
# "kept". It asks only its own server, because a request across the partition would wait for its timeout. Prints nothing without an answer from a primary.
contact() {
  local reply entry
  case $FAILOVER in sentinel) set -- 'CLIENT LIST TYPE normal' ;; cluster) set -- TIME 'CLUSTER NODES' ;; *) echo kept && return ;; esac
  reply=$(printf '%s\n' "$@" 'INFO replication' | call "$LOOPBACK:$PORT") || return 0
  is_primary "$reply" || return 0
  for entry in $(replica_entries "$reply"); do
    if is_acknowledging "$entry"; then echo kept && return; fi
  done
  if [ "$FAILOVER" = cluster ]; then
    hears_most_primaries "$reply" && echo kept || echo lost
  else
    hears_most_sentinels "$reply" && echo kept || echo lost
  fi
}

# hears_most_sentinels CLIENTS: whether that CLIENT LIST reply shows a recent command from a majority of the sentinels. Each pings once a second.
hears_most_sentinels() {
  local heard
  heard=$(echo "$1" | grep name=sentinel- | attributes name idle | sed -n 's/-cmd [0-2]$//p' | sort -u)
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

# is_superseded: whether a sentinel is failing over, or the one with the newest epoch names another primary.
is_superseded() (
  [ "$FAILOVER" = sentinel ] || exit 1
  observe_sentinels
  [ "${NAMED:-$ME}/$FAILING_OVER" != "$ME/no" ]
)
