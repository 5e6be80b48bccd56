# shellcheck shell=sh disable=SC2046,SC2086
# Chooses one primary when there are several (split brain), or when all nodes are replicas.
#
# The first of these rules that applies decides which primary stays: the one that the sentinels report; with
# `replication`, the one that `failover` promoted last; on Kubernetes, the one to which the primary Service leads; the
# one with keys, if the other is empty and their replication IDs differ; the one with the higher offset. With
# `replication`, the last two never demote a node that was promoted with REPLICAOF NO ONE and has taken writes since.

# settle_on_one_primary: makes all but one of PRIMARIES replicas. It keeps the one that most sentinels name, else the one
# that an operator promoted, else the one that the primary Service gave the clients, else the one with the most data.
# Sets the variables of observe_sentinels, and may set REFUSED.
settle_on_one_primary() {
  local winner node
  await_sentinels || return 0
  winner=$AGREED
  within "$winner" "$PRIMARIES" || winner=$(latest_promoted $PRIMARIES) || return 0
  if [ -z "$winner" ] && [ -n "${PRIMARY_SERVICE-}" ]; then
    winner=$(setting "$PRIMARY_SERVICE" replica-announce-ip):${PRIMARY_SERVICE##*:}
  fi
  if ! within "$winner" "$PRIMARIES"; then
    winner=$(best_of $PRIMARIES)
    [ -n "$winner" ] || return 0
    [ "$FAILOVER" != manual ] || require_no_successor "$winner" || return 0
  fi
  for node in $(without "$winner" "$PRIMARIES"); do demote_with_copy "$node" "$winner"; done
}

# require_no_successor PRIMARY: sets REFUSED and fails if a former replica of that node has taken writes as a primary.
# Only the operator knows whether a promotion that bypassed `failover` was meant.
require_no_successor() {
  local node reply
  for node in $(without "$1" "$PRIMARIES"); do
    reply=$(last_reply "$node")
    was_promoted_from "$reply" "$(last_reply "$1")" || continue
    has_written_since_promotion "$reply" || continue
    log "$node was promoted by hand, and both it and $1 have taken writes since. Send SHUTDOWN SAVE to the node whose" \
      "writes you give up, and run the update again [two-primaries]"
    REFUSED=yes
    return 1
  done
}

# has_written_since_promotion INFO: whether that promoted node's offset has grown since it was a replica.
has_written_since_promotion() { [ "$(offset "$1")" -ge "$(field "$1" second_repl_offset)" ]; }

# demote_with_copy LOSER WINNER: stops the loser's writes, keeps a copy if the winner may lack some, and demotes it. Sets
# REFUSED if there is no copy.
demote_with_copy() {
  local gate
  gate=$(setting "$1" min-replicas-to-write)
  [ -n "$gate" ] && may_demote "$1" "$2" || return 0
  if set_write_gate "$1" superseded && copy_own_writes "$1" "$2" && demote "$1" "$2"; then
    # The node may be promoted again before its loop has seen it as a replica.
    set_write_gate "$1" replica || :
  else
    set_write_gate "$1" confirmed "$gate" || :
  fi
}

# copy_own_writes LOSER WINNER: fails unless the loser's writes are in the winner or in a copy. May set REFUSED.
copy_own_writes() {
  local loser winner
  loser=$(info "$1") && winner=$(info "$2") || return 1
  may_have_own_writes "$loser" "$winner" || return 0
  log "saving a copy of the data of the second primary $1, in the directory damaged-* of its volume [copy-kept]"
  if request_copy "$1"; then return 0; fi
  [ "$(role_of "$1")" = master ] || return 1
  log "$1 stays a second primary, because it could not keep a copy of its data. Check its disk and its log [two-primaries]"
  REFUSED=yes
  return 1
}

# may_have_own_writes INFO OTHER_INFO: whether the first primary may have writes that the other lacks.
may_have_own_writes() {
  holds_data "$1" || return 1
  if was_promoted_from "$1" "$2"; then has_written_since_promotion "$1"; else [ "$(divergent_bytes "$1" "$2")" != 0 ]; fi
}

# await_sentinels: runs observe_sentinels. Fails while there are sentinels that may still resolve the problem themselves.
await_sentinels() { { [ -z "$SENTINELS" ] || waited "$SETTLE_SECONDS"; } && observe_sentinels && [ "$FAILING_OVER" = no ]; }

# promote_named_primary: promotes the node that the sentinels name when every node is a replica. The sentinels may know no replica to replace it with.
promote_named_primary() {
  local upstream
  await_sentinels || return 0
  within "$AGREED" "$NODES" || { replace_unreachable_primary && return; }
  upstream=$(primary_of "$(last_reply "$AGREED")")
  within "$upstream" "$NODES" || ! info "$upstream" >/dev/null || return 0
  log "promoting $AGREED: the sentinels report it as the primary, but it replicates from $upstream, which is unreachable or is a replica too"
  hand_over forced "$AGREED" || :
}
