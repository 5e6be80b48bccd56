# shellcheck shell=sh disable=SC2086
# The lead of a node that the plan doesn't have any more: it hands over to a planned one, as if it stopped.

# take_over_lead: fails when no such node leads, or nobody is there, or it didn't hand over.
take_over_lead() {
  leader=$(unplanned_leader)
  [ -n "$leader" ] && info "$leader" >/dev/null || return 1
  say "switching over from the primary $leader, which is being removed"
  sh "$SCRIPTS/node.sh" handover "$leader"
}

# The unplanned node that planned ones follow.
unplanned_leader() {
  for node in $NODES; do
    leader=$(follows "$(said "$node")")
    [ -z "$leader" ] || within "$leader" "$NODES" || { echo "$leader" && return; }
  done
}

# Where a dropped node leads yet, what is promoted beside it would lack what it takes: it is asked again to hand over.
lead_without_failover() {
  leader=$(unplanned_leader)
  if [ -n "$leader" ] && knows_us "$leader"; then
    return 0
  elif [ -n "$leader" ] && { is_there "$leader" || is_paused "$leader"; }; then
    replace_unheard_leader
  else
    lead "$(heir_among $NODES)" || :
  fi
}

# One that the plan drops may alone know the password, or the addresses, that the others had: nobody can ask it to hand over. Sentinels that
# know the others by former addresses promote none of them; where they can, they have by then.
UNHEARD_SECONDS=20

replace_unheard_leader() {
  leader=$(unplanned_leader)
  [ -n "$leader" ] && waited "$UNHEARD_SECONDS" && ! overloaded "$leader" || return 0
  if is_paused "$leader"; then
    [ -n "${PAUSE_REPORTED-}" ] || say "the primary $leader is being removed and does not answer, but may have writes that no replica has. Resume it, or kill it to give them up [no-answer]"
    PAUSE_REPORTED=yes
    return 0
  fi
  for node in $NODES; do ! linked "$(said "$node")" || return 0; done
  heir=$(heir_among $NODES)
  say "promoting $heir: the primary $leader is being removed, has no connected replica and cannot be asked to switch over"
  lead "$heir" || :
}
