# shellcheck shell=sh
# The main process of a systemd unit. It starts the process of $NODE_HOME, and starts it again after a crash. local.sh and prometheus.sh source this after
# process.sh.
#
# The server is its child and not the main process, so that updates and drills need neither systemctl nor root. They use these files in $RUN_DIR:
#   service   locked for as long as the service runs
#   request   the verb that `launch` asks the service to start, so that the new process is in the unit's cgroup
#   hold      locked by a script that stops and starts the process itself. The lock ends with that script, even if it is killed
#   pause     the time until which the service leaves a stopped process alone
#   retired   the node has left the deployment
#
# When the host shuts down, the nodes stop one at a time: the planned replicas, the planned primaries, and then the
# sentinels. A node that a `crash` drill has killed is left to the drill, for at most five minutes.

# A drill starts its node again much sooner, unless the drill was killed.
PAUSE_SECONDS=300
# A process that exits sooner than this after its start is failing, and the next attempt waits as long.
FAILING_SECONDS=10

# run_service: keeps the process running, until its directory is deleted. Sets RESTART_AT.
run_service() {
  local verb
  # shellcheck disable=SC3067
  [ -O "$NODE_HOME" ] || { log "$NODE_HOME belongs to another user. Render the units as the user who deploys"; exit 1; }
  exec 8>>"$RUN_DIR/service"
  flock -w 10 8 || { log "already has a service"; exit 1; }
  : >>"$RUN_DIR/hold"
  # The pause's clock starts again at each boot.
  rm -f "$RUN_DIR/pause" "$RUN_DIR/request"
  RESTART_AT=0
  # shellcheck disable=SC3013
  while [ "$RUN_DIR/service" -ef /proc/$$/fd/8 ]; do
    if running; then
      sleep 1 # it was started before this service
    elif read -r verb 2>/dev/null <"$RUN_DIR/request"; then
      rm -f "$RUN_DIR/request"
      run_child "$verb"
    elif may_restart; then
      run_child run
    else
      sleep 0.1
    fi
  done
  log "its directory was deleted"
}

# run_child VERB: starts the process and waits for it to exit. Sets RESTART_AT.
run_child() {
  local began status
  began=$(now) status=0
  log "starting. The log is $RUN_DIR/log"
  spawn "$1"
  wait "$!" || status=$?
  log "exited with status $status"
  RESTART_AT=$(now)
  [ $((RESTART_AT - began)) -ge "$FAILING_SECONDS" ] || RESTART_AT=$((RESTART_AT + FAILING_SECONDS))
}

# may_restart: whether nothing wants the process to stay down. The hold is tested first, because its owner writes the other files before it exits.
may_restart() {
  local paused_until
  flock -n 6 2>/dev/null 6<"$RUN_DIR/hold" || return 1
  [ ! -f "$RUN_DIR/retired" ] || return 1
  read -r paused_until 2>/dev/null <"$RUN_DIR/pause" || paused_until=0
  [ "$(now)" -ge $((paused_until > RESTART_AT ? paused_until : RESTART_AT)) ]
}

# hold_service: keeps the service from restarting the process until this script exits.
hold_service() {
  [ -f "$RUN_DIR/hold" ] || return 0
  exec 6<"$RUN_DIR/hold"
  flock -s 6
}

# pause_service: keeps the service from restarting the process for PAUSE_SECONDS, unless a script starts it sooner. Never fails, because the disk may be full.
pause_service() { ! has_service || echo $(($(now) + PAUSE_SECONDS)) 2>/dev/null >"$RUN_DIR/pause" || :; }
