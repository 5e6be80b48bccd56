# shellcheck shell=sh disable=SC2086
# Part of the loop beside a replica. It replaces a primary whose process has died, without waiting for the detection time. The replica holds an idle connection
# to the primary, which the primary's kernel closes when the process exits. docs/internals/decisions.md explains what counts as proof.

# watch_primary ROLE STATUS HOST:PORT REPLICATION_ID: takes one sample, and keeps one watcher running for the primary that this replica streams from. Keeps the
# watcher's process ID in WATCHER, and its primary in WATCHED_PRIMARY.
watch_primary() {
  # A watcher that has ended passes for a running one until the shell has collected it.
  jobs >/dev/null
  [ -z "$WATCHER" ] || kill -0 "$WATCHER" 2>/dev/null || WATCHER='' WATCHED_PRIMARY=''
  case $FAILOVER/$1/$2 in
    sentinel/slave/up | cluster/slave/up) [ "$WATCHED_PRIMARY" != "$3/$4" ] || return 0 ;;
    # The watcher may be about to learn why the link is down.
    */slave/down) WATCHED_PRIMARY='' && return ;;
    *) stop_watching_primary; return ;;
  esac
  stop_watching_primary
  WATCHED_PRIMARY=$3/$4
  read_operator || :
  { client exec -h "${3%:*}" -p "${3##*:}" SUBSCRIBE "$STOP_CHANNEL$4" 2>&1 & echo "client_pid:$!"; } | act_on_closed_connection "$3" &
  WATCHER=$!
}

# stop_watching_primary: closes the watcher's connection, and resets WATCHER and WATCHED_PRIMARY. A failover that it has begun goes on.
stop_watching_primary() {
  [ -z "${WATCHER-}" ] || kill "$WATCHER" 2>/dev/null || :
  WATCHER='' WATCHED_PRIMARY=''
}

# The primary's replication ID completes the name, because a cluster sends each message to all shards.
STOP_CHANNEL=__redisinfra__:stopping:

# announce_planned_stop: tells the watchers of this node, if it is a primary, that its exit is no crash. It found no replica to switch over to.
announce_planned_stop() {
  local own
  own=$(info "$ME") || return 0
  is_primary "$own" && [ -n "$(online_replicas "$own")" ] || return 0
  call "$ME" PUBLISH "$STOP_CHANNEL$(field "$own" master_replid)" "$ME" >/dev/null || :
}

# act_on_closed_connection PRIMARY: reads the output of the watcher's client. Runs replace_dead_primary if the primary closed the connection unannounced. A
# firewall can reset a connection, but it does not close one. Sets FAST_FAILOVER and the variables of load.
act_on_closed_connection() {
  local line subscriber='' state=connecting
  trap 'kill "$subscriber" 2>/dev/null || :' TERM
  while read -r line; do
    case $state/$line in
      */client_pid:*) subscriber=${line#*:} ;;
      connecting/subscribe) state=subscribed ;;
      subscribed/message) state=announced ;;
      subscribed/*'closed the connection'*) state=closed ;;
    esac
  done
  trap : TERM
  [ "$state" = closed ] || return 0
  # Read the plan again, because the setting changes without a restart.
  FAST_FAILOVER=yes
  load node
  [ "$FAST_FAILOVER" = no ] || replace_dead_primary "$1"
}

# replace_dead_primary PRIMARY: promotes this replica if the primary's host refuses connections, the other nodes have lost the primary too, and no replica has
# more data. They notice the exit at slightly different times, so this tries for a second or two. After that, the detection time applies as usual. Sets ANSWER
# and CONDITION.
replace_dead_primary() {
  local own refused=no
  for _ in 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20; do
    # One refusal is enough, because a container's address disappears soon after its process.
    [ "$refused" = yes ] || diagnose "$1"
    case $CONDITION/$ANSWER in refused/*refused*) refused=yes ;; serving/* | loading/* | busy/* | denied/*) return 0 ;; esac
    own=$(info "$LOOPBACK:$PORT") && may_take_over "$own" "$1" || return 0
    case $refused/$FAILOVER in
      yes/sentinel) ! take_over_with_sentinels "$1" || return 0 ;;
      yes/cluster) ! take_over_in_cluster "$1" || return 0 ;;
    esac
    sleep 0.05
  done
}

# may_take_over INFO PRIMARY: whether this node is an eligible replica of that primary, and streamed from it until a moment ago.
may_take_over() {
  [ "$(primary_of "$1")" = "$2" ] || return 1
  ! has_field "$1" slave_priority:0 || return 1
  link_is_up "$1" || within "$(field "$1" master_link_down_since_seconds)" '0 1 2 3'
}

# is_best_replica SELF REPLICA...: whether all these replicas have lost their primary, and SELF is the first with the highest offset. One that does not answer
# may have more data. The priority 1 shows that a switchover has chosen a replica already.
is_best_replica() {
  local self="$1" best='' most=-1 replica reply reached
  shift
  for replica in "$@"; do
    reply=$(info "$replica") || return 1
    if is_primary "$reply" || link_is_up "$reply" || has_field "$reply" slave_priority:1; then return 1; fi
    reached=$(offset "$reply")
    if [ "$reached" -gt "$most" ]; then best=$replica most=$reached; fi
  done
  [ "$best" = "$self" ]
}

# take_over_with_sentinels PRIMARY: runs promote_by_announcement for this replica if it is the best, and otherwise fails.
take_over_with_sentinels() {
  # shellcheck disable=SC2046
  is_best_replica "$ME" $(without "$1" "$ORDER") || return 1
  observe_sentinels
  promote_by_announcement "$ME" "$1"
}

# promote_by_announcement REPLICA DEAD_PRIMARY: makes the sentinels name the replica, and promotes it. Fails, and changes nothing, unless a majority had lost that
# primary in the last observe_sentinels. SENTINEL FAILOVER would choose by offsets that are seconds old, and does nothing in TILT mode.
promote_by_announcement() {
  local sentinel accepted=no address="$1" replica
  [ "$AGREED/$NAMED/$FAILING_OVER" = "$2/$2/no" ] && [ "$(count $CUT_OFF)" -ge "$MAJORITY" ] || return 1
  # A sentinel accepts one primary for each epoch. Nodes that choose different replicas ask in the same order, so only one gets through.
  for sentinel in $CUT_OFF; do
    case $(announce_primary "$sentinel" "$1" $((EPOCH + 1)) "$CUT_OFF") in "$1") accepted=yes ;; '' | "$2") ;; *) return 0 ;; esac
  done
  [ "$accepted" = yes ] || return 1
  log "the process of the primary $2 is gone, so $1 takes over [fast-failover]"
  [ "$1" != "$ME" ] || address=$LOOPBACK:$PORT
  # The sentinels now wait for that node, so one late reply must not end the attempt.
  REQUEST_TIMEOUT=$MAX_REQUEST_TIMEOUT change_role "$address" 'NO ONE' || return 0
  for replica in $PEERS; do within "$replica" "$1 $2" || make_replica "$replica" "$1" || :; done
}

# take_over_in_cluster PRIMARY: starts an election for this replica. Fails unless it is the best replica and a majority of the primaries has lost that
# primary, or if it is not promoted within a second. Sets ELECTION_HELD.
take_over_in_cluster() {
  local table primary replicas how=FORCE
  table=$(call "$LOOPBACK:$PORT" CLUSTER NODES) || return 1
  case $table in *myself,slave,nofailover*) return 0 ;; esac
  primary=$(primary_id_of "$table")
  # A primary that was demoted has nothing to take over.
  [ -n "$(echo "$table" | grep "^$primary " | slots)" ] || return 0
  replicas=$(echo "$table" | sed -n "s/^[^ ]* \([^@]*\)@[^ ]* [^ ]* $primary .*/\1/p" | sort)
  is_best_replica "$(echo "$table" | sed -n 's/^[^ ]* \([^@]*\)@[^ ]* myself,.*/\1/p')" $replicas && most_primaries_lost "$primary" "$table" || return 1
  # The primaries vote on one node's replacement only once in two node timeouts, and a replica that lost an election waits twice as long.
  [ -z "${ELECTION_HELD-}" ] || how=TAKEOVER
  ELECTION_HELD=yes
  call "$LOOPBACK:$PORT" CLUSTER FAILOVER "$how" >/dev/null || return 1
  log "the process of the primary $1 is gone, so this replica takes over [fast-failover]"
  await_promotion "$LOOPBACK:$PORT" 5
}

# most_primaries_lost ID TABLE: whether a majority of the slot owners in TABLE has no cluster bus connection from that node. Only a live node opens one.
most_primaries_lost() {
  local owners needed owner links
  owners=$(echo "$2" | slots | cut -d ' ' -f 1)
  needed=$(($(count $owners) / 2 + 1))
  for owner in $(without "$1" "$owners"); do
    links=$(call "$(echo "$2" | sed -n "s/^$owner \([^@]*\)@.*/\1/p")" CLUSTER LINKS) || continue
    case $(echo "$links" | records direction node) in *"from $1"*) return 1 ;; esac
    needed=$((needed - 1))
    [ "$needed" -gt 0 ] || return 0
  done
  return 1
}
