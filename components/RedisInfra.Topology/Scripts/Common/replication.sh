# shellcheck shell=sh
# Changes the roles of running nodes, compares their offsets, and tracks their addresses across restarts.

# make_primary HOST:PORT: promotes the node, and saves that in its configuration.
make_primary() {
  call "$1" REPLICAOF NO ONE >/dev/null && call "$1" CONFIG REWRITE >/dev/null
}

# make_replica HOST:PORT PRIMARY: makes a replica replicate from PRIMARY, and saves that in its configuration. For a primary, use demote.
make_replica() {
  call "$1" REPLICAOF "${2%:*}" "${2##*:}" >/dev/null && call "$1" CONFIG REWRITE >/dev/null
}

# demote HOST:PORT PRIMARY: like make_replica, for a node that is or just was the primary.
demote() { change_role "$1" "${2%:*} ${2##*:}"; }

# change_role HOST:PORT ARGUMENTS: sends REPLICAOF with these arguments, and saves the new role. It also closes the clients' connections, as Sentinel does,
# because many clients look the primary up again only then. The transaction keeps a timeout from separating the two. Its sixth reply is that of REPLICAOF.
change_role() {
  printf '%s\n' MULTI "REPLICAOF $2" 'CLIENT KILL TYPE normal' 'CLIENT KILL TYPE pubsub' 'CONFIG REWRITE' EXEC | call "$1" | sed -n 6p | grep -q '^OK'
}

# follow_shard_primary HOST:PORT: if that cluster replica replicates from another replica, moves it to the shard's primary. After a switchover, Redis 8.8 can
# leave the other replicas with the demoted primary, because replica migration is off.
follow_shard_primary() {
  local table primary
  table=$(call "$1" CLUSTER NODES) || return 0
  primary=$(echo "$table" | sed -n "s/^$(primary_id_of "$table") [^ ]* slave[^ ]* \([0-9a-f]*\) .*/\1/p")
  [ -z "$primary" ] || call "$1" CLUSTER REPLICATE "$primary" >/dev/null || :
}

# begin_switchover PRIMARY REPLICA: sends FAILOVER, and does not wait for it. Redis pauses writes until the replica has caught up.
begin_switchover() { call "$1" FAILOVER TO "${2%:*}" "${2##*:}" TIMEOUT "$((HANDOVER_SECONDS * 1000))" >/dev/null; }

# accepts_current_login HOST:PORT: whether the node accepts the current password, or needs none if auth is off. Other nodes could not replicate from it
# otherwise.
accepts_current_login() { case $AUTH/$(call "$1" ACL WHOAMI) in yes/operator | no/default) ;; *) return 1 ;; esac }

# highest_offset_node HOST:PORT...: prints the node with the highest replication offset, of those that answer. On a tie the first wins.
highest_offset_node() {
  local best most node reply reached
  best='' most=-1
  for node in "$@"; do
    reply=$(info "$node") || continue
    reached=$(aof_offset_of "$node" "$reply") || reached=$(offset "$reply")
    if [ "$reached" -gt "$most" ]; then best=$node most=$reached; fi
  done
  echo "$best"
}

# aof_offset_of HOST:PORT INFO: prints the offset in AOF_REPLID at which a restarted replica's AOF ended (aof-offset.sh). Fails if that is unknown, or the
# replica has connected since.
aof_offset_of() {
  [ -n "${AOF_REPLID-}" ] && never_linked "$2" &&
    setting "$1" proc-title-template | sed -n "s/.* from $AOF_REPLID \([0-9]*\).*/\1/p" | grep .
}

# reset_sentinel HOST:PORT REPLICAS SENTINELS: makes the sentinel forget all other nodes, and waits up to 15 s until it has found these numbers of them again.
# It cannot fail over until it knows the replicas, so meanwhile it polls the primary every second instead of every 10 s.
reset_sentinel() {
  local reply
  call "$1" SENTINEL DEBUG info-period 1000 >/dev/null || :
  call "$1" SENTINEL RESET "$MASTER_NAME" >/dev/null || :
  for _ in 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20 21 22 23 24 25 26 27 28 29 30; do
    sleep 0.5
    reply=$(call "$1" SENTINEL MASTER "$MASTER_NAME") || continue
    [ "$(pair "$reply" num-slaves)" -lt "$2" ] || [ "$(pair "$reply" num-other-sentinels)" -lt "$3" ] || break
  done
  call "$1" SENTINEL DEBUG info-period 10000 >/dev/null || :
}

# current_address HOST:PORT: takes a node's address from an earlier start, and prints its planned address. Prints nothing if the node is no longer planned.
# Nodes are matched by their position in the plan, which stays when addresses change.
current_address() {
  local address order former
  ! within "$1" "$ORDER" || { echo "$1" && return; }
  [ -f "$DATA_DIR/peers" ] || return 0
  address=$1
  while read -r order; do
    within "$address" "$order" || continue
    # shellcheck disable=SC2086
    set -- $ORDER
    for former in $order; do
      [ "$former" != "$address" ] || { echo "${1-}" && return; }
      [ $# -eq 0 ] || shift
    done
  done <"$DATA_DIR/peers"
}

# remember_peers: adds ORDER to data/peers, which keeps the last ten address lists, newest first. A node that was down may still use an address from several
# starts ago.
remember_peers() {
  {
    echo "$ORDER"
    grep -vxF -e "$ORDER" "$DATA_DIR/peers" 2>/dev/null | head -n 9 || :
  } >"$DATA_DIR/peers.new"
  mv "$DATA_DIR/peers.new" "$DATA_DIR/peers"
}
