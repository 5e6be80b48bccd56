# shellcheck shell=sh
# The scheduler of ./test. It has a fixed number of slots, and each build, linter or test with servers takes one.
# The free slots are lines in a named pipe, from which the test projects take them too: tests/Shared/Runner/Slots.cs.

# open_slots DIRECTORY COUNT SECONDS: DIRECTORY gets each job's log and result. A job fails if it runs beyond SECONDS from now.
open_slots() {
  results=$1 opened=$(date +%s)
  deadline=$((opened + $3))
  mkfifo "$results/slots"
  exec 3<>"$results/slots"
  free_slots "$2"
  trap stop_jobs EXIT
  trap 'exit 143' HUP INT TERM
}

# job NAME COMMAND...: waits for a free slot, and starts the command in the background.
job() { with_slots 1 run_job "$@"; }

# with_slots COUNT FUNCTION...: waits for that many slots, and holds them while the function runs in the background.
with_slots() {
  held=$1
  shift
  for _ in $(seq "$held"); do read -r _ <&3; done
  {
    trap 'free_slots "$held"' EXIT
    "$@"
  } &
}

free_slots() {
  for _ in $(seq "$1"); do echo >&3; done
}

# claim NAME: succeeds only for the first caller with that name.
claim() { mkdir "$results/$1.claimed" 2>/dev/null || [ ! -d "$results/$1.claimed" ]; }

# run_job NAME COMMAND...: runs the command in a slot that the caller holds, and records its result.
run_job() {
  [ ! -e "$results/stopped" ] || return 0
  name=$1 began=$(date +%s) status=0
  shift
  timeout --verbose --kill-after 20 "$((deadline > began ? deadline - began : 1))" "$@" >"$results/$name.log" 2>&1 </dev/null 3>&- &
  echo $! >"$results/$name.pid"
  wait $! || status=$?
  rm "$results/$name.pid"
  seconds=$(($(date +%s) - began))
  if [ "$status" -eq 0 ]; then
    result=passed
    echo "test: $name passed in $seconds s, at minute $(((began + seconds - opened) / 60))"
  else
    result=failed
    printf 'test: %s FAILED with exit code %s after %s s\n%s\n' "$name" "$status" "$seconds" "$(cat "$results/$name.log")"
  fi
  printf '%s\t%s\t%s\n' "$result" "$seconds" "$name" >"$results/$name.job"
}

# all_jobs_passed: waits for the running jobs.
all_jobs_passed() {
  wait
  ! grep -q '^failed' "$results"/*.job
}

# timeout passes the signal on to the job's whole process group.
stop_jobs() {
  touch "$results/stopped"
  for file in "$results"/*.pid; do
    [ ! -f "$file" ] || kill "$(cat "$file")" 2>/dev/null || :
  done
  wait
}
