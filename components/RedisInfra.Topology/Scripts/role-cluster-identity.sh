# shellcheck shell=sh
# Who a cluster's node is stands in its nodes.conf alone. Without it, or with one that can't be read or is of another cluster, it
# would be a stranger at its own address, or not start: the peers remember who it was.

IDENTITY=$DATA_DIR/nodes.conf

# come_back: sees to a nodes.conf that is whole and of this cluster, wherever a peer knows what was in it.
come_back() {
  if [ -f "$IDENTITY" ]; then
    flaw=$(flaw_of_identity)
    [ -n "$flaw" ] || return 0
    say "nodes.conf $flaw; renaming it to nodes.conf.damaged and asking the peers for this node's cluster identity"
    mv "$IDENTITY" "$IDENTITY.damaged"
  fi
  # Who has data was somebody, and somebody knows: worth half a minute. Who has none may be new, as all others may be, unless the
  # platform knows better (MET).
  BEGAN=$(now)
  if empty && [ "${MET-}" != yes ]; then bound=2; else bound=30; fi
  until recall || [ "$UNKNOWN" = yes ] || waited "$bound"; do sleep 0.2; done
}

flaw_of_identity() {
  if [ ! -s "$IDENTITY" ]; then
    echo "is empty"
  elif ! tail -n 1 "$IDENTITY" | grep -q '^vars currentEpoch [0-9]* lastVoteEpoch [0-9]*$' || ! grep -q '^[0-9a-f]* [^ ]* myself,' "$IDENTITY" ||
    grep -Eqv '^([0-9a-f]{40} [^ ]+ [a-z,?]+ (-|[0-9a-f]{40}) [0-9]+ [0-9]+ [0-9]+ [a-z]+( .*)?|vars .*|)$' "$IDENTITY"; then
    echo "is damaged"
  elif foreign; then
    echo "belongs to another cluster"
  fi
}

# Whether some peers belong to a cluster, and none of them knows this node, nor it any of them. Addresses may change; ids don't.
foreign() {
  my_id=$(sed -n 's/^\([0-9a-f]*\) [^ ]* myself,.*/\1/p' "$IDENTITY")
  strange=no
  for peer in $PEERS; do
    table=$(call "$peer" CLUSTER NODES) || continue
    case $table in *"$my_id"*) return 1 ;; *"$NL"*) ;; *) continue ;; esac
    ! grep -q "^$(echo "$table" | sed -n 's/ .* myself,.*//p') " "$IDENTITY" || return 1
    strange=yes
  done
  [ "$strange" = yes ]
}

# recall: writes what a peer knows as this node's own state; UNKNOWN says whether all have answered, and none knows it.
recall() {
  UNKNOWN=yes
  for peer in $PEERS; do
    table=$(call "$peer" CLUSTER NODES | grep -v 'handshake[, ]\|noaddr') || { UNKNOWN=no && continue; }
    my_id=$(echo "$table" | sed -n "s/^\([0-9a-f]*\) $ME@.*/\1/p; s/^\([0-9a-f]*\) [^ ]*:$PORT@[0-9]*,${HOST}[, ].*/\1/p" | sed 1q)
    [ -n "$my_id" ] || continue
    epoch=$(field "$(call "$peer" CLUSTER INFO)" cluster_current_epoch)
    {
      # Of slots that are being moved only their owner knows; a vote given in this epoch may be forgotten, so none is given again.
      echo "$table" | tr -d '\r' |
        sed "s/ \[[^]]*\]//g; s/ myself,/ /; /^$my_id /{s/,fail?\{0,1\}//; s/^\([0-9a-f]* [^ ]*\) /\1 myself,/;}"
      echo "vars currentEpoch ${epoch:-0} lastVoteEpoch ${epoch:-0}"
    } >"$IDENTITY.new"
    mv "$IDENTITY.new" "$IDENTITY"
    recall_shard
    say "restored this node's cluster identity from $peer"
    leave_to_successor
    return 0
  done
  return 1
}

# CLUSTER NODES doesn't tell the ids of shards, which Redis 7.0 lacks. To Valkey a successor in another shard has taken the slots away, and isn't followed.
recall_shard() {
  has_successor || return 0
  for follower in $(kin); do
    shard=$(call "$follower" CLUSTER MYSHARDID) || continue
    # After the address, and the name or the place of one.
    sed "/$FORMER/{s/^\([^ ]* [^ ,]*\) /\1, /; s/^[^ ]* [^ ]*/&,shard-id=$shard/;}" "$IDENTITY" >"$IDENTITY.new" && mv "$IDENTITY.new" "$IDENTITY"
    return
  done
}

# kin: the other nodes of the same shard, as the last state that this one wrote has them: where they are planned now, or where they still answer.
kin() {
  table=$(cat "$DATA_DIR/nodes.conf" 2>/dev/null) || return 0
  mine=$(printf '%s\n' "$table" | grep ' myself,') || return 0
  # shellcheck disable=SC2086
  set -- $mine
  [ $# -ge 4 ] || return 0
  leader=$1
  [ "$4" = - ] || leader=$4
  printf '%s\n' "$table" | grep -v ' myself,' | grep -e "^$leader " -e "^[^ ]* [^ ]* [^ ]*slave[^ ]* $leader " | while read -r id address _; do
    address=$(echo "$address" | by_name) here=$(renamed "$address")
    [ "$here" = "$address" ] || [ "$(call "$address" CLUSTER MYID)" != "$id" ] || here=$address
    [ "$here" = "$ME" ] || echo "${here:-$address}"
  done
}

# Who led and was replaced meanwhile owns nothing, nor may hold anything: its data would be taken for slots on their way to it.
leave_to_successor() {
  if ! empty && grep -q '^[0-9a-f]* [^ ]* myself,master - [0-9]* [0-9]* [0-9]* [a-z]*$' "$IDENTITY"; then
    say "another node has replaced this one as primary and has the shard's data"
    set_aside dump.rdb appendonly.aof appendonlydir
  fi
}
