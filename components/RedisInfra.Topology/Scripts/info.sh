# shellcheck shell=sh
# Reading what INFO says; each function takes the reply as its first argument.

# follows INFO: the primary that a replica follows; nothing for a primary.
follows() {
  case $1 in *role:slave*) ;; *) return 0 ;; esac
  # shellcheck disable=SC2046
  set -- $(field "$1" master_host master_port)
  echo "${1-}:${2-}"
}

# followed_primary TABLE: the id of the primary that a cluster's node follows.
followed_primary() { echo "$1" | sed -n 's/.* myself,slave \([0-9a-f]*\) .*/\1/p'; }

# led_astray TABLE INFO: the primary's id and address, where a replica that has heard from others where its primary went goes on
# asking at the old address, where by now somebody else may be (redis/redis#14633).
led_astray() {
  primary=$(followed_primary "$1") asked=$(follows "$2")
  [ -n "$primary" ] && [ -n "$asked" ] || return 0
  address=$(echo "$1" | sed -n "s/^$primary \([^:@]\{1,\}:[0-9]*\)@.*/\1/p")
  case $address in '' | "$asked") ;; *) echo "$primary $address" ;; esac
}

# holds_data INFO: a node that still loads may hold anything.
holds_data() {
  case $1 in *"${NL}db"[0-9]*:keys=* | *loading:1*) return 0 ;; esac
  return 1
}

# all_empty NODES: whether none of them says that it holds data.
all_empty() {
  for each in $1; do ! holds_data "$(info "$each" || :)" || return 1; done
}

# offset INFO: how far the node has come in the replication stream.
offset() {
  case $1 in
    *role:slave*) field "$1" slave_repl_offset ;;
    *) field "$1" master_repl_offset ;;
  esac
}

# succeeds INFO OTHER: whether this primary was a replica of that one, and was promoted.
succeeds() { [ "$(field "$1" master_replid2)" = "$(field "$2" master_replid)" ]; }

# online_replicas INFO: the replicas that stream from this primary.
online_replicas() {
  printf '%s\n' "$1" | sed -n 's/^slave[0-9]*:ip=\([^,]*\),port=\([0-9]*\),state=online,.*/\1:\2/p'
}

# linked INFO: whether a replica streams from its primary.
linked() {
  case $1 in *master_link_status:up*) return 0 ;; esac
  return 1
}

# never_linked INFO: whether a replica hasn't heard of a primary since it started.
never_linked() { case $1 in *master_link_down_since_seconds:-1*) ;; *) return 1 ;; esac }

# ip_of HOST:PORT: CLUSTER MEET takes no host names. A node that has one says its own address: where there is no
# program to look names up, redis-cli still can.
ip_of() {
  case ${1%:*} in
    *[!0-9.]*) call "$1" CONFIG GET cluster-announce-ip | sed -n 2p ;;
    *) echo "${1%:*}" ;;
  esac
}

# by_name: of addresses as CLUSTER NODES has them, a HOST:PORT each; by name where they have one, for addresses may be old. From Redis 7.2 on a
# nodes.conf has the plain port in the address, which with TLS is 0, and the other after it.
by_name() { sed 's/:0\(@[^ ]*,tls-port=\([0-9]*\)\)/:\2\1/; s/^[^ ]*:\([0-9]*\)@[0-9]*,\([^ ,]\{1,\}\).*/\2:\1/; s/@.*//'; }

# named_by REPLY: the primary that a SENTINEL MASTER reply names.
named_by() {
  # shellcheck disable=SC2046
  set -- $(pair "$1" ip port)
  echo "${1-}:${2-}"
}

# addresses: of a SENTINEL REPLICAS or SENTINELS reply, a line of HOST:PORT each.
addresses() { tr -d '\r' | sed -n '/^ip$/{n;h;};/^port$/{n;H;x;s/\n/:/p;}'; }

role_of() { field "$(info "$1" || :)" role; }

# unreached LINES: whether CLUSTER NODES has a node as failing, or without an address. "fail" is part of the flag nofailover, too, and of names.
unreached() { case "$1 " in *,fail[?,\ ]* | *noaddr[,\ ]*) ;; *) return 1 ;; esac }

# lost LINE: whether a line of CLUSTER NODES is of a node never heard of, or not any more. That a link is "connected" only says that
# somebody tries.
lost() {
  # shellcheck disable=SC2086
  set -- $1
  case $3/$6/$8 in *myself*) return 1 ;; */0/* | *disconnected) return 0 ;; esac
  unreached "$3"
}
