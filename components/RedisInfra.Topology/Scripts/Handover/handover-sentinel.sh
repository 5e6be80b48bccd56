# shellcheck shell=sh disable=SC2030,SC2031,SC2046,SC2086
# The hand-over with sentinels. It never sends SENTINEL FAILOVER, which needs no votes, chooses by offsets that are seconds old, and leaves the old primary
# writable (redis/redis#6062). tests/model/failover.pml checks the election.
#
# In a fast failover with sentinels, a replica's script stands for election as a sentinel does. Each sentinel has one
# vote per epoch, so the replica and a sentinel cannot both win.
# 1. The replica asks each sentinel for its vote in the next epoch. It gives up if it gets no majority, or if the old
#    primary has returned.
# 2. The replica announces to the sentinels that it is the primary of that epoch. From then on, they no longer vote on
#    replacing the old primary.
# 3. The replica promotes itself, but only if a majority of the sentinels confirm that they have not voted in a later
#    epoch.
#
# If the script is interrupted after step 2, the node's background loop finishes the promotion, unless the sentinels
# have begun another failover.
#
# The old primary holds its clients' writes with `CLIENT PAUSE` until its script has announced the new primary, which
# can take several seconds if it is short of CPU. That also holds the sentinels' `PUBLISH`, and the pings behind it, so
# the sentinels would take the node for dead and might promote a third one. The script therefore ends the pause after
# half of the detection time, and the waiting writes fail with `READONLY`. The sentinels then wait for the announcement
# until the detection time plus about 6 s has passed. The new primary fences itself after about 3 s without an
# announcement. If the hosts are too slow for both steps, writes can be lost.
#
# While most sentinels are down, a primary switches over only if every data node answers. If all sentinels are down, the
# primary stops without a switchover.

# The timer of end_long_pause runs no longer than this, because its sleep outlives a switchover that ends in time.
LONGEST_PAUSE_TICKS=500

# hand_over_with_sentinels WHY CANDIDATE [PRIMARY]: gives way to a failover that the sentinels have begun. Sets the
# variables of observe_sentinels.
hand_over_with_sentinels() {
  local candidate="$2" primary="${3-}"
  observe_sentinels "$primary"
  [ -n "$ANSWERING" ] || return 1
  ! is_superseded "${primary:-$NAMED}" || return 1
  case $1 in
    planned) switch_with_sentinels "$candidate" "$primary" ;;
    dead) promote_by_election "$candidate" "$primary" ;;
    forced) promote_without_election "$candidate" "$primary" ;;
  esac
}

# switch_with_sentinels CANDIDATE PRIMARY: the planned hand-over. Fails unless the sentinels name the candidate at its
# end. Sets the variables of observe_sentinels.
switch_with_sentinels() {
  local epoch paused_at timer
  [ "$AGREED" = "$2" ] || are_replicas $(planned_nodes "$1" "$2") || return 1
  # The epoch is chosen before the exchange, so that a late announcement cannot overrule an election since then.
  epoch=$(next_epoch)
  if [ "$FAILING_OVER" = finishing ]; then
    # The leader of the last failover is still attaching replicas, and would undo this one. A new epoch ends its work.
    announce_primary "$2" "$epoch"
    epoch=$((epoch + 1))
  fi
  ticks
  paused_at=$TICKS
  exchange_roles "$1" "$2" || return 1
  (exec </dev/null >/dev/null 2>&1 9>&- && end_long_pause "$2" "$paused_at") &
  timer=$!
  announce_exchange "$1" "$2" "$epoch"
  kill "$timer" 2>/dev/null || :
  finish_exchange "$1" "$2"
  [ "$NAMED" = "$1" ]
}

# end_long_pause OLD_PRIMARY PAUSED_AT: ends the pause of that replica after half of the detection time. A sentinel's
# pings wait behind its paused PUBLISH, so a late announcement would let the sentinels promote a third node while the
# new primary takes writes. Takes the last observe_sentinels.
end_long_pause() {
  local rest TICKS
  ticks
  rest=$(($2 + DOWN_AFTER / 20 - TICKS))
  [ "$rest" -le "$LONGEST_PAUSE_TICKS" ] || rest=$LONGEST_PAUSE_TICKS
  [ "$rest" -le 0 ] || sleep "$((rest / 100)).$((rest / 10 % 10))"
  call_within 3 "$1" CLIENT UNPAUSE
}

# announce_exchange NEW_PRIMARY OLD_PRIMARY EPOCH: repeats the announcement until a sentinel has a primary of that epoch
# or a later one, or DEADLINE has passed. Sets REQUEST_TIMEOUT and the variables of observe_sentinels.
announce_exchange() {
  local sentinels="$ANSWERING"
  observe_sentinels '' "$ANSWERING"
  while [ "$EPOCH" -lt "$3" ]; do
    # A leader may be promoting another node in the same epoch.
    if [ "$HAS_LEADER" = no ] && has_exchanged_roles "$1" "$2"; then announce_primary "$1" "$3"; else sleep 0.1; fi
    observe_sentinels '' "$ANSWERING"
    [ "$EPOCH" -lt "$3" ] || break
    in_time || break
    # The host may have slowed down, so that requests time out although the sentinels are there.
    measure_request_timeout
    observe_sentinels '' "$sentinels"
  done
}

# has_exchanged_roles NEW_PRIMARY OLD_PRIMARY: whether the first node answers as a primary, and the second as its replica.
has_exchanged_roles() { [ "$(role_of "$1")" = master ] && [ "$(primary_of "$(info "$2")")" = "$1" ]; }

# are_replicas NODE...: whether all these nodes answer as replicas, so that none of them has been elected.
are_replicas() (
  observe_nodes "$@"
  [ -z "$PRIMARIES$MISSING" ]
)

# promote_without_election CANDIDATE PRIMARY: the forced hand-over, in which PRIMARY may be empty. Fails unless the
# sentinels name the candidate at its end. Sets the variables of observe_sentinels.
promote_without_election() {
  local epoch
  epoch=$(next_epoch)
  make_primary "$1" may_force "$1" "$2" || return 1
  observe_sentinels '' "$ANSWERING"
  announce_primary "$1" "$epoch"
  observe_sentinels '' "$ANSWERING"
  [ "$NAMED" = "$1" ] || return 1
  attach_peers "$1" "$2"
}

# may_force CANDIDATE [PRIMARY]: whether no failover has begun since the last observe_sentinels, and may_promote holds.
may_force() (
  local named="$NAMED" epoch="$EPOCH"
  observe_sentinels '' "$ANSWERING"
  [ "$EPOCH" = "$epoch" ] || exit 1
  ! is_superseded "$named" || exit 1
  may_promote "$@"
)

# promote_by_election CANDIDATE DEAD_PRIMARY: the hand-over from a dead primary. Sets the variables of win_election.
promote_by_election() {
  local ballot
  ballot=$(next_epoch)
  # A replica and the returning primary may both stand for this candidate.
  if [ "$VOTE_EPOCH" -gt "$EPOCH" ] && within "$1/$VOTE_EPOCH" "$VOTES"; then ballot=$VOTE_EPOCH; fi
  win_election "$1" "$2" "$ballot" || return 1
  announce_primary "$1" "$ballot"
  make_primary "$1" holds_last_votes "$1" "$ballot" || return 1
  attach_peers "$1" "$2"
}

# win_election CANDIDATE DEAD_PRIMARY BALLOT: stands in the sentinels' own election, in which each has one vote for each
# epoch. A sentinel's leader and a candidate therefore never win the same epoch. Sets ELECTION_HELD_FOR and the
# variables of observe_sentinels.
win_election() {
  local candidate="$1" primary="$2" ballot="$3"
  may_elect "$primary" "$ballot" || return 1
  ELECTION_HELD_FOR=$candidate
  tell_sentinels 1 vote_request "$primary" "$candidate" "$ballot"
  observe_sentinels "$primary" "$ANSWERING"
  has_majority "$candidate/$ballot" "$VOTES" || return 1
  may_elect "$primary" "$ballot" || return 1
  is_still_vacant "$primary" "$ballot"
}

# holds_last_votes CANDIDATE BALLOT: whether the announced candidate answers, and no later election can succeed. A
# sentinel that names the candidate keeps only the epoch of its last vote. If that is still the ballot, the sentinel has
# helped no later election.
holds_last_votes() (
  observe_sentinels "$1" "$ANSWERING"
  is_elected "$1" || exit 1
  has_majority "/$2" "$VOTES" || exit 1
  observe_nodes "$1"
  [ -z "$MISSING$LOADING" ]
)

# finish_own_promotion OLD_PRIMARY: promotes this replica if a hand-over ended after the sentinels had accepted it as
# their primary. They may have no other node to elect. This announces nothing, so it cannot overrule an election.
finish_own_promotion() {
  make_primary "$ME" is_own_promotion_due "$1" || return 1
  log "the sentinels report this replica as the primary, so it has taken that role [promoted]"
  attach_peers "$ME" "$1"
}

# is_own_promotion_due OLD_PRIMARY: whether the sentinels name this node, and no node that answers has a better claim.
is_own_promotion_due() (
  observe_sentinels "$ME"
  is_elected "$ME" && [ "$FAILING_OVER" = no ] || exit 1
  # A silent sentinel may have won a later election, and be promoting another replica.
  if [ "$VOTE_EPOCH" -gt "$EPOCH" ] && [ -n "$(without "$1" "$PEERS")" ]; then all_sentinels_answer || exit 1; fi
  observe_nodes "$ME" $PEERS
  [ -z "$PRIMARIES$LOADING" ] && [ "$(choose_candidate $REACHABLE)" = "$ME" ]
)

# may_elect DEAD_PRIMARY BALLOT: whether, in the last observe_sentinels, a majority has lost that primary and no
# sentinel is replacing it.
may_elect() {
  is_elected "$1" || return 1
  [ "$FAILING_OVER" = no ] || return 1
  [ "$CUT_OFF" -ge "$MAJORITY" ] || return 1
  # If an epoch lies between the primary's and the ballot, a silent sentinel may have won it.
  [ "$2" -eq $((EPOCH + 1)) ] || all_sentinels_answer
}

# is_still_vacant DEAD_PRIMARY BALLOT: whether that primary has not returned, and no earlier election has promoted a
# node. A primary that returns after this sees the votes, and keeps its gate closed.
is_still_vacant() {
  [ "$2" -le $((EPOCH + 1)) ] || are_replicas $(without "$1" "$ORDER") || return 1
  ! has_returned "$1"
}

# next_epoch: prints the first epoch after all that the last observe_sentinels has seen.
next_epoch() { echo $(((EPOCH > VOTE_EPOCH ? EPOCH : VOTE_EPOCH) + 1)); }

# vote_request PRIMARY CANDIDATE EPOCH: prints the command that asks a sentinel for its vote.
vote_request() { echo "SENTINEL IS-MASTER-DOWN-BY-ADDR ${1%:*} ${1##*:} $3 $2"; }

# last_vote_query PRIMARY: prints the command that returns a sentinel's last vote. No vote is cast for the epoch 0.
last_vote_query() { vote_request "$1" - 0; }

# tell_sentinels FACTOR REQUEST...: sends each sentinel of the last observe_sentinels the command that
# `REQUEST... SENTINEL` prints, unless this script has stalled since then. FACTOR multiplies the timeout. The next
# observation shows the effect.
tell_sentinels() (
  local factor="$1" sentinel
  shift
  for sentinel in $ANSWERING; do
    { is_observation_fresh && "$@" "$sentinel"; } 2>/dev/null | call_within "$factor" "$sentinel" >/dev/null &
  done
  wait
)

# announce_primary PRIMARY [EPOCH]: tells the sentinels the primary of that epoch, by default a new one. Clients wait
# for the result, so a sentinel gets longer to answer.
announce_primary() { tell_sentinels 3 hello_message "$1" "${2:-$(next_epoch)}"; }

# hello_message PRIMARY EPOCH SENTINEL: prints the command with which sentinels tell each other of a new primary. It must be in the name of another sentinel.
hello_message() {
  local entry sender=''
  for entry in $SENTINEL_IDS; do [ "${entry%=*}" = "$3" ] || sender=$entry; done
  [ -n "$sender" ] || sender=$(call "$3" SENTINEL SENTINELS "$MASTER_NAME" | records ip port runid | sed -n '1s/ \(.*\) /:\1=/p')
  entry=${sender%=*}
  [ -z "$sender" ] || echo "PUBLISH __sentinel__:hello ${entry%:*},${entry##*:},${sender#*=},$2,$MASTER_NAME,${1%:*},${1##*:},$2"
}
