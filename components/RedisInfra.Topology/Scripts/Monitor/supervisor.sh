# shellcheck shell=sh disable=SC2013,SC2046,SC2086
# Keeps a server's loops running, and running the installed scripts.
#
# It restarts the loops within 5 s if one dies, after about 25 s if the main loop `monitor-server` hangs, and when the
# scripts have been updated.
#
# A restarted loop reads the server's settings to find restrictions that the previous one left, such as a block on
# writes, and lifts them when they are no longer needed.

SUPERVISOR_SECONDS=5
PASSWORD_END_ROUNDS=12

# start_supervisor PID: starts the supervisor of that server. It must not be a child of the server, which would log it as an unknown child. It must not hold
# the lock either, or it would pass for the server.
start_supervisor() (
  export IS_FIRST_LOOP HOLDS_WRITES DAMAGE REQUEST_TIMEOUT TIMEOUT_MEASURED_AT
  exec sh "$SCRIPTS/node.sh" supervise "$1" </dev/null >/dev/null 9>&- &
)

# protect [PID]: starts a supervisor for a running server that has none.
protect() {
  [ $# -gt 0 ] || { connect_as_started && set -- $(field "$(call "$ME" INFO server)" process_id); } || return 0
  [ $# -eq 0 ] || [ -n "$(processes_of supervise "$1")" ] || start_supervisor "$1"
}

# supervise PID: restarts the loops if one has died or is stuck, and ends passwords on time, until that server exits. Replaces itself when the
# scripts change. Sets SILENT_ROUNDS, the number of rounds since the monitor loop last reported a sample.
supervise() {
  local checksum round=0
  # The start of an earlier release exports this.
  unset EMPTY
  exec 5<"$SCRIPTS/node.sh"
  checksum=$(cksum <&5)
  # An earlier release made no copy.
  [ -e "$LOADED_TLS.key" ] || ! has_certificates || certificate_changed || copy_loaded_certificate
  [ ! -e "$FAILED_STARTS" ] || await_load "$1" || return 0
  trap 'SILENT_ROUNDS=0' URG
  # The loops come first, because a restarted primary refuses writes until they run.
  start_loops "$1"
  [ ! -e "$FAILED_STARTS" ] || finish_startup "$1"
  while :; do
    sleep "$SUPERVISOR_SECONDS" || :
    kill -0 "$1" 2>/dev/null || return 0
    if has_new_scripts "$checksum"; then
      log "restarting the loops with the updated scripts"
      exec sh "$SCRIPTS/node.sh" supervise "$1"
    fi
    [ $((round % PASSWORD_END_ROUNDS)) != 0 ] || end_passwords || :
    round=$((round + 1))
    if [ "$SILENT_ROUNDS" = 0 ] || gives_samples; then SILENT_ROUNDS=$((SILENT_ROUNDS + 1)); fi
    if ! loops_work; then
      log "a loop has died or is stuck; restarting the loops [loops-restarted]"
      start_loops "$1"
    fi
  done
}

# has_new_scripts CHECKSUM: whether node.sh has changed, is complete, and is from a release that has a supervisor.
# Every platform replaces that file whole, so this starts no process while it is still the one on descriptor 5.
has_new_scripts() {
  # shellcheck disable=SC3013
  ! [ "$SCRIPTS/node.sh" -ef /dev/fd/5 ] || return 1
  [ "$(cksum <"$SCRIPTS/node.sh")" != "$1" ] || return 1
  grep -q supervise "$SCRIPTS/node.sh" || return 1
  sh -n "$SCRIPTS/node.sh"
}

# gives_samples: whether the server answers, so that a working loop has samples to report.
gives_samples() (
  load node || exit 1
  connect_as_started || [ "$CONDITION" = full ]
)

# loops_work: whether all LOOPS run, and the monitor loop has reported in time.
loops_work() {
  local loop
  for loop in $LOOPS; do kill -0 "$loop" 2>/dev/null || return 1; done
  [ "$SILENT_ROUNDS" -le $((3 + REQUEST_TIMEOUT)) ]
}

# start_loops PID: ends that server's loops and their clients, also those of an earlier release, and starts new ones. Sets LOOPS to their process IDs.
start_loops() {
  local shell processes=''
  # List them all first, because a client whose shell was killed gets another parent.
  for shell in $([ -n "${IS_FIRST_LOOP-}" ] || processes_of 'monitor-server attend monitor-pod tend' "$1"); do
    processes="$processes $shell $(grep -ls "^PPid:.$shell\$" /proc/[0-9]*/status | cut -d / -f 3)"
  done
  kill -KILL $processes 2>/dev/null || :
  SUPERVISOR=$$ sh "$SCRIPTS/node.sh" monitor-server "$1" &
  LOOPS=$! SILENT_ROUNDS=0
  # These describe the server's start, so neither a later loop nor a later supervisor may inherit them.
  unset IS_FIRST_LOOP HOLDS_WRITES
  if [ -n "$IN_POD" ]; then sh "$SCRIPTS/node.sh" monitor-pod "$1" & LOOPS="$LOOPS $!"; fi
}

# processes_of VERBS PID: prints the IDs of the shells that run one of these verbs for that server.
processes_of() {
  local file words verb
  for file in $(grep -lsw "$2" /proc/[0-9]*/cmdline); do
    words=$(tr '\0' ' ' 2>/dev/null <"$file") || continue
    for verb in $1; do
      case $words in *" $SCRIPTS/node.sh $verb $2 ") file=${file%/*} && echo "${file##*/}" ;; esac
    done
  done
}
