# shellcheck shell=sh
# Working out a data node's role before it serves. The answer is ROLE: 'primary', or the address to follow.

# The role the node had last: what Redis and Sentinel rewrote in the data directory. Without one,
# the planned role.
last_role() {
  if [ ! -f "$DATA_DIR/redis.conf" ]; then
    if [ "$FIRST" = "$ME" ]; then echo primary; else echo "$FIRST"; fi
    return
  fi
  followed=$(sed -n 's/^replicaof \([^ ]*\) \([0-9]*\)$/\1:\2/p' "$DATA_DIR/redis.conf")
  [ -n "$followed" ] || { echo primary && return; }
  followed=$(renamed "$followed")
  if within "$followed" "$PEERS"; then
    echo "$followed"
  elif [ "$FIRST" = "$ME" ]; then
    echo primary
  else
    echo "$FIRST"
  fi
}

# What the other data nodes say just now.
observe_peers() {
  measure_patience
  REACHABLE='' PRIMARIES='' AHEAD='' LOADING='' FOLLOWERS='' ABROAD=''
  for peer in $PEERS; do
    reply=$(info "$peer") || continue
    REACHABLE="$REACHABLE $peer"
    leader=$(follows "$reply")
    [ -n "$leader" ] || PRIMARIES="$PRIMARIES $peer"
    [ "$leader" != "$ME" ] || FOLLOWERS="$FOLLOWERS $peer"
    [ -z "$leader" ] || within "$leader" "$ME $PEERS" || ! linked "$reply" || ABROAD=$leader
    ! has_more "$peer" "$reply" || AHEAD="$AHEAD $peer"
    case $reply in *loading:1*) LOADING="$LOADING $peer" ;; esac
  done
  # shellcheck disable=SC2086
  MISSING=$(for peer in $PEERS; do within "$peer" "$REACHABLE" || printf '%s ' "$peer"; done)
  MISSING=${MISSING% }
}

# has_more HOST:PORT INFO: whether that node has, or may have, what this one lacks: any data where there is none here, or what came after the files that a
# crash left.
has_more() {
  [ "$EMPTY/$REACHED" != no/ ] && holds_data "$2" || return 1
  case $EMPTY/$REACHED/$2 in yes/* | no/nothing/* | *loading:1*) return 0 ;; esac
  case $2 in
    *"_replid:${REACHED% *}"* | *"_replid2:${REACHED% *}"*) [ "$(offset "$2")" -gt "${REACHED#* }" ] ;;
    *) if never_linked "$2"; then from=$(started_from "$1" "$2") && [ "$from" -gt "${REACHED#* }" ]; else followed_to_the_end "$2"; fi ;;
  esac
}

# may_ignore_missing SECONDS: whether the peers that gave no INFO may be taken for dead, after that long a wait.
may_ignore_missing() {
  [ -n "$MISSING" ] || return 0
  waited "$1" || return 1
  for absentee in $MISSING; do
    ! must_wait_for "$absentee" || return 1
    case $CONDITION in serving | loading) return 1 ;; esac # it has just recovered
  done
}

# must_wait_for HOST:PORT: whether that peer is overloaded. Starting without it could wipe its data or roll it back. Logs the reason once per peer.
must_wait_for() {
  overloaded "$1" || return 1
  ! within "$1" "${AWAITED-}" || return 0
  AWAITED="${AWAITED-} $1"
  say "waiting for $1, which may have data that this node lacks. End its script, or close some of its connections." \
    "Its answer: ${ANSWER%%"$NL"*} [peer-overloaded]"
}

# may_be_outdone HOST:PORT: whether it is too early to choose that replica: it has started anew, and others that may have more are about to.
may_be_outdone() { { [ -n "$LOADING" ] || ! may_ignore_missing 10; } && never_linked "$(info "$1" || :)"; }

# dropped_leader: whom this node followed, where the plan has dropped that one and it leads yet: it has what came since, and forming has it hand over.
dropped_leader() {
  followed=$(sed -n 's/^replicaof \([^ ]*\) \([0-9]*\)$/\1:\2/p' "$DATA_DIR/redis.conf" 2>/dev/null) || :
  [ -n "$followed" ] && [ -z "$(renamed "$followed")" ] || return 0
  for _ in 1 2 3; do
    reply=$(info "$followed") || continue
    case $reply in *role:master*) ! knows_us "$followed" || echo "$followed" ;; esac
    return 0
  done
}

# Asks until the rules of the deployment's failover give an answer. WAITS_FOR says why they don't yet.
work_out_role() {
  ROLE=
  LAST=$(last_role)
  BEGAN=$(now)
  told=$BEGAN
  case $FAILOVER in manual | none) ROLE=$(dropped_leader) ;; esac
  while [ -z "$ROLE" ]; do
    case $FAILOVER in
      sentinel) decide_with_sentinels ;;
      manual) decide_without_failover ;;
      *) ROLE=primary ;;
    esac
    [ -z "$ROLE" ] || break
    if [ $(($(now) - told)) -ge 5 ]; then
      told=$(now)
      say "waiting for $WAITS_FOR [awaiting-role]"
    fi
    sleep 0.2
  done
}
