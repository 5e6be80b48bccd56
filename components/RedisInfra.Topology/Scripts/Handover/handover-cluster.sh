# shellcheck shell=sh
# The hand-over in a cluster, where the primaries of all shards are the voters.

# hand_over_in_cluster WHY CANDIDATE: fails if the candidate is not promoted within about a second. Sets ELECTION_HELD_FOR.
hand_over_in_cluster() {
  local option='' deadline TICKS
  case $1 in
    dead) if may_skip_election "$2"; then option=TAKEOVER; else option=FORCE ELECTION_HELD_FOR=$2; fi ;;
    forced) option=TAKEOVER ;;
  esac
  call "$2" CLUSTER FAILOVER ${option:+"$option"} >/dev/null || :
  ticks
  deadline=$((TICKS + 100))
  until [ "$(role_of "$2")" = master ]; do
    ticks && [ "$TICKS" -lt "$deadline" ] || return 1
    sleep 0.1
  done
}

# may_skip_election CANDIDATE: whether the candidate has stood in vain, and no other replica can be elected in its place. The primaries vote on one node's
# replacement only once in two node timeouts. Another replica stands only after the primary is suspected, and wins only if a majority can vote.
may_skip_election() {
  local table primary
  [ "${ELECTION_HELD_FOR-}" = "$1" ] && table=$(call "$1" CLUSTER NODES) || return 1
  primary=$(primary_id_of "$table")
  [ -n "$(echo "$table" | grep "^$primary " | slots)" ] || return 1
  if [ "$(echo "$table" | grep -c " $primary ")" -gt 1 ] && is_unreachable "$(echo "$table" | grep "^$primary ")"; then ! has_voting_majority "$1"; fi
}

# replicate_in_cluster NODE ID: makes a node without slots a replica of that primary, or connects it again.
replicate_in_cluster() { call "$1" CLUSTER REPLICATE "$2" >/dev/null || :; }

# follow_shard_primary HOST:PORT: if that cluster replica replicates from another replica, moves it to the shard's primary. After a switchover, Redis 8.8 can
# leave the other replicas with the demoted primary, because replica migration is off.
follow_shard_primary() {
  local table primary
  table=$(call "$1" CLUSTER NODES) || return 0
  primary=$(echo "$table" | sed -n "s/^$(primary_id_of "$table") [^ ]* slave[^ ]* \([0-9a-f]*\) .*/\1/p")
  [ -z "$primary" ] || replicate_in_cluster "$1" "$primary"
}
