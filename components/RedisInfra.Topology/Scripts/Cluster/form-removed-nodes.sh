# shellcheck shell=sh disable=SC2046,SC2086
# Reassigns the slots of cluster nodes that no longer exist or are being removed.

# replace_vanished_nodes: handles each slot owner whose address now belongs to another node ID, so that it cannot return. Promotes its replica with the
# highest offset. Without a replica the ID is forgotten, and assign_gaps reassigns its slots.
replace_vanished_nodes() {
  local id lines candidates candidate
  for id in $(unplanned_ids); do
    lines=$(lines_of "$id")
    case $lines in *noaddr*) ;; *) continue ;; esac
    # The node may still be serving if any peer has its address and does not mark it as failing.
    ! echo "$lines" | grep -qv 'noaddr\|,fail[?, ]' || continue
    [ -n "$(echo "$lines" | slots)" ] || continue
    candidates=$(replicas_of "$id")
    if [ -n "$candidates" ]; then
      candidate=$(best_of $candidates)
      log "promoting $candidate to replace node $id, which no longer exists"
      hand_over forced "$candidate" || :
    else
      forget "$id"
    fi
  done
}

# promote_replicas_of_dropped: for each primary that is being removed, promotes its planned replica with the highest offset, so that no slot has to move.
# Fails if there is none.
promote_replicas_of_dropped() {
  local candidate id lines candidates
  candidate=''
  for id in $(unplanned_ids); do
    lines=$(lines_of "$id")
    ! is_unreachable "$lines" || continue
    [ -n "$(echo "$lines" | slots)" ] || continue
    candidates=$(replicas_of "$id")
    [ -n "$candidates" ] || continue
    candidate=$(best_of $candidates)
    is_durable_replica "$(info "$candidate")" || continue
    log "promoting $candidate to replace node $id, which is being removed [switchover]"
    hand_over planned "$candidate" || :
  done
  [ -n "$candidate" ]
}

# replicas_of ID: prints the planned nodes that report that node as their primary.
replicas_of() {
  local node
  for node in $NODES; do [ "$(lookup "$node" "$PRIMARY_IDS")" != "$1" ] || printf '%s ' "$node"; done
}

# is_being_removed LINES: whether the node of these CLUSTER NODES lines still has an address, and no planned node has that address or host name.
is_being_removed() {
  local node
  for node in $NODES; do
    case $1 in *noaddr* | *" $node@"* | *":${node##*:}@"*",${node%:*}"[,\ ]*) return 1 ;; esac
  done
}

# unmet_dead: prints a line for each node that is being removed, is down and still owns slots. No other node has its keys, so it must run to give them up.
unmet_dead() {
  local id line owned
  for id in $(unplanned_ids); do
    line=$(lines_of "$id" | grep ',fail[?, ]' | sed 1q)
    owned=$(echo "$line" | slots)
    [ -n "$owned" ] || continue
    set -- $line
    echo "${2%%@*}, which is being removed, is down and still owns $(count_slots ${owned#* }) slots." \
      "Add it back to the stack so that it starts, then remove it when the deployment is healthy [dropped-owner-down]"
  done
}
