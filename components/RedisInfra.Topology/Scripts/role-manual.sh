# shellcheck shell=sh disable=SC2086
# The role of a data node in replication without automatic failover.

decide_without_failover() {
  observe_peers
  ! within "$LAST" "$FOLLOWERS" || LAST=primary # it was promoted, and ended before that was written down
  if [ -n "$PRIMARIES" ]; then
    ROLE=$(furthest $PRIMARIES)
  elif [ -n "$ABROAD" ]; then
    ROLE=$ABROAD # it isn't planned any more, and leads until forming has it hand over
  elif [ "$LAST" != primary ]; then
    if [ "$EMPTY" = yes ] && [ -n "$FOLLOWERS" ]; then
      decide_leader_that_lacks_data # it led, and lost its configuration along with its data
    else
      ROLE=$LAST
    fi
  elif [ "$EMPTY" = yes ] || [ -n "$AHEAD" ]; then
    decide_leader_that_lacks_data
  elif may_ignore_missing "$(leader_patience)"; then
    ROLE=primary
  else
    WAITS_FOR="$MISSING to answer"
  fi
}

# When two nodes remember that they led, the planned first one is the older leader: it gives the other
# the time to serve, then follows it.
leader_patience() {
  if [ "$FIRST" = "$ME" ]; then echo 10; else echo 5; fi
}

# A primary that is empty would wipe its replicas, and one with an old snapshot take them back to it: one that has the data takes over.
decide_leader_that_lacks_data() {
  if [ -n "$MISSING" ] && { [ "$EMPTY" = yes ] || ! may_ignore_missing "$(leader_patience)"; }; then
    WAITS_FOR="an answer from $MISSING, which may hold data that this node lacks"
  elif [ -n "$LOADING" ]; then
    WAITS_FOR="${LOADING# } to finish loading data"
  elif [ -n "$AHEAD" ]; then
    promote "$(furthest $AHEAD)"
  elif [ "$LAST" = primary ]; then
    ROLE=primary
  else
    ROLE=$LAST
  fi
}

# promote HOST:PORT: it leads and every other peer follows it, also after a restart.
promote() {
  say "promoting $1 because it has data that this node lacks"
  lead "$1" || return 0 # the next round sees how far it came
  for peer in $PEERS; do [ "$peer" = "$1" ] || follow "$peer" "$1" || :; done
  ROLE=$1
}
