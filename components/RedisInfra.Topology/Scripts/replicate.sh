# shellcheck shell=sh
# Who leads and who follows, told to running nodes and kept in their configuration.

# lead HOST:PORT
lead() {
  call "$1" REPLICAOF NO ONE >/dev/null && call "$1" CONFIG REWRITE >/dev/null
}

# follow HOST:PORT PRIMARY
follow() {
  call "$1" REPLICAOF "${2%:*}" "${2##*:}" >/dev/null && call "$1" CONFIG REWRITE >/dev/null
}

# pass_lead PRIMARY REPLICA: begins it. Redis holds writes until the replica has all.
pass_lead() { call "$1" FAILOVER TO "${2%:*}" "${2##*:}" TIMEOUT "$((HANDOVER_SECONDS * 1000))" >/dev/null; }

# knows_us HOST:PORT: whether a node takes the passwords of now, or none: others couldn't follow it.
knows_us() { case $AUTH/$(call "$1" ACL WHOAMI) in yes/operator | no/default) ;; *) return 1 ;; esac }

# furthest HOST:PORT...: the one that has come furthest in the replication stream; the first of equals.
furthest() {
  best='' most=-1
  for node in "$@"; do
    reply=$(info "$node") || continue
    reached=$(started_from "$node" "$reply") || reached=$(offset "$reply")
    if [ "$reached" -gt "$most" ]; then best=$node most=$reached; fi
  done
  echo "$best"
}

# started_from HOST:PORT INFO: the offset in STREAM at which a replica's log ended, where it has had nothing since (place.sh).
started_from() {
  [ -n "${STREAM-}" ] && never_linked "$2" &&
    call "$1" CONFIG GET proc-title-template | sed -n "2s/.* from $STREAM \([0-9]*\).*/\1/p" | grep .
}

# reset_sentinel HOST:PORT REPLICAS SENTINELS: it forgets all that it knew of others, and has found
# that many again when this returns (or 15 s have passed). It would ask the primary for replicas every
# 10 s only, and can't fail over until then: so it is made to ask each second meanwhile.
reset_sentinel() {
  call "$1" SENTINEL DEBUG info-period 1000 >/dev/null || :
  call "$1" SENTINEL RESET "$MASTER_NAME" >/dev/null || :
  for _ in 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20 21 22 23 24 25 26 27 28 29 30; do
    sleep 0.5
    reply=$(call "$1" SENTINEL MASTER "$MASTER_NAME") || continue
    [ "$(pair "$reply" num-slaves)" -lt "$2" ] || [ "$(pair "$reply" num-other-sentinels)" -lt "$3" ] || break
  done
  call "$1" SENTINEL DEBUG info-period 10000 >/dev/null || :
}

# renamed HOST:PORT: where a node of an earlier start is planned now; nothing when it is planned no more. The plan's order stays
# when addresses change.
renamed() {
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

# The newest first: who was away may know an address from several starts ago.
remember_peers() {
  {
    echo "$ORDER"
    grep -vxF -e "$ORDER" "$DATA_DIR/peers" 2>/dev/null | head -n 9 || :
  } >"$DATA_DIR/peers.new"
  mv "$DATA_DIR/peers.new" "$DATA_DIR/peers"
}
