# shellcheck shell=sh disable=SC2086
# Part of the loop beside a sentinel. It repeats an election that promoted no replica, and in a pod it ends connections that a stale name led to the wrong node.
#
# Sentinel by itself would wait for twice its failover timeout. The loop also makes the sentinel ask for the nodes'
# roles every 3 s instead of every 10 s. Otherwise it could miss that a former primary has become a replica, and demote
# that node again after its next promotion.

ADDRESS_CHECK_SAMPLES=15

# on_sentinel_sample ENTRY: takes the primary's entry in the sentinel's INFO, and runs the repairs below. Counts SENTINEL_SAMPLES, DOWN_SAMPLES and TIED_SAMPLES.
on_sentinel_sample() {
  SENTINEL_SAMPLES=$((SENTINEL_SAMPLES + 1))
  publish_sample 0 sentinel no
  # Sentinel demotes a node that it has taken for a second primary for 8 s. At its default of 10 s, it can miss a demotion and undo the next promotion.
  tell_server SENTINEL DEBUG info-period 3000
  if has_attribute "$1" status=odown; then DOWN_SAMPLES=$((DOWN_SAMPLES + 1)); else DOWN_SAMPLES=0; fi
  if [ "$DOWN_SAMPLES" = 1 ]; then measure_request_timeout; REPEAT_AT=$((TICKS + 100 + 200 * REQUEST_TIMEOUT)); fi
  if [ "$DOWN_SAMPLES" -ge 2 ] && (load node && must_repeat_election); then TIED_SAMPLES=$((TIED_SAMPLES + 1)); else TIED_SAMPLES=0; fi
  # Long enough for a winner to have gone ahead, and for the shortened delay to have passed. Silent sentinels slow the samples down.
  if [ "$TIED_SAMPLES" -ge 2 ] && ticks && [ "$TICKS" -ge "$REPEAT_AT" ]; then
    DOWN_SAMPLES=0
    read_operator && repeat_election
  fi
  [ -z "${IN_POD-}" ] || [ $((SENTINEL_SAMPLES % ADDRESS_CHECK_SAMPLES)) -ne 0 ] || check_addresses
}

# must_repeat_election: whether the last election has ended without a promotion, and this is the first sentinel that
# answers. A replica that stood in it has given up by now.
must_repeat_election() (
  local vote candidate
  SENTINELS="$ME $SENTINELS"
  observe_sentinels "$(named_by "$(call "$ME" SENTINEL MASTER "$MASTER_NAME")")"
  [ "$AGREED" = "$NAMED" ] && [ "$HAS_LEADER" = no ] && [ "$VOTE_EPOCH" -gt "$EPOCH" ] || exit 1
  [ "$(printf '%s\n' $ANSWERING | sort | head -n 1)" = "$ME" ] || exit 1
  for vote in $VOTES; do
    candidate=${vote%/*}
    case $vote in *:*) continue ;; */"$VOTE_EPOCH") ;; *) continue ;; esac
    # A silent sentinel may be the leader.
    within "$candidate" "$(values "$SENTINEL_IDS")" || exit 1
    if has_majority "$vote" "$VOTES"; then
      # The winner has given up, as it does when no replica is eligible. That may have been in an earlier outage.
      [ "$FAILING_OVER" = no ] && sees_eligible_replica || exit 1
    fi
  done
)

# sees_eligible_replica: whether this sentinel is connected to a replica that it may promote.
sees_eligible_replica() { call "$ME" SENTINEL REPLICAS "$MASTER_NAME" | connected_replicas | grep -qv ' 0$'; }

# repeat_election: starts another election now. Sentinel waits for twice the failover-timeout between elections, so this lowers that timeout for a few of its
# timer's ticks.
repeat_election() {
  local planned
  planned=$(pair "$(call "$LOOPBACK:$PORT" SENTINEL MASTER "$MASTER_NAME")" failover-timeout)
  [ -n "$planned" ] || return 0
  log "the last election promoted no replica; starting another [split-vote]"
  call "$LOOPBACK:$PORT" SENTINEL SET "$MASTER_NAME" failover-timeout "$((REQUEST_TIMEOUT * 1000))" >/dev/null || :
  sleep 0.4
  for _ in 1 2 3 4 5 6 7 8 9 10; do
    ! call "$LOOPBACK:$PORT" SENTINEL SET "$MASTER_NAME" failover-timeout "$planned" >/dev/null || return 0
    sleep 0.1
  done
}

# check_addresses: runs end_misdirected_links after the servers that this sentinel is connected to have changed, and until DNS has caught up. Keeps its state
# in WATCHED and CHECKS_LEFT.
check_addresses() {
  local watched
  read_operator
  watched=$(printf "SENTINEL %s $MASTER_NAME\n" MASTER REPLICAS | call "$LOOPBACK:$PORT" | records ip port runid | sed 's/ /:/')
  [ "$watched" = "${WATCHED-}" ] || WATCHED=$watched CHECKS_LEFT=5
  [ "${CHECKS_LEFT:-0}" -gt 0 ] || return 0
  CHECKS_LEFT=$((CHECKS_LEFT - 1))
  end_misdirected_links "$watched"
}

# end_misdirected_links WATCHED: takes lines of "HOST:PORT RUN_ID". Closes this sentinel's connections to each server that it knows under another
# node's name. Sentinel resolves a name again only when it has lost the connection.
end_misdirected_links() {
  local node run_id prefix id
  for node in $(echo "$1" | cut -d ' ' -f 1); do
    run_id=$(run_id_of "$node")
    echo "$1" | grep " ${run_id:-none}\$" | grep -qv "^$node " || continue
    confirms_name "$node" || continue
    log "the stale name of another node led this sentinel to $node; reconnecting [sentinel-misdirected]"
    prefix=$(call "$LOOPBACK:$PORT" SENTINEL MYID | cut -c 1-8)
    for id in $(call "$node" CLIENT LIST | grep "name=sentinel-$prefix-" | attributes id); do
      call "$node" CLIENT KILL ID "$id" >/dev/null || :
    done
  done
}
