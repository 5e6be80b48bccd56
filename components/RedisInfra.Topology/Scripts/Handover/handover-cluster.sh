# shellcheck shell=sh
# The hand-over in a cluster, where the primaries of all shards are the voters.
#
# A replica takes over without a vote in two cases.
# - In a cluster, the replica of a dead primary got no majority within a second. It then promotes itself with `CLUSTER
#   FAILOVER TAKEOVER`, provided that every other replica of the shard answers and is not being elected.
# - In a cluster, a switchover got no majority within a second, for example because another shard's election took the
#   votes. Redis would let the replica stand again only after four node timeouts. It takes over on the same condition,
#   if it also sees most primaries, and has all the writes and exactly the slots of its primary, which the script has
#   paused.
# - In both cases, a replica that may have won an election in the last two node timeouts does not stand first. Redis
#   would count its old votes again, and promote it with an outdated epoch, so that its old primary wins the slots back.
#   The scripts cannot prevent that in Redis' own failover.

# hand_over_in_cluster WHY CANDIDATE [PRIMARY]: fails if the candidate is not promoted within a few seconds. Sets
# ELECTION_HELD_FOR.
hand_over_in_cluster() {
  case $1 in
    planned) switch_in_cluster "$2" ;;
    dead) replace_in_cluster "$2" "$3" ;;
    forced) send_if "$2" '' 'CLUSTER FAILOVER TAKEOVER' has_lost_its_primary "$2" ;;
  esac >/dev/null
  await_cluster_role "$2" master
}

# switch_in_cluster CANDIDATE: makes the candidate stand for election, and take over if it has stood in vain. Two shards
# that switch over at the same moment take each other's votes, and Redis lets a replica stand only once in four node
# timeouts, while each attempt pauses the primary's writes.
switch_in_cluster() {
  local primary reply
  if ! may_count_old_votes "$1"; then
    # The servers check the premise of this command themselves.
    call "$1" CLUSTER FAILOVER || return 0
    if await_cluster_role "$1" master; then return 0; fi
  fi
  primary=$(primary_of "$(info "$1" || :)")
  reply=$(send_if "$1" '' 'CLUSTER FAILOVER TAKEOVER' pause_for_takeover "$1" "$primary")
  # The command may still take effect after a timeout, so the pause ends early only on a replica.
  if [ -n "$reply" ] && await_cluster_role "$primary" slave; then call_within 3 "$primary" CLIENT UNPAUSE || :; fi
}

# may_count_old_votes REPLICA: whether it may have won an election in the last two node timeouts. Redis would count
# those votes again, and promote the replica with an outdated epoch. Its old primary would win the slots back, even if
# it returned empty.
may_count_old_votes() {
  local own link_seconds node_timeout
  [ -n "$(field "$(call "$1" CLUSTER INFO || :)" cluster_stats_messages_auth-req_sent)" ] || return 1
  own=$(info "$1") && ! never_linked "$own" || return 1
  # Its last victory is older than the last time that its link came up or went down.
  link_seconds=$(field "$own" master_link_down_since_seconds)
  if link_is_up "$own"; then link_seconds=$(call "$1" CLIENT LIST TYPE master | attributes age); fi
  node_timeout=$(setting "$1" cluster-node-timeout)
  [ "${link_seconds:-0}" -le $((2 + ${node_timeout:-0} / 500)) ]
}

# pause_for_takeover CANDIDATE PRIMARY: pauses the primary's writes for longer than send_if waits, if the candidate may
# take over. Otherwise it fails, and leaves no pause behind.
pause_for_takeover() {
  local table
  [ -n "$2" ] && table=$(call "$1" CLUSTER NODES) || return 1
  shows_voting_majority "$table" && no_rival_can_be_elected "$table" || return 1
  if call "$2" CLIENT PAUSE $((REQUEST_TIMEOUT * 6000)) WRITE; then
    for _ in 1 2 3 4 5; do
      if mirrors_primary "$1" "$2"; then return 0; fi
      sleep 0.1
    done
  fi
  call_within 3 "$2" CLIENT UNPAUSE || :
  return 1
}

# mirrors_primary CANDIDATE PRIMARY: whether the candidate has all writes of that primary, and would claim exactly its
# slots. Without voters, nothing else keeps it from claiming a slot that has just moved away.
mirrors_primary() {
  local primary candidate own_entry table known_entry
  primary=$(info "$2") && is_primary "$primary" || return 1
  candidate=$(info "$1") && link_is_up "$candidate" || return 1
  has_field "$candidate" "master_replid:$(field "$primary" master_replid)" || return 1
  [ "$(offset "$candidate")" -ge "$(offset "$primary")" ] || return 1
  own_entry=$(call "$2" CLUSTER NODES | grep ' myself,') && table=$(call "$1" CLUSTER NODES) || return 1
  known_entry=$(echo "$table" | grep "^$(primary_id_of "$table") ") || return 1
  # The ID, the epoch and the slots. Only a node's own entry lists its open slots, so a migration is a difference too.
  [ "$(echo "$own_entry" | cut -d ' ' -f 1,7,9-)" = "$(echo "$known_entry" | cut -d ' ' -f 1,7,9-)" ]
}

# replace_in_cluster CANDIDATE DEAD_PRIMARY: makes the candidate stand for election, or take over if it has stood in
# vain. The primaries vote on one node's replacement only once in two node timeouts. Sets ELECTION_HELD_FOR.
replace_in_cluster() {
  local reply may_stand=yes
  if may_count_old_votes "$1"; then may_stand=no; fi
  if [ "${ELECTION_HELD_FOR-}" = "$1" ] || [ "$may_stand" = no ]; then
    reply=$(send_if "$1" '' 'CLUSTER FAILOVER TAKEOVER' may_skip_election "$1" "$2")
    [ "$reply" != OK ] || return 0
  fi
  [ "$may_stand" = yes ] || return 0
  reply=$(send_if "$1" '' 'CLUSTER FAILOVER FORCE' follows_dead_primary "$1" "$2")
  if [ "$reply" = OK ]; then ELECTION_HELD_FOR=$1; fi
}

# await_cluster_role NODE master|slave: fails unless the node answers with that role within about a second.
await_cluster_role() {
  local deadline TICKS
  ticks
  deadline=$((TICKS + 100))
  until [ "$(role_of "$1")" = "$2" ]; do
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
  local table primary entry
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
  no_rival_can_be_elected "$table" && follows_dead_primary "$1" "$2"
}

# no_rival_can_be_elected TABLE: whether cannot_be_elected holds for each other replica of the shard, given a replica's
# reply to CLUSTER NODES.
no_rival_can_be_elected() {
  local primary rival
  primary=$(primary_id_of "$1")
  for rival in $(echo "$1" | grep " $primary " | grep -v ' myself,' | cut -d ' ' -f 2 | by_name); do
    cannot_be_elected "$rival" "$primary" || return 1
  done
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
