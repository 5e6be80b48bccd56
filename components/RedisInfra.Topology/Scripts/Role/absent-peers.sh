# shellcheck shell=sh disable=SC2086
# The wait of a starting node for peers that do not answer. If one may have writes that this node lacks, only that peer
# or a person ends the wait.
#
# The wait writes its reason to data/awaited, which the verb `damage` prints. The verb `accept-loss` gives the consent
# in data/consent. Both files hold for one start only.

# waits_for_latest_primary: whether a node that is away may return with its data, and the plan says to wait for it.
waits_for_latest_primary() { [ "$PERSISTENCE_MODE" != none ] && [ "${WAIT_FOR_LATEST-}" != no ]; }

# has_own_files: whether this starting node's files are all that its last server had stored.
has_own_files() {
  [ "$EMPTY" = no ] && ! aof_is_truncated || return 1
  # Without a record, an empty AOF may be from before the node got its data.
  [ "$DATA_END" != nothing ] || [ -n "$AOF_END" ]
}

# give_up_on_missing SECONDS: succeeds once that much time has passed since WAIT_START, and the peers in MISSING still seem dead. Otherwise it fails, and
# reports an overloaded peer through report_overloaded_peer.
give_up_on_missing() {
  local ANSWER CONDITION peer
  [ -n "$MISSING" ] || return 0
  # On a slow host, the peers take longer to start too.
  [ "$1" = 0 ] || waited $(($1 + $(slack_seconds))) || return 1
  for peer in $MISSING; do
    ! report_overloaded_peer "$peer" || return 1
    case $CONDITION in serving | loading) return 1 ;; esac # it has just recovered
  done
}

# report_overloaded_peer HOST:PORT: logs once per peer (AWAITED) that this node waits for it, or fails if it is not overloaded. Starting without an overloaded
# peer could wipe its data or roll it back. Sets ANSWER and CONDITION.
report_overloaded_peer() {
  diagnose "$1" && is_overload "$CONDITION" || return 1
  ! within "$1" "${AWAITED-}" || return 0
  AWAITED="${AWAITED-} $1"
  log "waiting for $1, which may have data that this node lacks. End its script, or close some of its connections." \
    "Its answer: ${ANSWER%%"$NL"*} [peer-overloaded]"
}

# go_on_without_missing SECONDS: succeeds if this node may be the primary although the MISSING peers do not answer. With
# its own files it gives them that long to start, and otherwise it needs consent. Sets WAITS_FOR, and may set ABSENT.
go_on_without_missing() {
  WAITS_FOR="an answer from $MISSING, which may have newer data than this node"
  if needs_missing; then await_consent; else give_up_on_missing "$1"; fi
}

# needs_missing: whether this node lacks its own files, and a planned peer that may have the data is MISSING.
needs_missing() { waits_for_latest_primary && ! has_own_files && [ -n "$(among "$ORDER" "$MISSING")" ]; }

# await_consent: fails, and sets ABSENT to the MISSING peers, until a person has given them up.
await_consent() {
  local from
  give_up_on_missing 0 || { WAITS_FOR="an answer from $MISSING" && return 1; }
  [ -n "$MISSING" ] || return 0
  if read -r from 2>/dev/null <"$CONSENT_RECORD" && [ "$(now)" -ge "$from" ]; then return 0; fi
  ABSENT=$MISSING
  return 1
}

# give_consent: lets a start that is waiting go on without its absent peers. If two former primaries wait for each
# other, the planned first one usually has the older data, so the other gets a head start.
give_consent() {
  local delay=0
  [ "$FAILOVER/$FIRST" != "manual/$ME" ] || delay=3
  [ -s "$CONSENT_RECORD" ] || echo $(($(now) + delay)) >"$CONSENT_RECORD"
}

# describe_wait: prints for which absent peers a start is waiting, if any. A start that was killed leaves an old record.
describe_wait() { [ -z "$(find "$WAIT_RECORD" -mmin -1 2>/dev/null)" ] || cat "$WAIT_RECORD"; }

# end_start_wait: deletes the records of the wait. Consent holds for one start only.
end_start_wait() { rm -f "$WAIT_RECORD" "$CONSENT_RECORD"; }

# pause_start: pauses between two attempts to choose a role. Every 5 s (WAIT_LOGGED_AT) it reports the ABSENT peers, or
# else WAITS_FOR. Resets ABSENT.
pause_start() {
  local TICKS
  ticks
  WAIT_LOGGED_AT=${WAIT_LOGGED_AT:-$TICKS}
  if [ $((TICKS - WAIT_LOGGED_AT)) -ge 500 ]; then
    WAIT_LOGGED_AT=$TICKS
    report_wait
  fi
  ABSENT=''
  sleep 0.2
}

# report_wait: logs the wait, and records one that needs consent for describe_wait.
report_wait() {
  if [ -z "${ABSENT-}" ]; then
    rm -f "$WAIT_RECORD"
    log "waiting for $WAITS_FOR [awaiting-role]"
    return
  fi
  echo "it waits for $ABSENT, which may have writes that it lacks [awaiting-peer]" 2>/dev/null >"$WAIT_RECORD" || :
  log "waiting for $ABSENT, which may have writes that this node lacks." \
    "If those writes are lost for good, run \`redisinfra repair --accept-loss\` [awaiting-peer]"
}
