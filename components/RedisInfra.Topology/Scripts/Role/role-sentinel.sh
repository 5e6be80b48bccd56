# shellcheck shell=sh disable=SC2086
# Chooses the role of a starting data node in a deployment with sentinels.
#
# If no sentinel answers, a former primary resumes its role only after every peer has answered. While most sentinels do
# not answer, a starting node does not overwrite its data by synchronizing from a different primary, because that
# primary could be stale. A replica stays with its previous primary. A former primary that finds another primary waits
# until the sentinels answer.

# decide_with_sentinels: makes one attempt. Sets ROLE, or WAITS_FOR if it cannot decide yet. Also sets the variables of observe_sentinels and observe_nodes.
decide_with_sentinels() {
  observe_sentinels
  observe_nodes $PEERS
  if within "$NAMED" "$PRIMARIES"; then
    ROLE=$NAMED
  elif [ -n "$PRIMARIES" ]; then
    decide_against_primary
  elif [ "$NAMED" = "$ME" ]; then
    decide_as_named
  elif [ -n "$NAMED" ]; then
    ROLE=$NAMED
  else
    decide_unnamed
  fi
  most_sentinels_answer || keep_data_without_majority
}

# keep_data_without_majority: takes back a ROLE that would replace this node's data with that of a new primary. The
# silent sentinels may know that primary to be stale. Sets ROLE and WAITS_FOR.
keep_data_without_majority() {
  [ "$EMPTY" = no ] || return 0
  case $ROLE in '' | primary | "$LAST") return 0 ;; esac
  WAITS_FOR="a majority of the sentinels to confirm that $ROLE is the primary"
  ROLE=''
  if [ "$LAST" != primary ] && waited 2; then ROLE=$LAST; fi
}

# decide_against_primary: sets ROLE or WAITS_FOR when a peer is a primary that the sentinels do not name.
decide_against_primary() {
  if is_rightful_primary; then
    # That peer is a former primary. If this node stayed down, the sentinels would elect the peer with its older data.
    decide_as_named
  elif [ "$NAMED" = "$ME" ] && [ "$EMPTY" = no ]; then
    # The sentinels see that this node is down, and soon decide.
    WAITS_FOR="the sentinels to choose between this node and$PRIMARIES"
  elif within "$AGREED" "$PEERS" && [ "$NAMED" != "$ME" ]; then
    # That primary is about to be demoted, even if the sentinels' primary does not answer now.
    ROLE=$NAMED
  else
    ROLE=${PRIMARIES##* }
  fi
}

# is_rightful_primary: whether most sentinels name this node, it last ran as the primary, and no peer has more data.
is_rightful_primary() {
  is_elected "$ME" || return 1
  [ "$LAST" = primary ] || return 1
  [ "$EMPTY" = no ] && [ -z "$AHEAD" ]
}

# decide_as_named: sets ROLE or WAITS_FOR when the sentinels name this node.
decide_as_named() {
  if [ "$EMPTY" = yes ] || [ -n "$AHEAD" ]; then
    decide_named_but_lacking
  elif [ "$FAILING_OVER" != no ]; then
    # Starting as the primary now would cause a split brain.
    WAITS_FOR="the current failover to finish"
  elif [ -n "$DATA_END" ] && ! go_on_without_missing $((10 + ${DNS_SECONDS:-0})) && ! risks_older_successor; then
    return 0
  elif most_sentinels_answer; then
    ROLE=primary
  else
    decide_unnamed
  fi
}

# decide_named_but_lacking: sets ROLE or WAITS_FOR when this node is named but may lack data. It becomes the primary only if no peer has more, and otherwise
# hands over. An empty primary would wipe its replicas, and one with an old snapshot would roll them back.
decide_named_but_lacking() {
  local best why=dead
  if [ -z "$AHEAD" ]; then
    if await_consent; then ROLE=primary; fi
  elif [ "$AHEAD" = "$LOADING" ]; then
    WAITS_FOR="${LOADING# } to finish loading data"
  else
    WAITS_FOR="a failover to one of$AHEAD, since this node lacks data"
    [ -z "$MISSING" ] || WAITS_FOR="$WAITS_FOR, or an answer from $MISSING. $FAILOVER_ADVICE"
    best=$(choose_candidate $AHEAD)
    if hold_for_better_replica "$best" || ! give_up_on_missing 0; then return; fi
    # A peer that does not answer may have been elected.
    if waited "$NO_ELECTION_SECONDS" && [ -z "$MISSING" ]; then why=forced; fi
    give_way_to "$best" "$why"
  fi
}

# How long to try for an election. None succeeds while most sentinels are down.
NO_ELECTION_SECONDS=30

# decide_unnamed: sets ROLE or WAITS_FOR when no sentinel names a primary, or too few answer. The node keeps its last role once that is safe.
decide_unnamed() {
  if [ "$LAST" != primary ]; then
    WAITS_FOR="a sentinel to answer"
    # An empty replica has nothing to lose. A replica with data waits briefly for a sentinel.
    if [ "$EMPTY" = yes ] || waited 2; then ROLE=$LAST; fi
  elif [ -n "$AHEAD" ]; then
    WAITS_FOR="a sentinel to answer, since this node lacks data that$AHEAD has"
  elif await_consent; then
    ROLE=primary
  fi
}
