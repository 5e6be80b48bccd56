# shellcheck shell=sh
# The wait for work whose length depends on the data. It ends when the work stops advancing, and logs the progress meanwhile.
# A METER is a command with its arguments, as one string. It prints a line "SUBJECT UNIT VALUE [TOTAL]" for each counter of running work. See progress.sh.

METER_SECONDS=5
# Each attempt starts clients, which take CPU time from the work. So a wait that needs more attempts than this slows down.
QUICK_ATTEMPTS=30

# wait_until SECONDS METER COMMAND...: repeats the command until it succeeds. Fails after that many seconds without progress.
wait_until() {
  local meter="$2" attempts=0 DEADLINE STALL_SECONDS COUNTERS METERED_AT
  begin_wait "$1"
  shift 2
  until "$@"; do
    keep_waiting "$meter" || return 1
    attempts=$((attempts + 1))
    if [ "$attempts" -le "$QUICK_ATTEMPTS" ]; then sleep 0.1; else sleep 0.5; fi
  done
}

# begin_wait SECONDS: starts a wait in a loop that calls keep_waiting itself. Sets DEADLINE, STALL_SECONDS, COUNTERS and METERED_AT.
begin_wait() {
  STALL_SECONDS=$1 COUNTERS='' METERED_AT=$(now)
  DEADLINE=$((METERED_AT + STALL_SECONDS))
}

# keep_waiting METER: reads the meter every few seconds, and fails once DEADLINE has passed. Updates the variables of begin_wait.
keep_waiting() {
  local time REQUEST_TIMEOUT="${REQUEST_TIMEOUT-}"
  time=$(now)
  if [ "$time" -ge "$DEADLINE" ]; then
    # A server that loads its data answers late, so the reading that decides gets the longest timeout.
    REQUEST_TIMEOUT=$MAX_REQUEST_TIMEOUT
    read_meter "$1"
  elif [ $((time - METERED_AT)) -ge "$METER_SECONDS" ]; then
    read_meter "$1"
  fi
  [ "$time" -lt "$DEADLINE" ]
}

# read_meter METER: logs the counters that have advanced, and extends DEADLINE for them. Sets METERED_AT, and updates COUNTERS.
read_meter() {
  local reading line total
  reading=$($1) || :
  METERED_AT=$(now)
  # Some shells put a here-document in a file, and the disk may be full.
  reading=$reading$NL
  while [ -n "$reading" ]; do
    line=${reading%%"$NL"*} reading=${reading#*"$NL"}
    # shellcheck disable=SC2086
    set -- $line
    record_counter "${1-}/${2-}" "${3-}" || continue
    DEADLINE=$((METERED_AT + STALL_SECONDS))
    case ${4-} in [1-9]*) total=" of $4" ;; *) total='' ;; esac
    log "$1: $3$total ${2%%-*} ${2#*-} [progress]"
  done
}

# record_counter NAME VALUE: stores the value in COUNTERS, as NAME=VALUE/PASS. Fails unless it counts as progress, which a counter that keeps starting
# over does not.
record_counter() {
  local entry last=0 pass=1
  case $2 in '' | 0 | *[!0-9]*) return 1 ;; esac
  case $COUNTERS in
    *" $1="*)
      entry=${COUNTERS#*" $1="}
      entry=${entry%% *}
      last=${entry%/*} pass=${entry#*/}
      COUNTERS=${COUNTERS%%" $1="*}${COUNTERS#*" $1=$entry"}
      ;;
  esac
  [ "$2" -ge "$last" ] || pass=$((pass + 1))
  COUNTERS="$COUNTERS $1=$2/$pass"
  [ "$2" != "$last" ] && [ "$pass" -le "$MAX_PROGRESS_PASSES" ]
}
