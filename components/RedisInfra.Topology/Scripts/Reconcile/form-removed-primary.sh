# shellcheck shell=sh disable=SC2086
# Moves the primary role from a node that is being removed to a planned node.

# switch_over_from_dropped: makes that primary switch over. Fails if there is no such primary, it does not answer, or the switchover fails.
switch_over_from_dropped() {
  local removed
  removed=$(unplanned_primary)
  [ -n "$removed" ] && info "$removed" >/dev/null || return 1
  log "switching over from the primary $removed, which is being removed"
  sh "$SCRIPTS/node.sh" handover "$removed"
}

# unplanned_primary: prints the unplanned node that a planned node replicates from, if any.
unplanned_primary() {
  local node removed
  for node in $NODES; do
    removed=$(primary_of "$(last_reply "$node")")
    [ -z "$removed" ] || within "$removed" "$NODES" || { echo "$removed" && return; }
  done
}

# choose_primary_without_sentinels: promotes the best planned node when none is a primary. It does nothing while a removed primary can still be asked to
# switch over, because a second primary would miss that primary's writes.
choose_primary_without_sentinels() {
  local removed
  removed=$(unplanned_primary)
  if [ -n "$removed" ] && accepts_current_login "$removed"; then
    return 0
  elif [ -n "$removed" ] && { has_server "$removed" || is_paused "$removed"; }; then
    replace_unreachable_primary
  else
    hand_over forced "$(best_of $NODES)" || :
  fi
}

# How long to wait before replacing a removed primary that cannot be asked to switch over, because it still has the old password or addresses. Sentinels that
# know the replicas by old addresses never promote one. Other sentinels have done so within this time.
UNREACHABLE_SECONDS=20

# replace_unreachable_primary: after UNREACHABLE_SECONDS, promotes the best planned node. Does nothing while the removed primary is overloaded, is paused or has
# a connected replica. Sets PAUSE_REPORTED.
replace_unreachable_primary() {
  local removed node candidate
  removed=$(unplanned_primary)
  [ -n "$removed" ] && waited "$UNREACHABLE_SECONDS" && ! is_overloaded "$removed" || return 0
  if is_paused "$removed"; then
    [ -n "${PAUSE_REPORTED-}" ] || log "the primary $removed is being removed and does not answer, but may have writes that no replica has. Resume it, or kill it to give them up [no-answer]"
    PAUSE_REPORTED=yes
    return 0
  fi
  for node in $NODES; do ! link_is_up "$(last_reply "$node")" || return 0; done
  candidate=$(best_of $NODES)
  log "promoting $candidate: the primary $removed is being removed, has no connected replica and cannot be asked to switch over"
  hand_over forced "$candidate" || :
}
