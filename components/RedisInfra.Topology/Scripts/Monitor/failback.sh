# shellcheck shell=sh
# Part of the loop beside a data node. Without a primary Service, REDIS_URL names the planned primary, so that node takes its role back.
#
# With sentinels, a node that fails whenever it is the primary would cause one failover after another. So it first streams for FAILBACK_SAMPLES, and each
# attempt makes the pause before the next one four times longer. An update switches back at once.

FAILBACK_SAMPLES=10
FIRST_FAILBACK_PAUSE=30
# Also the time without an attempt after which the pauses start over.
LONGEST_FAILBACK_PAUSE=3600

# watch_failback: starts fail_back in the background when that is due. Updates STREAMED_SAMPLES, FAILBACK_SAMPLE, which is the count at which it is next
# due, and FAILBACK_PID.
watch_failback() {
  case $FAILOVER/$INFO_ROLE/$INFO_LINK/$FIRST in
    "manual/slave/up/$ME") : "${FAILBACK_SAMPLE:=1}" ;;
    "sentinel/slave/up/$ME") : "${FAILBACK_SAMPLE:=$FAILBACK_SAMPLES}" ;;
    *) STREAMED_SAMPLES=0 FAILBACK_SAMPLE='' && return ;;
  esac
  STREAMED_SAMPLES=$((${STREAMED_SAMPLES:-0} + 1))
  [ "$STREAMED_SAMPLES" -ge "$FAILBACK_SAMPLE" ] || return 0
  if has_primary_service; then FAILBACK_SAMPLE=$((STREAMED_SAMPLES + 30)) && return; fi
  FAILBACK_SAMPLE=$((STREAMED_SAMPLES + 2))
  if [ -n "${FAILBACK_PID-}" ] && kill -0 "$FAILBACK_PID" 2>/dev/null; then return 0; fi
  (IN_LOOP='' && load node && fail_back) </dev/null 7>&- &
  FAILBACK_PID=$!
}

# has_primary_service: whether a Service follows the primary. It reads the facts again, because the Service comes and goes without a restart.
# shellcheck disable=SC1091
has_primary_service() (unset PRIMARY_SERVICE && . "$CONF_DIR/node.env" && [ -n "${PRIMARY_SERVICE-}" ])

# fail_back: switches over to this node if it is durable, and is not stopping.
fail_back() {
  local reply primary
  reply=$(info "$ME") && is_durable_replica "$reply" || return 0
  primary=$(primary_of "$reply")
  within "$primary" "$PEERS" || return 0
  # The primary would pause its writes, and then connect to this pod's previous address.
  [ -z "${IN_POD-}" ] || require_dns_name >/dev/null 2>&1 || return 0
  if [ "$FAILOVER" = sentinel ]; then sentinels_reach "$ME" && count_failback || return 0; fi
  # A stop creates its file before it looks for this one, so at least one of the two sees the other.
  : >"$FAILING_BACK"
  if [ ! -e "$STOPPING" ]; then
    log "taking the primary role back from $primary [failback]"
    (PROMOTABLE=$ME && switch_over_from "$primary" "$ORDER") || :
  fi
  rm -f "$FAILING_BACK"
}

# count_failback: records an attempt, or fails during the pause after the last one.
count_failback() {
  local time last pause
  time=$(date +%s)
  read -r last pause 2>/dev/null <"$FAILBACK_RECORD" || pause=''
  case ${last-}/$pause in /* | */ | *[!0-9/]*) last=0 pause=0 ;; esac
  if [ "$time" -lt "$last" ] || [ "$time" -ge $((last + pause + LONGEST_FAILBACK_PAUSE)) ]; then
    pause=$FIRST_FAILBACK_PAUSE
  elif [ "$time" -ge $((last + pause)) ]; then
    pause=$((4 * pause < LONGEST_FAILBACK_PAUSE ? 4 * pause : LONGEST_FAILBACK_PAUSE))
  else
    return 1
  fi
  echo "$time $pause" >"$FAILBACK_RECORD"
}

# end_failbacks: keeps this node from taking the role back while it stops, and waits for an attempt that has begun. Otherwise the node could become
# the primary after its stop has seen a replica. Sets WAIT_START.
end_failbacks() {
  true 2>/dev/null >"$STOPPING" || :
  WAIT_START=$(now)
  while [ -e "$FAILING_BACK" ] && ! waited "$HANDOVER_SECONDS"; do sleep 0.1; done
}
