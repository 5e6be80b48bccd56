# shellcheck shell=sh
# The loop beside a sentinel. It repeats an election that ended in a tie, and in a pod it ends connections that a stale name led to the wrong node.

ADDRESS_CHECK_SAMPLES=15

# watch_sentinel PID: samples the sentinel and runs the repairs below, until that process exits.
watch_sentinel() {
  local samples down ties name value
  sample_server "$1" INFO sentinel | {
    samples=0 down=0 ties=0
    while IFS=: read -r name value; do
      [ "$name" = master0 ] || continue
      samples=$((samples + 1))
      publish_sample 0 sentinel no || :
      if has_attribute "$value" status=odown; then down=$((down + 1)); else down=0; fi
      [ "$down" -ne 2 ] || measure_request_timeout
      if [ "$down" -ge 2 ] && (load node && must_break_tie); then ties=$((ties + 1)); else ties=0; fi
      # Long enough for a winner to have gone ahead, and for the shortened delay to have passed.
      if [ "$ties" -gt $((2 * REQUEST_TIMEOUT)) ]; then
        ties=0
        (read_operator && repeat_election) || :
      fi
      [ -z "${IN_POD-}" ] || [ $((samples % ADDRESS_CHECK_SAMPLES)) -ne 0 ] || check_addresses || :
    done
  }
}

# candidate_id HOST:PORT: prints that sentinel's ID if it is waiting for votes.
candidate_id() {
  local answer
  answer=$(printf '%s\n' 'SENTINEL MYID' "SENTINEL MASTER $MASTER_NAME" | call "$1") || return 0
  [ "$(pair "$answer" failover-state)" != wait_start ] || echo "${answer%%"$NL"*}"
}

# must_break_tie: whether a majority has voted, every vote went to a candidate that still waits, and this sentinel has the lowest ID of the candidates.
must_break_tie() {
  local own candidates sentinel vote voters=1
  own=$(candidate_id "$ME")
  [ -n "$own" ] || return 1
  candidates=$(for sentinel in $SENTINELS; do candidate_id "$sentinel"; done | tr '\n' ' ')
  [ -n "$candidates" ] || return 1
  for vote in $(call "$ME" SENTINEL SENTINELS "$MASTER_NAME" | sed -n '/^voted-leader$/{n;/^[0-9a-f]/p;}'); do
    within "$vote" "$own $candidates" || return 1
    voters=$((voters + 1))
  done
  # shellcheck disable=SC2086
  [ $((voters * 2)) -gt "$(count "$ME" $SENTINELS)" ] && [ "$(printf '%s\n' "$own" $candidates | sort | head -n 1)" = "$own" ]
}

# repeat_election: starts another election now. Sentinel waits for twice the failover-timeout between elections, so this lowers that timeout for a few of its
# timer's ticks.
repeat_election() {
  local planned
  planned=$(pair "$(call "$LOOPBACK:$PORT" SENTINEL MASTER "$MASTER_NAME")" failover-timeout)
  [ -n "$planned" ] || return 0
  log "the sentinels split their vote; starting another election [split-vote]"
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
