# shellcheck shell=sh disable=SC2046,SC2086
# Chooses one primary when there are several (split brain), or when all nodes are replicas.

# settle_on_one_primary: makes all but one of PRIMARIES replicas, and logs the keys that they lose. Sentinels first get time to resolve it themselves.
settle_on_one_primary() {
  local winner node
  if [ -n "$SENTINELS" ]; then
    waited "$SETTLE_SECONDS" && ! failover_under_way || return 0
  fi
  winner=$(rightful_primary)
  for node in $(without "$winner" "$PRIMARIES"); do
    ! holds_data "$(last_reply "$node")" || report_lost_keys "$node" "$winner"
    demote "$node" "$winner" || :
  done
}

# failover_under_way: whether any sentinel reported a failover in progress in the last inspection.
failover_under_way() {
  local sentinel
  for sentinel in $SENTINELS; do
    case $(pair "$(last_reply "$sentinel")" flags) in *failover_in_progress*) return 0 ;; esac
  done
  return 1
}

# rightful_primary: prints the primary to keep: the one that most sentinels name, else the one that the primary Service gave the clients, else the one with the
# most data.
rightful_primary() {
  local winner
  winner=$(named_by_majority $PRIMARIES)
  [ -z "$winner" ] || { echo "$winner" && return; }
  [ -z "${PRIMARY_SERVICE-}" ] || winner=$(setting "$PRIMARY_SERVICE" replica-announce-ip):${PRIMARY_SERVICE##*:}
  if within "$winner" "$PRIMARIES"; then echo "$winner"; else best_candidate_among $PRIMARIES; fi
}

# best_candidate_among NODE...: prints the node with the highest offset, preferring nodes that have data. On a tie the first wins. Platforms restart that node
# last, and a node that restarts from an AOF has lost its offset.
best_candidate_among() {
  local with_data node
  with_data=''
  for node in "$@"; do ! holds_data "$(last_reply "$node")" || with_data="$with_data $node"; done
  highest_offset_node ${with_data:-"$@"}
}

# named_by_majority NODE...: prints the one of these nodes that a majority of the sentinels names as the primary, if any.
named_by_majority() {
  local node votes sentinel
  for node in "$@"; do
    votes=0
    for sentinel in $SENTINELS; do
      [ "$(named_by "$(last_reply "$sentinel")")" != "$node" ] || votes=$((votes + 1))
    done
    [ $((votes * 2)) -le "$(count $SENTINELS)" ] || { echo "$node" && return; }
  done
}

# promote_named_primary: promotes the node that the sentinels name when every node is a replica. The sentinels may know no replica to replace it with.
promote_named_primary() {
  local named upstream
  waited "$SETTLE_SECONDS" && ! failover_under_way || return 0
  named=$(named_by_majority $NODES)
  [ -n "$named" ] || { replace_unreachable_primary && return; }
  upstream=$(primary_of "$(last_reply "$named")")
  within "$upstream" "$NODES" || ! info "$upstream" >/dev/null || return 0
  log "promoting $named: the sentinels report it as the primary, but it replicates from $upstream, which is unreachable or is a replica too"
  make_primary "$named" || :
}
