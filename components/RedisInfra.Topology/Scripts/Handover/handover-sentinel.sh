# shellcheck shell=sh disable=SC2030,SC2031,SC2046,SC2086
# The hand-over with sentinels. It never sends SENTINEL FAILOVER, which needs no votes, chooses by offsets that are seconds old, and leaves the old primary
# writable (redis/redis#6062). tests/model/failover.pml checks the election.

# hand_over_with_sentinels WHY CANDIDATE [PRIMARY]: gives way to a failover that the sentinels have begun. Sets the variables of observe_sentinels.
hand_over_with_sentinels() {
  observe_sentinels "${3-}"
  [ -n "$ANSWERING" ] && [ "$FAILING_OVER" != yes ] || return 1
  case $1 in
    planned)
      [ "$NAMED" = "$3" ] || return 1
      # The leader of the last failover is still attaching replicas, and would undo this one. A new epoch ends its work.
      [ "$FAILING_OVER" = no ] || announce_primary "$3"
      exchange_roles "$2" "$3" || return 1
      # The roles have changed for good, even if no sentinel hears of it in time.
      announce_primary "$2"
      while [ "$NAMED" != "$2" ] && in_time; do sleep 0.2; observe_sentinels; announce_primary "$2"; done
      finish_exchange "$2" "$3"
      ;;
    dead) win_election "$2" "$3" && make_primary "$2" "$3" ;;
    forced) [ "$NAMED" = "${3:-$NAMED}" ] && make_primary "$2" "${3-}" && announce_primary "$2" ;;
  esac
}

# win_election CANDIDATE DEAD_PRIMARY: stands in the sentinels' own election, in which each has one vote for each epoch. A sentinel's leader and a candidate
# therefore never win the same epoch. Succeeds once a majority names the candidate. Sets ELECTION_HELD_FOR and the variables of observe_sentinels.
win_election() {
  local ballot
  ballot=$(next_epoch)
  # A replica and the returning primary may both stand for this candidate.
  if [ "$VOTE_EPOCH" -gt "$EPOCH" ] && within "$1/$VOTE_EPOCH" "$VOTES"; then ballot=$VOTE_EPOCH; fi
  may_elect "$2" "$ballot" || return 1
  ELECTION_HELD_FOR=$1
  observe_sentinels "$2" vote_request "$2" "$1" "$ballot"
  has_majority "$1/$ballot" "$VOTES" && may_elect "$2" "$ballot" && is_still_vacant "$2" "$ballot" || return 1
  # A sentinel that names the candidate votes on the old primary no more, and keeps only the epoch of its last vote. If that is still the ballot, it has
  # helped no later election. With a majority of those, none can succeed.
  announce_primary "$1" "$ballot"
  # The announcement may have arrived although its replies did not.
  has_majority "/$ballot" "$VOTES" || { observe_sentinels "$1" && has_majority "/$ballot" "$VOTES"; }
}

# may_elect DEAD_PRIMARY BALLOT: whether, in the last observe_sentinels, a majority has lost that primary and nobody else is replacing it. If an epoch lies
# between the primary's and the ballot, a silent sentinel may have won it.
may_elect() {
  [ "$AGREED" = "$1" ] && [ "$NAMED" = "$1" ] && [ "$FAILING_OVER" = no ] && [ "$CUT_OFF" -ge "$MAJORITY" ] || return 1
  [ "$2" -eq $((EPOCH + 1)) ] || [ "$(count $ANSWERING)" = "$(count $SENTINELS)" ]
}

# is_still_vacant DEAD_PRIMARY BALLOT: whether that primary has not returned, and no earlier election has promoted a node. A primary that returns after this
# sees the votes, and keeps its gate closed.
is_still_vacant() (
  if [ "$2" -gt $((EPOCH + 1)) ]; then observe_nodes $(without "$1" "$ORDER"); [ -z "$PRIMARIES$MISSING" ] || exit 1; fi
  # A tenth of the usual timeout, because a dead container's address answers nothing.
  REQUEST_TIMEOUT=$((REQUEST_TIMEOUT / 10)).$((REQUEST_TIMEOUT % 10))
  [ "$1" = "$ME" ] || ! has_server "$1"
)

# next_epoch: prints the first epoch after all that the last observe_sentinels has seen.
next_epoch() { echo $(((EPOCH > VOTE_EPOCH ? EPOCH : VOTE_EPOCH) + 1)); }

# vote_request PRIMARY CANDIDATE EPOCH: prints the command that asks a sentinel for its vote. With the epoch 0, it only returns the last vote.
vote_request() { echo "SENTINEL IS-MASTER-DOWN-BY-ADDR ${1%:*} ${1##*:} $3 $2"; }

# announce_primary PRIMARY [EPOCH]: tells the sentinels of the last observe_sentinels the primary of that epoch, by default a new one. Observes them again.
# Clients wait for the result, so a sentinel gets longer to answer.
announce_primary() {
  local REQUEST_TIMEOUT=$((REQUEST_TIMEOUT * 3))
  observe_sentinels "$1" hello_message "$1" "${2:-$(next_epoch)}"
}

# hello_message PRIMARY EPOCH SENTINEL: prints the command with which sentinels tell each other of a new primary. It must be in the name of another sentinel.
hello_message() {
  local entry sender=''
  for entry in $SENTINEL_IDS; do [ "${entry%=*}" = "$3" ] || sender=$entry; done
  [ -n "$sender" ] || sender=$(call "$3" SENTINEL SENTINELS "$MASTER_NAME" | records ip port runid | sed -n '1s/ \(.*\) /:\1=/p')
  entry=${sender%=*}
  [ -z "$sender" ] || echo "PUBLISH __sentinel__:hello ${entry%:*},${entry##*:},${sender#*=},$2,$MASTER_NAME,${1%:*},${1##*:},$2"
}
