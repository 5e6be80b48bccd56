# shellcheck shell=sh disable=SC2086
# Chooses the role of a starting data node in replication without automatic failover.
#
# A former primary that finds newer data on a replica waits for the unreachable peers without a limit, because one of
# them may have been promoted. If they are lost for good, do a manual failover. The waiting node then starts as a
# replica.
#
# Two former primaries can wait for each other after two failovers in a row. A waiting node runs no server, so neither
# sees the other. Choose one with `repair --node NODE --accept-loss`.
#
# A first node that gave way to get the writes that its AOF lacked takes its role back as soon as it has synchronized.

# decide_without_failover: makes one attempt. Sets ROLE, or WAITS_FOR if it cannot decide yet. May correct LAST, and sets the variables of observe_nodes.
decide_without_failover() {
  local later
  observe_nodes $PEERS
  # If its recorded primary now replicates from it, this node was promoted and exited before that was saved.
  ! within "$LAST" "$FOLLOWERS" || LAST=primary
  if [ -n "$PRIMARIES" ]; then
    decide_among_primaries
  elif [ -n "$UNPLANNED_PRIMARY" ]; then
    # That primary is being removed, and keeps its role until `form` makes it switch over.
    ROLE=$UNPLANNED_PRIMARY
  elif [ "$LAST" != primary ]; then
    if [ "$EMPTY" = yes ] && [ -n "$FOLLOWERS" ]; then
      # This node was the primary, and lost its configuration along with its data.
      decide_primary_that_lacks_data
    else
      ROLE=$LAST
    fi
  elif [ "$EMPTY" = yes ] || [ -n "$AHEAD" ]; then
    decide_primary_that_lacks_data
  elif later=$(silent_later_primary); then
    WAITS_FOR="$later, which became the primary after this node, and may have newer writes. $FAILOVER_ADVICE"
  elif rule_out_successor; then
    ROLE=primary
  fi
}

# rule_out_successor: fails while one of the MISSING peers may have been promoted. Without voters, only a replica or a
# person can tell. Sets WAITS_FOR, and may set ABSENT.
rule_out_successor() {
  WAITS_FOR="$MISSING to answer"
  if ! waits_for_latest_primary; then
    give_up_on_missing "$(primary_wait_seconds)"
  elif has_witness || replaced_the_missing || ran_alone; then
    give_up_on_missing 0
  else
    await_consent
  fi
}

# has_witness: whether a replica has run since this node was its primary, and still follows it. A failover would have
# attached that replica to the new primary.
has_witness() {
  local peer reply
  for peer in $FOLLOWERS; do
    if reply=$(info "$peer") && ! never_linked "$reply"; then return 0; fi
  done
  return 1
}

# replaced_the_missing: whether an operator promoted this node, and one peer is MISSING. That is usually the replaced
# primary, which waits for this node.
replaced_the_missing() { [ -n "$(saved_promotion)" ] && [ "$(count $MISSING)" = 1 ]; }

# silent_later_primary: prints the MISSING peer whose data a replica has, or fails. Such a replica may only have missed
# this node's own promotion, which the promotion's note would show.
silent_later_primary() {
  local peer reply upstream
  [ -n "$MISSING" ] || return 1
  for peer in $REACHABLE; do
    reply=$(info "$peer") || continue
    upstream=$(primary_of "$reply")
    holds_data "$reply" || continue
    within "$upstream" "$MISSING" || continue
    waits_for_latest_primary && [ -z "$(saved_promotion)" ] || return 1
    echo "$upstream" && return
  done
  return 1
}

# decide_among_primaries: sets ROLE or WAITS_FOR when other nodes are primaries.
decide_among_primaries() {
  WAITS_FOR="an answer from$PRIMARIES"
  ROLE=$(latest_promoted $PRIMARIES) || return 0
  # One that is still loading is not chosen by its data.
  ROLE=${ROLE:-$(choose_candidate $PRIMARIES)}
  ROLE=${ROLE:-${PRIMARIES##* }}
  if outranks "$ROLE"; then
    log "staying a primary beside $ROLE, because an operator promoted this node. Run the update [two-primaries]"
    ROLE=primary
  fi
}

# outranks PRIMARY: whether an operator promoted this starting node, and that primary is not known to be a later one.
outranks() {
  local own other end
  own=$(saved_promotion)
  [ -n "$own" ] && [ "$LAST/$EMPTY" = primary/no ] || return 1
  other=$(note_of "$1" promoted) || return 0
  end=$(end_of_files)
  [ "$own" -gt "$other" ] && ! has_field "$(info "$1")" "master_replid2:${end% *}"
}

# primary_wait_seconds: prints how long a former primary that prefers availability waits for silent peers. If two nodes were last primaries, the planned first node has the
# older data. It waits longer, so that the other starts first and stays the primary.
primary_wait_seconds() {
  if [ "$FIRST" = "$ME" ]; then echo 10; else echo 5; fi
}

# decide_primary_that_lacks_data: sets ROLE or WAITS_FOR, and promotes a peer that has more data. An empty primary would wipe its replicas, and one with an
# old snapshot would roll them back.
decide_primary_that_lacks_data() {
  # A peer that does not answer may have been promoted, or have the most data. Only the operator can rule that out.
  if [ -n "$MISSING" ] && [ -n "$AHEAD" ]; then
    WAITS_FOR="an answer from $MISSING, which may hold data that this node lacks. $FAILOVER_ADVICE"
    give_up_on_missing 0 || :
  elif ! await_consent; then
    return 0
  elif [ -n "$LOADING" ]; then
    WAITS_FOR="${LOADING# } to finish loading data"
  elif [ -n "$AHEAD" ]; then
    WAITS_FOR="the promotion of one of$AHEAD"
    give_way_to "$(choose_candidate $AHEAD)" dead
  elif [ "$LAST" = primary ]; then
    ROLE=primary
  else
    ROLE=$LAST
  fi
}
