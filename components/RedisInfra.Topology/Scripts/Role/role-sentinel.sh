# shellcheck shell=sh disable=SC2086
# Chooses the role of a starting data node in a deployment with sentinels.

# observe_sentinels: asks every sentinel, and sets:
#   NAMED, EPOCH      the primary of the newest epoch, and that epoch
#   AGREED            the primary that a majority names, if any
#   MAJORITY          the number of sentinels that make a majority
#   SENTINEL_ANSWERS  the number of sentinels that answered
#   WITNESSES         the number of sentinels that have just had a reply from their primary
#   CUT_OFF           the sentinels that have no connection to their primary, or are waiting for its reply
#   FAILING_OVER      "yes" if a sentinel has a failover in progress
#   PRIMARY_DOUBTED   "yes" if a sentinel reports its primary as down or disconnected
observe_sentinels() {
  local names sentinel reply epoch named health candidate agreeing
  NAMED='' AGREED='' EPOCH=-1 SENTINEL_ANSWERS=0 names='' FAILING_OVER=no PRIMARY_DOUBTED=no WITNESSES=0 CUT_OFF=''
  MAJORITY=$(($(count $SENTINELS) / 2 + 1))
  for sentinel in $SENTINELS; do
    # Only GET-MASTER-ADDR-BY-NAME reports the new primary from the moment of its promotion.
    reply=$(printf "SENTINEL %s $MASTER_NAME\n" GET-MASTER-ADDR-BY-NAME MASTER | call "$sentinel") || continue
    epoch=$(pair "$reply" config-epoch)
    [ -n "$epoch" ] || continue
    # Skip a sentinel that began monitoring between the two commands, and so gave no address.
    case $reply in "$NL"*) continue ;; esac
    set -- $reply
    named=$(current_address "$1:$2")
    named=${named:-$1:$2}
    SENTINEL_ANSWERS=$((SENTINEL_ANSWERS + 1))
    names="$names $named"
    health=$(pair "$reply" flags last-ping-sent last-ok-ping-reply)
    case $health in *failover_in_progress*) FAILING_OVER=yes ;; esac
    case $health in *down* | *disconnected*) PRIMARY_DOUBTED=yes ;; esac
    # A sentinel counts as connected while it tries to connect. Its ping has then been unanswered for 100 ms or more.
    case $health in *disconnected* | *"$NL"[0-9][0-9][0-9]*"$NL"*) CUT_OFF="$CUT_OFF $sentinel" ;; esac
    ! [ "${health##*"$NL"}" -le 2500 ] 2>/dev/null || WITNESSES=$((WITNESSES + 1))
    if [ "$epoch" -gt "$EPOCH" ]; then NAMED=$named EPOCH=$epoch; fi
  done
  for candidate in $names; do
    agreeing=0
    for named in $names; do [ "$named" != "$candidate" ] || agreeing=$((agreeing + 1)); done
    [ "$agreeing" -lt "$MAJORITY" ] || AGREED=$candidate
  done
}

# sentinels_confirm_self: whether a majority named this node in the last observe_sentinels, and no sentinel doubts it or is failing over.
sentinels_confirm_self() { [ "$AGREED/$FAILING_OVER/$PRIMARY_DOUBTED" = "$ME/no/no" ]; }

# decide_with_sentinels: makes one attempt. Sets ROLE, or WAITS_FOR if it cannot decide yet. Also sets the variables of observe_sentinels and observe_peers.
decide_with_sentinels() {
  observe_sentinels
  observe_peers
  if within "$NAMED" "$PRIMARIES"; then ROLE=$NAMED && return; fi
  if [ -n "$PRIMARIES" ]; then
    decide_against_primary
  elif [ "$NAMED" = "$ME" ]; then
    decide_as_named
  elif [ -n "$NAMED" ]; then
    ROLE=$NAMED
  else
    decide_unnamed
  fi
}

# decide_against_primary: sets ROLE or WAITS_FOR when a peer is a primary that the sentinels do not name.
decide_against_primary() {
  if [ "$NAMED" = "$ME" ] && [ "$EMPTY" = no ] && { [ "$AGREED" = "$ME" ] || ! waited 10; }; then
    # That peer was just promoted, or is a former primary that has resumed with older data than this node's. The sentinels see that this node is down, and
    # soon decide.
    WAITS_FOR="the sentinels to choose between this node and$PRIMARIES"
  elif within "$AGREED" "$REACHABLE"; then
    # A majority names another live node, so that primary is about to be demoted.
    ROLE=$NAMED
  else
    ROLE=${PRIMARIES##* }
  fi
}

# decide_as_named: sets ROLE or WAITS_FOR when the sentinels name this node and no peer is a primary.
decide_as_named() {
  if [ "$EMPTY" = yes ] || [ -n "$AHEAD" ]; then
    decide_named_but_lacking
  elif [ "$FAILING_OVER" = yes ]; then
    # Starting as the primary now would cause a split brain.
    WAITS_FOR="the current failover to finish"
  elif [ -n "$DATA_END" ] && ! give_up_on_missing $((10 + ${DNS_SECONDS:-0})); then
    WAITS_FOR="an answer from $MISSING, which may have newer data than this node's files"
  elif [ "$SENTINEL_ANSWERS" -ge "$MAJORITY" ]; then
    ROLE=primary
  else
    decide_unnamed
  fi
}

# decide_named_but_lacking: sets ROLE or WAITS_FOR when this node is named but may lack data. It becomes the primary only if no peer has more, and otherwise
# requests a failover. An empty primary would wipe its replicas, and one with an old snapshot would roll them back.
decide_named_but_lacking() {
  local best
  if [ -z "$MISSING$AHEAD" ]; then
    ROLE=primary
  elif [ -z "$AHEAD" ]; then
    WAITS_FOR="an answer from $MISSING, which may hold data that this node lacks"
  elif [ "$AHEAD" = "$LOADING" ]; then
    WAITS_FOR="${LOADING# } to finish loading data"
  else
    WAITS_FOR="a failover to one of$AHEAD, since this node lacks data"
    best=$(highest_offset_node $AHEAD)
    make_eligible "$best"
    if may_race_fast_failover; then
      [ -z "$best" ] || promote_by_announcement "$best" "$ME" || :
    else
      [ "$FAILING_OVER" = yes ] || ask_for_failover || promote_replica_directly || log "no sentinel can fail over yet"
    fi
  fi
}

# may_race_fast_failover: whether a replica may be taking over from this node's previous process right now, given the last observe_sentinels and observe_peers.
# SENTINEL FAILOVER would then promote a second one, because it replaces whichever primary the sentinel names by the time it arrives.
may_race_fast_failover() { [ "${FAST_FAILOVER-}" != no ] && [ -z "$MISSING$LOADING" ] && [ "$AGREED" = "$ME" ] && ! waited 5; }

# make_eligible HOST:PORT: makes that replica eligible for promotion, unless a better one may still appear. Restarted replicas all have priority 0, because
# the sentinels cannot tell which has the most data.
make_eligible() {
  [ "$(field "$(info "$1" || :)" slave_priority)" != 0 ] || hold_for_better_replica "$1" || call "$1" CONFIG SET replica-priority 100 >/dev/null || :
}

# How long to wait for the sentinels before promoting a replica directly. They never promote a replica that lost its link long before they marked the primary
# as down. That happens after a clock jump, which suspends them for 30 s (TILT mode).
NO_GOOD_REPLICA_SECONDS=30

# promote_replica_directly: after that wait, promotes the peer with the highest offset and sets ROLE to it. Fails if it is too early, or the promotion fails.
promote_replica_directly() {
  local holder
  waited "$NO_GOOD_REPLICA_SECONDS" && { [ -z "$MISSING" ] || [ "$EMPTY" = no ]; } && give_up_on_missing 0 || return 1
  holder=$(highest_offset_node $AHEAD)
  log "promoting $holder directly because it has data that this node lacks and the sentinels did not promote it"
  make_primary "$holder" && ROLE=$holder
}

# ask_for_failover: sends SENTINEL FAILOVER to each sentinel until one accepts it. Fails if none does.
ask_for_failover() {
  local sentinel
  for sentinel in $SENTINELS; do
    ! call "$sentinel" SENTINEL FAILOVER "$MASTER_NAME" >/dev/null || return 0
  done
  return 1
}

# decide_unnamed: sets ROLE or WAITS_FOR when no sentinel names a primary, or too few answer. The node keeps its last role once that is safe.
decide_unnamed() {
  if [ "$LAST" != primary ]; then
    WAITS_FOR="a sentinel to answer"
    # An empty replica has nothing to lose. A replica with data waits briefly for a sentinel.
    if [ "$EMPTY" = yes ] || waited 2; then ROLE=$LAST; fi
  elif [ -n "$MISSING" ]; then
    WAITS_FOR="$MISSING to answer"
  elif [ -n "$AHEAD" ]; then
    WAITS_FOR="a sentinel to answer, since this node lacks data that$AHEAD has"
  else
    ROLE=primary
  fi
}
