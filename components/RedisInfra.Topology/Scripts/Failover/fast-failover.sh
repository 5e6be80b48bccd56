# shellcheck shell=sh disable=SC2086
# Part of the loop beside a replica. It replaces a primary whose process has died, without waiting for the detection time. The replica holds an idle connection
# to the primary, which the primary's kernel closes when the process exits. docs/internals/decisions.md explains what counts as proof.
#
# At maxmemory with noeviction, Redis 8.8 refuses new subscriptions, so a replica that connects meanwhile cannot take
# over in this way.
#
# Besides that proof, every other replica must answer, this one must have been replicating until the primary died, and
# the sentinels must not have begun a failover. It takes a second longer if a voter does not answer.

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
  own=$(own_info) || return 0
  # The plan that this node runs with may lack a new replica.
  is_primary "$own" && [ -n "$(follower_entries "$own")" ] || return 0
  call "$ME" PUBLISH "$STOP_CHANNEL$(field "$own" master_replid)" "$ME" >/dev/null || :
}

# act_on_closed_connection PRIMARY: reads the output of the watcher's client. Runs replace_dead_primary if the primary closed the connection unannounced. A
# firewall can reset a connection, but it does not close one. Sets the variables of load.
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
  load node
  [ "${FAST_FAILOVER-}" = no ] || replace_dead_primary "$1"
}

# replace_dead_primary PRIMARY: promotes this replica if the primary's host refuses connections, the other nodes have lost the primary too, and no replica has
# more data. They notice the exit at slightly different times, so this tries for a second or two. After that, the detection time applies as usual. Sets ANSWER
# and CONDITION.
replace_dead_primary() {
  local own refused=no
  for _ in 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20; do
    # One refusal is enough, because a container's address disappears soon after its process.
    [ "$refused" = yes ] || diagnose "$1"
    if within "$CONDITION" 'serving loading busy denied'; then return 0; fi
    case $ANSWER in *refused*) refused=yes ;; esac
    own=$(info "$LOOPBACK:$PORT") && may_take_over "$own" "$1" || return 0
    if [ "$refused" = yes ] && is_successor "$1" && hand_over dead "$ME" "$1"; then
      log "the process of the primary $1 is gone, so this replica has taken over [fast-failover]"
      return
    fi
    sleep 0.05
  done
}

# may_take_over INFO PRIMARY: whether this node is an eligible replica of that primary, and streamed from it until a moment before it first stood.
may_take_over() {
  [ "$(primary_of "$1")" = "$2" ] || return 1
  ! has_field "$1" slave_priority:0 || return 1
  link_is_up "$1" || [ -n "${ELECTION_HELD_FOR-}" ] || within "$(field "$1" master_link_down_since_seconds)" '0 1 2 3'
}

# is_successor PRIMARY: whether every replica of that primary answers and has lost it, and this one has the most data. In a cluster, most voters must have lost
# it too. With sentinels, the election checks that.
is_successor() (
  local self="$ME" table primary replicas
  replicas=$(without "$1" "$ORDER")
  if [ "$FAILOVER" = cluster ]; then
    table=$(call "$LOOPBACK:$PORT" CLUSTER NODES) || exit 1
    primary=$(primary_id_of "$table")
    # A primary that was demoted has nothing to take over.
    [ -n "$(echo "$table" | grep "^$primary " | slots)" ] && most_primaries_lost "$primary" "$table" || exit 1
    # A replica with the flag nofailover does not match.
    self=$(address_in "$(echo "$table" | grep ' myself,slave ')")
    replicas=$(echo "$table" | sed -n "s/^[^ ]* \([^@]*\)@[^ ]* [^ ]* $primary .*/\1/p" | sort)
  fi
  observe_nodes $replicas
  [ -z "$MISSING$PRIMARIES$STREAMING$LOADING" ] && [ "$(choose_candidate $replicas)" = "$self" ]
)
