# shellcheck shell=sh
# Only the files of this folder change the role of a running node. docs/reference/failover.md has their invariants.
# A primary that is replaced while it is cut off cannot take part in a hand-over, so fence.sh stops its writes.
#
# The scripts promote a replica without a vote in these cases:
# - With `replication`, which has no voters, a primary has restarted with less data than its replica, and every other
#   data node answers.
# - You confirm a manual failover.
# - A primary has restarted with less data than its replica, and has tried in vain for 30 s to get the sentinels to
#   elect that replica. The replica is then promoted without a vote, provided that every other data node answers.
# - A new shard's primary has restarted with less data than its replica, before it owns a slot. Redis holds no election
#   for a shard without slots.
# - An update finds no primary among the nodes that stay in the deployment, and cannot get a primary that is being
#   removed to hand over its role.
# - In a cluster, an update finds slots that belong to a node that no longer exists. The update promotes that node's
#   most up-to-date replica.

# hand_over WHY CANDIDATE [PRIMARY]: makes the candidate the primary, or fails. A caller that tries again must observe
# again. WHY is one of:
#   planned  the primary is alive, and gives up its role before the candidate takes it
#   dead     the primary's process is gone, and the voters elect the candidate. may_skip_election has the exception
#   forced   no node is a primary, and no election can change that
hand_over() {
  [ -n "$2" ] || return 1
  case $FAILOVER/$1 in
    cluster/*) hand_over_in_cluster "$@" ;;
    sentinel/*) hand_over_with_sentinels "$@" ;;
    */planned) switch_without_voters "$2" "$3" ;;
    *) make_primary "$2" may_promote "$2" "${3-}" && attach_peers "$2" "${3-}" ;;
  esac
}

# switch_without_voters CANDIDATE PRIMARY: the planned hand-over. An operator's promotion passes on with the role.
switch_without_voters() {
  local promoted
  promoted=$(note_of "$2" promoted) || return 1
  promote_with_note "$1" "$promoted" exchange_roles "$1" "$2" || return 1
  finish_exchange "$1" "$2"
  # The loop would keep the note if it took no sample while that node was the primary.
  [ "$promoted" = 0 ] || replace_note "$2" promoted || :
}

# exchange_roles CANDIDATE PRIMARY: runs FAILOVER. The primary pauses writes until the candidate has them all, becomes
# its replica, and only then promotes it. Our own pause keeps the waiting writes from failing with READONLY, until
# finish_exchange closes their connections.
exchange_roles() {
  local pause="CLIENT PAUSE $((SWITCHOVER_SECONDS * 2000)) WRITE"
  # An attempt is short, because the sentinels take a long pause for a failure.
  local failover="FAILOVER TO ${1%:*} ${1##*:} TIMEOUT $((REQUEST_TIMEOUT * 1500))"
  # A command that times out may still take effect.
  printf '%s\n' "$pause" "$failover" | call "$2" >/dev/null || :
  # The candidate would report its offset only once a second. This command has no reply.
  (exec >/dev/null 2>&1 9>&- && call "$1" REPLCONF GETACK '*' &)
  if await_demotion "$2" "$1"; then return 0; fi
  abort_exchange "$1" "$2"
  resume_writes "$2"
  return 1
}

# await_demotion PRIMARY CANDIDATE: waits for FAILOVER to end. Fails unless that primary is the candidate's replica then.
await_demotion() {
  local reply WAIT_START
  WAIT_START=$(now)
  until reply=$(info "$1") && has_field "$reply" master_failover_state:no-failover; do
    # A stalled candidate may have its promotion in its input, which an abort cannot take back.
    if waited $((4 * REQUEST_TIMEOUT)); then in_time && is_paused "$2" || return 1; fi
    sleep 0.02
  done
  [ "$(primary_of "$reply")" = "$2" ]
}

# abort_exchange CANDIDATE PRIMARY: ends a FAILOVER that cannot reach the candidate, and would keep trying. The primary
# may take writes from then on, so a candidate that is promoted all the same must not keep the role.
abort_exchange() {
  # Without sentinels, nothing would demote a silent candidate that is promoted late.
  [ "$FAILOVER" = sentinel ] || [ "$(role_of "$1")" = slave ] || return 0
  call "$2" FAILOVER ABORT >/dev/null || return 0
  if [ "$(role_of "$1")" = master ]; then demote "$1" "$2" || :; fi
}

# resume_writes PRIMARY: ends the pause of a failed exchange. If the sentinels are replacing that primary, the waiting
# writes would be lost, so the pause is left to expire.
resume_writes() (
  observe_sentinels
  if is_superseded "$1" && [ "$(role_of "$1")" != slave ]; then exit 0; fi
  call_within 3 "$1" CLIENT UNPAUSE >/dev/null || :
)

# finish_exchange NEW_PRIMARY OLD_PRIMARY: sends the clients and the other replicas to the new primary, and saves both
# roles.
finish_exchange() {
  printf '%s\n' "$DISCONNECT_CLIENTS" 'CLIENT UNPAUSE' 'CONFIG REWRITE' | call_within 3 "$2" >/dev/null || :
  call "$1" CONFIG REWRITE >/dev/null || :
  attach_peers "$1" "$2"
}

# attach_peers NEW_PRIMARY OLD_PRIMARY: makes the other replicas replicate from the new primary. One that does not
# answer finds the primary when it returns.
attach_peers() (
  local peer
  for peer in $PEERS; do
    if within "$peer" "$1 $2"; then continue; fi
    confirms_name "$peer" && make_replica "$peer" "$1" &
  done
  wait
)
