# shellcheck shell=sh disable=SC2046,SC2086
# Compares a primary, its replicas and its sentinels with the plan, and repairs the differences.

# survey_replication: sets PRIMARIES to the planned nodes that are primaries, and SILENT to those that did not answer.
survey_replication() {
  local node
  SILENT=''
  for node in $NODES; do [ -s "$WORK/$node" ] || SILENT="$SILENT $node"; done
  set -- $(cd "$WORK" && grep -l '^role:master' $NODES /dev/null)
  PRIMARIES=$*
}

# unmet_replication: prints a line for each difference between the deployment and the plan.
unmet_replication() {
  local node primary_info streaming reply
  for node in $SILENT; do echo "$node doesn't answer [no-answer]"; done
  case $PRIMARIES in
    '') echo "there is no primary" && primary_info='' ;;
    *' '*) echo "there is more than one primary: $PRIMARIES" && primary_info='' ;;
    *) primary_info=$(last_reply "$PRIMARIES") ;;
  esac
  streaming=$(online_replicas "$primary_info")
  for node in $NODES; do
    reply=$(last_reply "$node")
    [ -n "$reply" ] || continue
    unmet_data "$node" "$reply"
    [ -z "$primary_info" ] || [ "$node" = "$PRIMARIES" ] || unmet_replica "$node" "$reply" "$streaming"
  done
  [ -z "$primary_info" ] || unmet_sentinels
  # Without a primary Service, REDIS_URL names the first node.
  [ -z "$primary_info" ] || [ -n "${PRIMARY_SERVICE-}" ] ||
    [ "$PRIMARIES" = "${NODES%% *}" ] || echo "$PRIMARIES is the primary, but clients write to ${NODES%% *} [wrong-primary]"
}

# unmet_replica NODE INFO STREAMING: prints a line unless the node streams from the primary. STREAMING lists the primary's online replicas.
unmet_replica() {
  local node="$1" reply="$2" streaming="$3" upstream
  upstream=$(primary_of "$reply")
  if [ "$upstream" != "$PRIMARIES" ]; then
    echo "$node replicates from $upstream instead of $PRIMARIES [wrong-upstream]"
  elif ! link_is_up "$reply" || ! within "$node" "$streaming"; then
    echo "$node has no link to its primary $upstream yet [link-down]"
  fi
}

# unmet_sentinels: prints a line for each difference between a sentinel's view and the plan.
unmet_sentinels() {
  local replicas others sentinel reply
  replicas=$(($(count $NODES) - 1)) others=$(($(count $SENTINELS) - 1))
  for sentinel in $SENTINELS; do
    reply=$(last_reply "$sentinel")
    [ -n "$reply" ] || { echo "sentinel $sentinel doesn't answer or doesn't monitor $MASTER_NAME [no-answer]" && continue; }
    set -- $(pair "$reply" ip port flags last-ping-reply num-slaves num-other-sentinels quorum)
    expect "$sentinel" "reports the primary at" "$1:$2" "$PRIMARIES" sentinel-disagrees
    lacks_only_subscription "$3" "$PRIMARIES" ||
      expect "$sentinel" "reports the primary's flags as" "$3" master sentinel-disagrees
    ! clock_was_set_back "$4" || echo "sentinel $sentinel stopped monitoring the primary because its clock was set back [clock-set-back]"
    expect_count "$sentinel" "has a replica count of" "$5" "$replicas" REPLICAS
    expect_count "$sentinel" "has a peer sentinel count of" "$6" "$others" SENTINELS
    expect "$sentinel" "has a quorum of" "$7" "$QUORUM"
  done
}

# clock_was_set_back MILLISECONDS: whether a sentinel's last-ping-reply lies a second or more in the future. Until the clock catches up, that sentinel sends
# no pings or hello messages, and detects no failure.
clock_was_set_back() { [ "${1:-0}" -le -1000 ]; }

# expect SENTINEL TEXT ACTUAL EXPECTED [CODE]: prints a line if the two values differ.
expect() {
  [ "$3" = "$4" ] || echo "sentinel $1 $2 $3, expected $4${5:+ [$5]}"
}

# expect_count SENTINEL TEXT ACTUAL EXPECTED REPLICAS|SENTINELS: like expect, but allows extra nodes that still run. A node that is being removed leaves only
# after `form`.
expect_count() {
  if [ "$3" -gt "$4" ] && [ -z "$(departed_nodes "$1" "$5")" ]; then return; fi
  expect "$1" "$2" "$3" "$4"
}

# departed_nodes SENTINEL REPLICAS|SENTINELS...: prints the nodes in these lists of the sentinel that are neither planned nor running.
departed_nodes() {
  local sentinel="$1" address
  shift
  printf "SENTINEL %s $MASTER_NAME\n" "$@" | call "$sentinel" | addresses | while read -r address; do
    within "$address" "$NODES $SENTINELS" || has_server "$address" || echo "$address"
  done
}

# repair_replication: runs the repair that fits the number of primaries in the last inspection.
repair_replication() {
  [ -n "$PRIMARIES" ] || ! switch_over_from_dropped || return 0
  [ "$(count $PRIMARIES)" -ne 1 ] || { repair_around_primary && return; }
  # A node that does not answer or is still loading may be the right primary.
  [ -z "$SILENT" ] || return 0
  case $UNMET in *'[loading]'*) return 0 ;; esac
  if [ -n "$PRIMARIES" ]; then
    settle_on_one_primary
  elif [ "$FAILOVER" = manual ]; then
    choose_primary_without_sentinels
  else
    promote_named_primary
  fi
}

# repair_around_primary: with exactly one primary, repairs the sentinels and reattaches the replicas. If the only difference is that the wrong node is the
# primary, it switches over.
repair_around_primary() {
  local node upstream
  case $UNMET in
    *"$NL"*) ;;
    *'[wrong-primary]'*) PROMOTABLE=${NODES%% *} sh "$SCRIPTS/node.sh" handover "$PRIMARIES"; return ;;
  esac
  [ -z "$SENTINELS" ] || sentinels_are_consistent || { repair_sentinel_disagreement && return 0; }
  for node in $(without "$PRIMARIES" "$NODES"); do
    upstream=$(primary_of "$(last_reply "$node")")
    if may_follow_lost_successor "$(last_reply "$node")"; then continue; fi
    [ -z "$upstream" ] || [ "$upstream" = "$PRIMARIES" ] || make_replica "$node" "$PRIMARIES" || :
  done
  repair_sentinels
}

# may_follow_lost_successor INFO: whether that replica may have the last copy of a promoted node's writes, because its
# own primary is silent, and the primary that answers lacks its history.
may_follow_lost_successor() {
  [ "$FAILOVER" = manual ] && holds_data "$1" || return 1
  within "$(primary_of "$1")" "$SILENT" || return 1
  ! has_history "$(last_reply "$PRIMARIES")" "$(field "$1" master_replid)"
}

# sentinels_are_consistent: whether UNMET reports no sentinel that disagrees or whose clock was set back.
sentinels_are_consistent() {
  case $UNMET in *'[sentinel-disagrees]'* | *'[clock-set-back]'*) return 1 ;; esac
}

# Sentinels learn of each other's failovers and demote the old primary within this time. A disagreement that lasts longer is permanent.
SETTLE_SECONDS=5

# repair_sentinel_disagreement: reconnects and corrects the sentinels, at most once per SETTLE_SECONDS. Sets CORRECTED_AT to the time of the attempt.
repair_sentinel_disagreement() {
  [ $(($(now) - ${CORRECTED_AT:-$WAIT_START})) -ge "$SETTLE_SECONDS" ] || return 0
  CORRECTED_AT=$(now)
  observe_sentinels
  reconnect_sentinels
  if may_overrule_sentinels; then correct_dissenting_sentinels "$PRIMARIES"; fi
}

# may_overrule_sentinels: whether the only primary is certainly the right one: a majority names it, or every node answers and the named one replicates from it.
may_overrule_sentinels() {
  [ "$FAILING_OVER" = no ] || return 1
  if [ "$AGREED" = "$PRIMARIES" ]; then return 0; fi
  case $UNMET in
    *'[no-answer]'*) return 1 ;;
    *'[wrong-upstream]'* | *'[link-down]'*) within "$AGREED" "$NODES" && [ "$(primary_of "$(last_reply "$AGREED")")" = "$PRIMARIES" ] ;;
  esac
}

# reconnect_sentinels: makes stuck sentinels monitor the primary again. After its clock was set back, a sentinel stops connecting. It then reports no failure,
# or reports a new primary as down. Any sentinel does the latter briefly after a restart, so that must be seen twice (REPORTING_DOWN). A disconnected sentinel
# is reset only once (ALREADY_RESET), because it loses its state.
reconnect_sentinels() {
  local doubted sentinel reply flags
  doubted=${REPORTING_DOWN-} REPORTING_DOWN=''
  for sentinel in $SENTINELS; do
    reply=$(last_reply "$sentinel")
    if clock_was_set_back "$(pair "$reply" last-ping-reply)"; then
      monitor_again "$sentinel" "$PRIMARIES" || :
      continue
    fi
    ! within "$sentinel" "${ALREADY_RESET-}" || continue
    flags=$(pair "$reply" flags)
    if ! has_flag "$flags" disconnected || has_flag "$flags" failover_in_progress; then continue; fi
    if lacks_only_subscription "$flags" "$PRIMARIES"; then continue; fi
    if has_flag "$flags" s_down; then
      [ "$(named_by "$reply")" = "$PRIMARIES" ] || continue
      REPORTING_DOWN="$REPORTING_DOWN $sentinel"
      within "$sentinel" "$doubted" || continue
    fi
    monitor_again "$sentinel" "$PRIMARIES" || continue
    ALREADY_RESET="${ALREADY_RESET-} $sentinel"
  done
}

# repair_sentinels: restores each sentinel's quorum, and resets those that still list a removed node, because a sentinel never forgets one by itself. One is
# reset at a time, so that the others can still fail over.
repair_sentinels() {
  local sentinel reply
  for sentinel in $SENTINELS; do
    reply=$(last_reply "$sentinel")
    [ -n "$reply" ] || continue
    [ "$(pair "$reply" quorum)" = "$QUORUM" ] || call "$sentinel" SENTINEL SET "$MASTER_NAME" quorum "$QUORUM" >/dev/null || :
    if [ -n "$(departed_nodes "$sentinel" REPLICAS SENTINELS)" ]; then
      reset_sentinel "$sentinel" "$(($(count $NODES) - 1))" "$(($(count $SENTINELS) - 1))"
    fi
  done
}
