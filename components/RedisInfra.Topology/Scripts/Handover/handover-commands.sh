# shellcheck shell=sh disable=SC2046,SC2086
# The commands that change a node's role, and their premises. A script can stall between any two steps, so the reason
# for a command may be minutes old. A PREMISE is a predicate with its arguments, which observes again.
#
# Redis has no conditional REPLICAOF, so these safeguards stop an outdated command:
# - The function `send_if` first connects to the node, then checks that the reason for the command still holds, and only
#   then sends the command. If the script stalls after that check, the client times out and the command is never sent.
# - When Sentinel or a script promotes a node with `REPLICAOF`, it also closes the node's client connections. A stalled
#   script thus loses the connection on which it was going to send its outdated command. A Redis Cluster does not have
#   this safeguard.
# - A script asks the sentinels for votes, or announces a new primary to them, only if it has looked at the nodes' state
#   within the last few seconds.
# - An announcement of a new primary carries an epoch, which the script chooses before it changes any role. If the
#   script stalls and the sentinels elect another node meanwhile, they ignore the late announcement, because its epoch
#   is out of date.

# send_if NODE OPENING COMMANDS PREMISE...: connects to the node, and sends the OPENING command, if any. It then sends
# the COMMANDS, one per line, if the premise holds. Prints the replies.
# The client starts before the premise is checked, so its timeout limits the premise's age. Also, Sentinel and
# change_role close a node's connections when they change its role, and the first of the COMMANDS is then lost.
send_if() {
  local node="$1" opening="$2" commands="$3" requests=5
  shift 3
  [ "$FAILOVER" = cluster ] || requests=$((3 + $(count $(planned_nodes))))
  {
    [ -z "$opening" ] || echo "$opening"
    if "$@" >/dev/null; then echo "$commands"; fi
  } 2>/dev/null | call_within "$requests" "$node" || :
}

# change_role NODE ARGUMENTS PREMISE...: sends REPLICAOF with these arguments, saves the role, and prints the node's
# INFO from that moment. It closes the clients' connections, as Sentinel does, because many clients look the primary up
# again only then. The transaction keeps a timeout from separating these steps.
change_role() {
  local node="$1" commands replies
  commands=$(printf '%s\n' "REPLICAOF $2" 'INFO replication' "$DISCONNECT_CLIENTS" 'CONFIG REWRITE')
  shift 2
  replies=$(send_if "$node" MULTI "$commands${NL}EXEC" "$@")
  case $replies in
    # Older servers reject every transaction while their store is full.
    *"${NL}OOM "*) send_if "$node" '' "$commands" "$@" ;;
    *) echo "$replies" ;;
  esac
}

DISCONNECT_CLIENTS="CLIENT KILL TYPE normal${NL}CLIENT KILL TYPE pubsub"

# make_primary CANDIDATE PREMISE...: promotes the candidate. Fails unless it confirms its new role.
make_primary() {
  local candidate="$1"
  shift
  is_primary "$(change_role "$candidate" 'NO ONE' "$@")"
}

# may_promote CANDIDATE [OLD_PRIMARY]: whether the candidate has its data loaded, and no third node can be a
# primary. One that does not answer can be, unless the operator vouches that it is gone (IS_MANUAL_FAILOVER).
may_promote() (
  observe_nodes $(planned_nodes "$@") "$1"
  ! within "$1" "$MISSING $LOADING" || exit 1
  [ -z "$(without "$1" "$PRIMARIES")" ] || exit 1
  [ -z "$MISSING" ] || [ -n "${IS_MANUAL_FAILOVER-}" ]
)

# make_replica REPLICA PRIMARY: makes a replica replicate from that primary, and saves that in its configuration.
make_replica() {
  local commands="REPLICAOF ${2%:*} ${2##*:}${NL}CONFIG REWRITE${NL}INFO replication"
  [ "$(primary_of "$(send_if "$1" '' "$commands" may_attach "$1" "$2")")" = "$2" ]
}

# drop_link REPLICA PRIMARY: points the replica at an address where nothing can listen, so that make_replica connects it
# to that primary again.
drop_link() { send_if "$1" '' 'REPLICAOF 127.0.0.1 0' may_attach "$1" "$2" >/dev/null; }

# may_attach REPLICA PRIMARY: whether both nodes answer with those roles, and that primary has not been replaced.
may_attach() (
  local primary replica
  observe_sentinels
  ! is_superseded "$2" || exit 1
  primary=$(info "$2") && is_primary "$primary" || exit 1
  replica=$(info "$1") && is_replica "$replica" || exit 1
  if [ "$FAILOVER" != sentinel ] || [ "$AGREED" = "$2" ]; then exit 0; fi
  # The silent sentinels may have elected another primary, whose writes the replica must keep.
  has_history "$primary" "$(field "$replica" master_replid)"
)

# demote LOSER WINNER: makes a second primary a replica, and reports the loss. The two data sets are never merged.
demote() {
  local loser bytes
  loser=$(change_role "$1" "${2%:*} ${2##*:}" may_demote "$1" "$2")
  [ "$(primary_of "$loser")" = "$2" ] || return 1
  bytes=$(divergent_bytes "$loser" "$(info "$2")")
  [ "$bytes" != 0 ] || return 0
  log "$1 was a second primary and is now a replica of $2." \
    "Any writes that only it accepted are no longer served${bytes:+, at most $bytes bytes} [split-brain]"
}

# may_demote LOSER WINNER: whether both nodes answer as primaries, and the loser cannot be the sentinels' choice.
may_demote() (
  if [ "$FAILOVER" = sentinel ]; then
    observe_sentinels
    most_sentinels_answer || exit 1
    [ "$NAMED" != "$1" ] || exit 1
    ! within "$NAMED" "$REPLACING" || exit 1
  fi
  [ "$(role_of "$2")" = master ] && [ "$(role_of "$1")" = master ]
)

# demote_to_silent LOSER WINNER: like demote, for a winner that does not answer.
demote_to_silent() { [ "$(primary_of "$(change_role "$1" "${2%:*} ${2##*:}" may_demote_to_silent "$1" "$2")")" = "$2" ]; }

# may_demote_to_silent LOSER WINNER: whether the loser answers as a primary, the sentinels name the winner, and none of
# them is promoting another node.
may_demote_to_silent() (
  observe_sentinels
  [ "$AGREED" = "$2" ] && [ "$NAMED" = "$2" ] && [ "$HAS_LEADER" = no ] || exit 1
  [ "$(role_of "$1")" = master ]
)
