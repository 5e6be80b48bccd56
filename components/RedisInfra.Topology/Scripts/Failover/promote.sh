# shellcheck shell=sh disable=SC2086
# The manual failover of a deployment without sentinels.

# promote_this_node: makes this node the primary and points its reachable peers at it. Fails without a change if that could lose data. Safe to repeat.
promote_this_node() {
  local peer best
  [ "$FAILOVER" = manual ] || { log "only a node of the replication topology can be promoted by hand [not-replication]" && return 1; }
  check_serving || { log "the server does not accept commands. Its answer: ${ANSWER:-none} [no-answer]" && return 1; }
  observe_nodes "$ME" $PEERS
  for peer in $(without "$ME" "$PRIMARIES"); do log "$peer is running as the primary. Restart it to switch over, or stop it first [primary-running]" && return 1; done
  for peer in $MISSING; do
    diagnose "$peer"
    if is_overload "$CONDITION"; then log "$peer is running, but does not say what data it has. Its answer: ${ANSWER%%"$NL"*} [peer-overloaded]" && return 1; fi
    log "$peer does not answer. It becomes a replica when it restarts [no-answer]"
  done
  [ -z "$LOADING" ] || { log "${LOADING# } is loading its data, and may have more. Run this command again when it has finished [replica-behind]" && return 1; }
  best=$(choose_candidate $REACHABLE)
  [ "$best" = "$ME" ] || { log "$best has more data. Promote that node instead [replica-behind]" && return 1; }
  hand_over forced "$ME" || { log "the server did not confirm its promotion. Run this command again [promotion-failed]" && return 1; }
  log "this node is now the primary [promoted]"
}
