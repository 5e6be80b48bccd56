# shellcheck shell=sh
# A cluster node's role is in its nodes.conf; only one that lacks data has to hold back.

# A primary that lost its data would wipe the replicas that still connect to its address, and one with an old snapshot take them back to it: one that
# has the data leads first.
let_a_replica_lead_first() {
  [ "$EMPTY/$REACHED" != no/ ] || return 0
  BEGAN=$(now) everybody=$PEERS
  find_former_self
  [ -n "$FORMER" ] || return 0
  find_replicas
  until nobody_has_more; do sleep 0.2; done
  PEERS=$everybody
}

# Sets $followers. Roles spread by gossip, so the nodes.conf of a young cluster can list this node's replica as a primary without slots.
# If such a node is down, it may hold the only copy of the data.
find_replicas() {
  bound=3 told=no
  ! grep -Eq '^[^ ]+ [^ ]+ master[^ ]* -( [^ ]+){4}$' "$IDENTITY" || bound=$(peer_timeout)
  until followers=$(followers) || [ -n "$followers$(kin)" ] || waited "$bound"; do
    [ "$told" = yes ] || say "waiting up to $bound s for a node that is down, because it may be this node's replica and have its data [awaiting-replica]"
    told=yes
    sleep 0.2
  done
}

# Prints how many seconds to wait for a peer that may have more data. An empty node would wipe that peer, so it waits longer.
peer_timeout() { if [ "$EMPTY" = yes ]; then echo 60; else echo 10; fi; }

# Prints the peers of unknown role that report this node as their primary. Fails if one of those peers does not answer.
followers() {
  answered=0 placed=$(placed | by_name | tr '\n' ' ')
  for peer in $PEERS; do
    ! within "$peer" "$placed" || continue
    # A peer that is loading or overloaded is alive, and will answer later.
    until table=$(call "$peer" CLUSTER NODES); do
      case $(info "$peer") in *loading:1*) ;; *) must_wait_for "$peer" || { answered=1 && break; } ;; esac
      sleep 0.2
    done
    case $table in *" myself,slave $FORMER "*) echo "$peer" ;; esac
  done
  return "$answered"
}

# placed: the addresses of replicas, and of primaries with slots.
placed() {
  while read -r _ address flags _ _ _ _ _ owned; do
    case $flags/$owned in *myself*) ;; *slave* | *master*/[0-9]*) echo "$address" ;; esac
  done <"$IDENTITY"
}

# nobody_has_more: of the same shard; who has is asked to lead.
nobody_has_more() {
  PEERS=$(printf '%s\n' "$(kin)" "$followers" | sort -u)
  observe_peers
  [ -z "$PRIMARIES" ] || return 0
  if [ -n "$LOADING" ]; then
    BEGAN=$(now)
  elif [ -n "$AHEAD" ]; then
    # shellcheck disable=SC2086
    heir=$(furthest $AHEAD)
    ! may_be_outdone "$heir" || return 1
    BEGAN=$(now)
    say "promoting $heir because it has data that this node lacks"
    # Where too few voted for it, minutes go by until it asks them again.
    if [ "$heir" != "${asked-}" ] && majority_votes "$heir"; then how=FORCE; else how=TAKEOVER; fi
    asked=$heir
    call "$heir" CLUSTER FAILOVER "$how" >/dev/null || :
    wait_until_leads "$heir"
  else
    [ -z "$MISSING" ] || may_ignore_missing "$(peer_timeout)"
    return
  fi
  return 1
}

# A primary that comes back while the others hold it for dead is about to be replaced all the same: what it took until then would be lost.
await_successor() {
  has_successor && hear || return 0
  learn_addresses
  held_for_dead || return 0
  say "the cluster has marked this node as failed; waiting for a replica to be promoted [awaiting-promotion]"
  BEGAN=$(now)
  while hear && held_for_dead && ! waited 5; do sleep 0.2; done
}

# has_successor: whether this node owned slots, and somebody followed it.
has_successor() {
  find_former_self
  [ -n "$FORMER" ] && grep -q "^[^ ]* [^ ]* [^ ]*slave[^ ]* $FORMER " "$IDENTITY"
}

# hear: HEARD, the nodes as the first peer that answers knows them, and TELLER, that peer.
hear() {
  for TELLER in $PEERS; do
    ! HEARD=$(call "$TELLER" CLUSTER NODES) || return 0
  done
  return 1
}

# Whether they say so, and enough primaries are there to elect another.
held_for_dead() {
  echo "$HEARD" | grep -q "^$FORMER [^ ]* master,fail - [0-9]* [0-9]* [0-9]* [a-z]* [0-9]" && majority_votes "$TELLER"
}

# trusted: whether the server sees a whole cluster, which takes it two seconds, and a peer that doesn't miss it.
trusted() {
  [ "$(field "$(call "$OWN:$PORT" CLUSTER INFO)" cluster_state)" = ok ] && hear && ! echo "$HEARD" | grep -q "^$FORMER [^ ]* [^ ]*fail[?, ]"
}

# A server takes writes two seconds after it started. One that was replaced knows by then, unless it looks for the others where they aren't any more.
learn_addresses() {
  places=$(echo "$HEARD" | sed -n 's/^\([0-9a-f]*\) \([^:, ][^, ]*\)[, ].*/s|^\1 [^, ]*|\1 \2|/p')
  sed "/ myself,/b$NL$places" "$IDENTITY" >"$IDENTITY.new" && mv "$IDENTITY.new" "$IDENTITY"
}

# FORMER: the id under which this node owned slots or was importing its first one, as its nodes.conf has it.
find_former_self() {
  FORMER=$(sed -n 's/^\([0-9a-f]*\) [^ ]* myself,master - [0-9]* [0-9]* [0-9]* [a-z]* [[0-9].*/\1/p' "$IDENTITY" 2>/dev/null) || :
}

# Whether enough primaries are there to elect another, as the node sees them.
majority_votes() {
  primaries=$(call "$1" CLUSTER NODES | sed -n 's/^[0-9a-f]* [^ ]* \([^ ]*master[^ ]*\) - [0-9]* [0-9]* [0-9]* [a-z]* [0-9].*/\1/p')
  # shellcheck disable=SC2086
  all=$(count $primaries)
  lost=$(echo "$primaries" | grep -c ',fail\|noaddr') || :
  [ $(((all - lost) * 2)) -gt "$all" ]
}

# An election takes a second or two; then it is worth asking again.
wait_until_leads() {
  for _ in 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15; do
    case $(info "$1") in *role:master*) return 0 ;; esac
    sleep 0.2
  done
}
