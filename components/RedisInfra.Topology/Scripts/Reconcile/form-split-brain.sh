# shellcheck shell=sh disable=SC2046,SC2086
# Chooses one primary when there are several (split brain), or when all nodes are replicas.

# settle_on_one_primary: makes all but one of PRIMARIES replicas. It keeps the one that most sentinels name, else the one that the primary Service gave the
# clients, else the one with the most data. Sets the variables of observe_sentinels.
settle_on_one_primary() {
  local winner node
  await_sentinels || return 0
  winner=$AGREED
  within "$winner" "$PRIMARIES" || [ -z "${PRIMARY_SERVICE-}" ] || winner=$(setting "$PRIMARY_SERVICE" replica-announce-ip):${PRIMARY_SERVICE##*:}
  within "$winner" "$PRIMARIES" || winner=$(best_of $PRIMARIES)
  for node in ${winner:+$(without "$winner" "$PRIMARIES")}; do demote "$node" "$winner" || :; done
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
