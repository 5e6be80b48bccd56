# shellcheck shell=sh
# The hand-over in a cluster, where the primaries of all shards are the voters.

# hand_over_in_cluster WHY CANDIDATE [PRIMARY]: fails if the candidate is not promoted within about a second. Sets
# ELECTION_HELD_FOR.
hand_over_in_cluster() {
  case $1 in
    # The servers check the premise of this command themselves.
    planned) call "$2" CLUSTER FAILOVER || : ;;
    dead) replace_in_cluster "$2" "$3" ;;
    forced) send_if "$2" '' 'CLUSTER FAILOVER TAKEOVER' has_lost_its_primary "$2" ;;
  esac >/dev/null
  await_cluster_promotion "$2"
}

# replace_in_cluster CANDIDATE DEAD_PRIMARY: makes the candidate stand for election, or take over if it has stood in
# vain. The primaries vote on one node's replacement only once in two node timeouts. Sets ELECTION_HELD_FOR.
replace_in_cluster() {
  local reply
  if [ "${ELECTION_HELD_FOR-}" = "$1" ]; then
    reply=$(send_if "$1" '' 'CLUSTER FAILOVER TAKEOVER' may_skip_election "$1" "$2")
    [ "$reply" != OK ] || return 0
  fi
  reply=$(send_if "$1" '' 'CLUSTER FAILOVER FORCE' follows_dead_primary "$1" "$2")
  if [ "$reply" = OK ]; then ELECTION_HELD_FOR=$1; fi
}

# await_cluster_promotion CANDIDATE: fails unless the candidate answers as a primary within about a second.
await_cluster_promotion() {
  local deadline TICKS
  ticks
  deadline=$((TICKS + 100))
  until [ "$(role_of "$1")" = master ]; do
    ticks
    [ "$TICKS" -lt "$deadline" ] || return 1
    sleep 0.1
  done
}

# has_lost_its_primary CANDIDATE: whether the candidate is a replica, and its primary does not answer at its address.
has_lost_its_primary() {
  local table primary address
  table=$(call "$1" CLUSTER NODES) || return 1
  primary=$(primary_id_of "$table")
  [ -n "$primary" ] || return 1
  address=$(echo "$table" | grep "^$primary " | cut -d ' ' -f 2 | by_name)
  [ "$(call "$address" CLUSTER MYID)" != "$primary" ]
}

# follows_dead_primary CANDIDATE DEAD_PRIMARY: whether that primary is still down, and is still the candidate's primary.
follows_dead_primary() {
  if [ "$2" = "$ME" ]; then
    # This starting node may have a new address.
    [ "$(primary_id_of "$(call "$1" CLUSTER NODES)")" = "$FORMER_ID" ]
  else
    ! has_returned "$2" && [ "$(primary_of "$(info "$1")")" = "$2" ]
  fi
}

# may_skip_election CANDIDATE DEAD_PRIMARY: whether no other node of the shard can be its primary, or be about to be
# elected. A majority that the candidate cannot reach may still exist, so every other replica must answer.
may_skip_election() {
  local table primary entry rival
  table=$(call "$1" CLUSTER NODES) || return 1
  primary=$(primary_id_of "$table")
  entry=$(echo "$table" | grep "^$primary [^ ]* master[, ]") || return 1
  # A new shard has keys before its first slot, and Redis holds no election for a primary without slots.
  if [ -z "$(echo "$entry" | slots)" ]; then
    [ "$2" = "$ME" ] && follows_dead_primary "$1" "$2"
    return
  fi
  # The primary may have restarted on the other side of a partition.
  [ "$2" = "$ME" ] || most_primaries_lost "$primary" "$table" || return 1
  for rival in $(echo "$table" | grep " $primary " | grep -v ' myself,' | cut -d ' ' -f 2 | by_name); do
    cannot_be_elected "$rival" "$primary" || return 1
  done
  follows_dead_primary "$1" "$2"
}

# cannot_be_elected REPLICA PRIMARY_ID: whether that node answers as a replica of that primary, and cannot win an
# election now. A replica stands only once it suspects its primary, and wins only if it reaches a majority.
cannot_be_elected() {
  local table
  table=$(call "$1" CLUSTER NODES) || return 1
  [ "$(primary_id_of "$table")" = "$2" ] || return 1
  is_unreachable "$(echo "$table" | grep "^$2 ")" || return 0
  ! shows_voting_majority "$table"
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
