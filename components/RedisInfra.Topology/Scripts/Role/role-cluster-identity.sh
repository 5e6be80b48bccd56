# shellcheck shell=sh
# Restores a cluster node's identity from its peers. The identity is stored only in nodes.conf. If that file is missing, damaged or from another cluster, the
# server would start with a new ID or not at all.
#
# If a node cannot rebuild a lost `nodes.conf`, it starts with a new ID, and its slots still belong to the old ID. The
# next reconciliation gives those slots to the node's most up-to-date former replica. Without such a replica, the
# reconciliation gives the slots to the shard that lacks slots.
#
# While a former primary rebuilds its `nodes.conf`, a peer may report that another node has replaced it. The former
# primary then moves its data files aside, to the quarantine directory, and joins the shard that is short of a replica,
# as a replica.
#
# A pod can get a peer's previous IP address. A primary removes that address from its `nodes.conf` before it starts,
# because it would otherwise send itself a PING. Redis believes the role in that PING, and so would undo a demotion that
# came in between.

# ensure_cluster_identity: renames an unusable nodes.conf, and rebuilds a missing one if a peer knows this node. Sets UNKNOWN and the variables of begin_wait.
ensure_cluster_identity() {
  local problem limit
  if [ -f "$IDENTITY" ]; then
    problem=$(identity_problem)
    [ -n "$problem" ] || return 0
    log "nodes.conf $problem; renaming it to nodes.conf.damaged and asking the peers for this node's cluster identity"
    mv "$IDENTITY" "$IDENTITY.damaged"
  fi
  # A node with data had an identity that some peer knows, so it waits for 30 s. An empty node may be new, like all its peers, unless the platform says
  # otherwise (PEERS_MAY_KNOW_ID). A peer may not say what it knows until it has loaded its data.
  if has_no_data_files && [ "${PEERS_MAY_KNOW_ID-}" != yes ]; then limit=2; else limit=30; fi
  begin_wait "$limit"
  until restore_identity || [ "$UNKNOWN" = yes ]; do
    keep_waiting "loading_peer_progress $REQUEST_TIMEOUT" || break
    sleep 0.2
  done
}

# loading_peer_progress TIMEOUT: prints how much the peers have loaded. The timeout stays short, because the peers of a new node may not exist yet.
loading_peer_progress() {
  local REQUEST_TIMEOUT="$1"
  # shellcheck disable=SC2086
  data_progress $PEERS | grep ' bytes-loaded '
}

# identity_problem: prints what is wrong with nodes.conf, if anything.
identity_problem() {
  if [ ! -s "$IDENTITY" ]; then
    echo "is empty"
  elif ! tail -n 1 "$IDENTITY" | grep -q '^vars currentEpoch [0-9]* lastVoteEpoch [0-9]*$' || ! grep -q '^[0-9a-f]* [^ ]* myself,' "$IDENTITY" ||
    grep -Eqv '^([0-9a-f]{40} [^ ]+ [a-z,?]+ (-|[0-9a-f]{40}) [0-9]+ [0-9]+ [0-9]+ [a-z]+( .*)?|vars .*|)$' "$IDENTITY"; then
    echo "is damaged"
  elif identity_is_foreign; then
    echo "belongs to another cluster"
  fi
}

# identity_is_foreign: whether some peers belong to a cluster, none of them knows this node's ID, and this node knows none of theirs. It compares IDs, because
# addresses may change.
identity_is_foreign() {
  local my_id foreign peer table
  my_id=$(sed -n 's/^\([0-9a-f]*\) [^ ]* myself,.*/\1/p' "$IDENTITY")
  foreign=no
  for peer in $PEERS; do
    table=$(call "$peer" CLUSTER NODES) || continue
    case $table in *"$my_id"*) return 1 ;; *"$NL"*) ;; *) continue ;; esac
    ! grep -q "^$(echo "$table" | sed -n 's/ .* myself,.*//p') " "$IDENTITY" || return 1
    foreign=yes
  done
  [ "$foreign" = yes ]
}

# restore_identity: writes nodes.conf from the view of the first peer that knows this node's address, or fails. After a failure, UNKNOWN is "yes" if all peers
# answered. May set FORMER_ID.
restore_identity() {
  local peer table my_id epoch
  UNKNOWN=yes
  for peer in $PEERS; do
    table=$(call "$peer" CLUSTER NODES | grep -v 'handshake[, ]\|noaddr') || { UNKNOWN=no && continue; }
    my_id=$(echo "$table" | sed -n "s/^\([0-9a-f]*\) $ME@.*/\1/p; s/^\([0-9a-f]*\) [^ ]*:$PORT@[0-9]*,${HOST}[, ].*/\1/p" | sed 1q)
    [ -n "$my_id" ] || continue
    epoch=$(field "$(call "$peer" CLUSTER INFO)" cluster_current_epoch)
    {
      # Drop the peer's own importing and migrating marks. This node may already have voted in the current epoch, so record that it has.
      echo "$table" | tr -d '\r' |
        sed "s/ \[[^]]*\]//g; s/ myself,/ /; /^$my_id /{s/,fail?\{0,1\}//; s/^\([0-9a-f]* [^ ]*\) /\1 myself,/;}"
      echo "vars currentEpoch ${epoch:-0} lastVoteEpoch ${epoch:-0}"
    } >"$IDENTITY.new"
    mv "$IDENTITY.new" "$IDENTITY"
    restore_shard_id
    log "restored this node's cluster identity from $peer"
    rejoin_if_replaced "$my_id"
    return 0
  done
  return 1
}

# restore_shard_id: adds the shard ID from a shard peer to nodes.conf, because CLUSTER NODES omits it. Redis 7.0 has none. Without the right ID, Valkey treats
# a promoted replica as another shard that took the slots, and does not replicate from it. Sets FORMER_ID.
restore_shard_id() {
  local peer shard
  had_slots_and_replica || return 0
  read_former_id
  for peer in $(shard_peers); do
    shard=$(call "$peer" CLUSTER MYSHARDID) || continue
    # The shard ID follows the address and the host name field, which may be empty.
    sed "/$FORMER_ID/{s/^\([^ ]* [^ ,]*\) /\1, /; s/^[^ ]* [^ ]*/&,shard-id=$shard/;}" "$IDENTITY" >"$IDENTITY.new" && mv "$IDENTITY.new" "$IDENTITY"
    return
  done
}

# shard_peers: prints the other nodes of this node's shard, according to its nodes.conf. Prints each node's planned address, or its old address if it still
# answers there.
shard_peers() {
  local table mine primary_id id address here
  table=$(cat "$DATA_DIR/nodes.conf" 2>/dev/null) || return 0
  mine=$(printf '%s\n' "$table" | grep ' myself,') || return 0
  # shellcheck disable=SC2086
  set -- $mine
  [ $# -ge 4 ] || return 0
  primary_id=$1
  [ "$4" = - ] || primary_id=$4
  printf '%s\n' "$table" | grep -v ' myself,' | grep -e "^$primary_id " -e "^[^ ]* [^ ]* [^ ]*slave[^ ]* $primary_id " | while read -r id address _; do
    address=$(echo "$address" | by_name) here=$(current_address "$address")
    [ "$here" = "$address" ] || [ "$(call "$address" CLUSTER MYID)" != "$id" ] || here=$address
    [ "$here" = "$ME" ] || echo "${here:-$address}"
  done
}

# rejoin_if_replaced ID: makes a former primary that no longer owns slots a replica of its successor. Redis does that only for a node that sees its own slots go.
# Its data is quarantined, because Redis would take its keys for slots that are being imported.
rejoin_if_replaced() {
  local successor
  grep -q "^$1 [^ ]* myself,master - [0-9]* [0-9]* [0-9]* [a-z]*\$" "$IDENTITY" || return 0
  if ! has_no_data_files; then
    log "another node has replaced this one as primary and has the shard's data"
    quarantine dump.rdb appendonly.aof appendonlydir
  fi
  successor=$(owner_that_lacks_a_replica)
  # A primary that has replicas and no slots is that of a new shard.
  [ -n "$successor" ] && ! grep -q " $1 " "$IDENTITY" || return 0
  sed "s/ myself,master - / myself,slave $successor /" "$IDENTITY" >"$IDENTITY.new" && mv "$IDENTITY.new" "$IDENTITY"
}

# owner_that_lacks_a_replica: prints the ID of the slot owner in nodes.conf that has fewer replicas than every other, if there is one.
owner_that_lacks_a_replica() {
  local id
  # shellcheck disable=SC2046
  set -- $(slots "$IDENTITY" | while read -r id _; do echo "$(grep -c " $id " "$IDENTITY") $id"; done | sort -n)
  if [ $# -ge 4 ] && [ "$1" -lt "$3" ]; then echo "$2"; fi
}
