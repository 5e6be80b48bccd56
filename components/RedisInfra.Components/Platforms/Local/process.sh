#!/bin/sh
# A process of this machine that has a directory of its own, $NODE_HOME; for local.sh and prometheus.sh, which read lib.sh and this.

run=$NODE_HOME/run

say() { printf '%s: %s\n' "${NODE_HOME##*/}" "$*" >&2; }

pid() { read_pid && echo "$pid"; }

read_pid() {
  pid=''
  read -r pid 2>/dev/null <"$run/pid" || :
  pid=${pid:-0}
}

# The process holds a lock on run/lock for as long as it lives, so neither a stale nor a reused pid deceives.
running() {
  read_pid
  [ -f "$run/lock" ] && [ "$pid" -gt 0 ] && kill -0 "$pid" 2>/dev/null && ! flock -n 9 9<"$run/lock"
}

gone() { ! running; }

# What an engine asks before each update; it tells what this says.
probe() {
  trim_log
  running || { say "the process is not running" && return 1; }
}

# eventually SECONDS COMMAND...: by the clock, for a look may take long itself.
eventually() {
  ends=$(($(now) + $1))
  shift
  until "$@"; do
    [ "$(now)" -le "$ends" ] || return 1
    sleep 0.05
  done
}

# A server that can't reach another says so again and again: the end of it is enough. What hasn't grown since is as long as it was.
trim_log() {
  # shellcheck disable=SC3013
  if [ -f "$run/measured" ] && ! [ "$run/log" -nt "$run/measured" ]; then return 0; fi
  [ -f "$run/log" ] || return 0
  true 2>/dev/null >"$run/measured" || : # a disk may be full
  [ "$(wc -c <"$run/log")" -gt "${LOG_BYTES:-10000000}" ] || return 0
  tail -c 1000000 "$run/log" 2>/dev/null >"$run/log.old" || : # the same
  : >"$run/log" # the server appends, so it goes on at the beginning
}

# bound_log PID: for as long as that process runs, whoever else looks at it.
bound_log() {
  while sleep "${TRIM_SECONDS:-10}" && kill -0 "$1" 2>/dev/null; do trim_log; done
}

# launch VERB: detached from this session and its terminal, and with none of its environment: that may hold passphrases.
launch() {
  running && return 0
  mkdir -p "$run"
  trim_log
  env -i PATH="$PATH" HOME="$NODE_HOME" LC_ALL=C setsid sh "$0" "$1" "$NODE_HOME" </dev/null >>"$run/log" 2>&1 &
  eventually 30 running || { say "the process did not start. Last lines of its log:"; tail -n 5 "$run/log" >&2; return 1; }
}

# What a process does first: the one that this one becomes is known by its lock.
hold() {
  # A snapshot that the killed process left behind may hold the lock for a moment longer.
  exec 9>>"$run/lock"
  flock -w 10 9 || { say "is already running"; exit 1; }
  [ -n "${CONF_DIR-}" ] || note_applied
  echo $$ >"$run/pid.new"
  mv -f "$run/pid.new" "$run/pid"
  (exec 9>&-; bound_log $$ &) # no child of what this becomes, nor one that holds its lock
}

# What it knows from now on: run/applied, and run/secrets.
note_applied() {
  rm -rf "$run/applied" "$run/secrets"
  [ ! -d "$NODE_HOME/secrets" ] || cp -R "$NODE_HOME/secrets" "$run/secrets"
  cp -R "$NODE_HOME/conf" "$run/applied" # last: without it the other counts for nothing
}

# Sees to it that one which was asked to end does.
ended() {
  eventually 10 gone || kill -KILL "$(pid)"
  eventually 15 gone
}
