# shellcheck shell=sh
# Only the files of this folder change the role of a running node. docs/reference/failover.md has the invariants that they keep.
# A primary that is replaced while it is cut off cannot take part in a hand-over, so fence.sh stops its writes.

# hand_over WHY CANDIDATE [PRIMARY]: makes the candidate the primary, or fails. A caller that tries again must observe again. WHY is one of:
#   planned  the primary is alive, and gives up its role before the candidate takes it
#   dead     the primary's process is gone, and the voters elect the candidate. may_skip_election has the exception
#   forced   no node is a primary, and no election can change that
hand_over() {
  [ -n "$2" ] || return 1
  case $FAILOVER in
    sentinel) hand_over_with_sentinels "$@" ;;
    cluster) hand_over_in_cluster "$@" ;;
    *) hand_over_without_voters "$@" ;;
  esac
}

# hand_over_without_voters WHY CANDIDATE [PRIMARY]: the hand-over of the replication topology, and of a deployment that becomes standalone.
hand_over_without_voters() {
  if [ "$1" = planned ]; then exchange_roles "$2" "$3" && finish_exchange "$2" "$3"; else make_primary "$2" "${3-}"; fi
}

# exchange_roles CANDIDATE PRIMARY: runs FAILOVER. The primary pauses writes until the candidate has them all, becomes its replica, and only then promotes it.
# Our own pause keeps the waiting writes from failing with READONLY, until finish_exchange closes their connections.
exchange_roles() {
  local paused
  # A command that times out may still take effect. An attempt is short, because the sentinels take a long pause for a failure.
  paused=$(printf '%s\n' "CLIENT PAUSE $((SWITCHOVER_SECONDS * 2000)) WRITE" 'INFO replication' \
    "FAILOVER TO ${1%:*} ${1##*:} TIMEOUT $((REQUEST_TIMEOUT * 1500))" | call "$2") || :
  # The candidate would report its offset only once a second. This command has no reply.
  (exec >/dev/null 2>&1 9>&- && call "$1" REPLCONF GETACK '*' &)
  if await_demotion "$2" "$1"; then return 0; fi
  # A primary that cannot reach the candidate would keep trying. Without sentinels, nothing would demote a silent candidate that is promoted late.
  if [ "$FAILOVER" = sentinel ] || [ "$(role_of "$1")" = slave ]; then call "$2" FAILOVER ABORT >/dev/null || :; fi
  # The promotion may have crossed the abort.
  if has_taken_over "$1" "$paused"; then return 0; fi
  call "$2" CLIENT UNPAUSE >/dev/null || :
  return 1
}

# await_demotion PRIMARY CANDIDATE: waits a few seconds for FAILOVER to end. Fails unless that primary is the candidate's replica then.
await_demotion() {
  local reply WAIT_START
  WAIT_START=$(now)
  until reply=$(info "$1") && has_field "$reply" master_failover_state:no-failover; do
    if waited $((4 * REQUEST_TIMEOUT)); then return 1; fi
    sleep 0.02
  done
  [ "$(primary_of "$reply")" = "$2" ]
}

# has_taken_over CANDIDATE INFO: whether the candidate has been promoted with all the writes of the paused primary that gave that INFO.
has_taken_over() {
  local candidate
  candidate=$(info "$1") && is_primary "$candidate" && [ "$(divergent_bytes "$2" "$candidate")" = 0 ]
}

# finish_exchange NEW_PRIMARY OLD_PRIMARY: sends the clients and the other replicas to the new primary, and saves both roles.
finish_exchange() {
  change_role "$2" "${1%:*} ${1##*:}" || :
  call "$2" CLIENT UNPAUSE >/dev/null || :
  call "$1" CONFIG REWRITE >/dev/null || :
  attach_peers "$1" "$2"
}

# make_primary CANDIDATE OLD_PRIMARY: promotes the candidate, and attaches the other replicas. One late reply must not end the attempt.
make_primary() { (REQUEST_TIMEOUT=$MAX_REQUEST_TIMEOUT && change_role "$1" 'NO ONE') && attach_peers "$1" "$2"; }

# attach_peers NEW_PRIMARY OLD_PRIMARY: makes the other peers replicate from the new primary. One that does not answer finds it when it returns.
attach_peers() (
  local peer
  for peer in $PEERS; do
    if ! within "$peer" "$1 $2" && confirms_name "$peer"; then make_replica "$peer" "$1"; fi &
  done
  wait
)

# demote LOSER WINNER: makes a second primary a replica. It stops the writes first, and reports the loss last. The two data sets are never merged.
demote() {
  local loser bytes
  set_write_gate "$1" superseded || :
  loser=$(info "$1") && change_role "$1" "${2%:*} ${2##*:}" || return 1
  set_write_gate "$1" replica || :
  bytes=$(divergent_bytes "$loser" "$(info "$2")")
  [ "$bytes" = 0 ] || log "$1 was a second primary and is now a replica of $2. Any writes that only it accepted are lost${bytes:+, at most $bytes bytes} [split-brain]"
}

# make_replica HOST:PORT PRIMARY: makes a replica replicate from PRIMARY, and saves that in its configuration. For a primary, use demote.
make_replica() {
  call "$1" REPLICAOF "${2%:*}" "${2##*:}" >/dev/null && call "$1" CONFIG REWRITE >/dev/null
}

# change_role HOST:PORT ARGUMENTS: sends REPLICAOF with these arguments, and saves the new role. It also closes the clients' connections, as Sentinel does,
# because many clients look the primary up again only then. The transaction keeps a timeout from separating the two. Its sixth reply is that of REPLICAOF.
change_role() {
  printf '%s\n' MULTI "REPLICAOF $2" 'CLIENT KILL TYPE normal' 'CLIENT KILL TYPE pubsub' 'CONFIG REWRITE' EXEC | call "$1" | sed -n 6p | grep -q '^OK'
}

# drop_link HOST:PORT: points a replica at an address where nothing can listen, so that make_replica connects it anew.
drop_link() { call "$1" REPLICAOF 127.0.0.1 0 >/dev/null; }
