# shellcheck shell=sh
# Stops a node without losing acknowledged writes.

# connect_as_started: fails unless the server accepts commands. The files may be newer than the server, so this first switches to the address, TLS setting and
# password that it runs with. Changes TLS, AUTH, OPERATOR and the variables of use_running_addresses. Sets ANSWER and CONDITION.
connect_as_started() {
  local file
  use_running_addresses
  use_transport "$(last_transport)"
  for file in "$DATA_DIR/operator" "$SECRETS_DIR/operator"; do
    if check_serving; then return; fi
    [ "$CONDITION" = denied ] || return 1
    [ ! -f "$file" ] || { AUTH=yes && OPERATOR=$(cat "$file"); }
  done
  check_serving
}

# use_running_addresses: if the node's planned address has changed, overwrites ME, HOST, PORT, ORDER, PEERS and SENTINELS with the addresses that it started
# with. It then sets PROMOTABLE to the old addresses of the peers that are still planned, and STAYING to their old and new addresses.
use_running_addresses() {
  local former sentinels known peer
  { read -r former && read -r sentinels; } 2>/dev/null <"$DATA_DIR/address" || former=$(address_from_conf) sentinels=$SENTINELS
  [ "$(on_used_ports "$former")" != "$ME" ] || return 0
  read -r known 2>/dev/null <"$DATA_DIR/peers" || known=$former
  PROMOTABLE=''
  for peer in $(without "$former" "$known"); do [ -z "$(current_address "$peer")" ] || PROMOTABLE="$PROMOTABLE $peer"; done
  # Some peers may already have their new address.
  STAYING="$PROMOTABLE $PEERS"
  ME=$former HOST=${former%:*} PORT=${former##*:} ORDER=$known PEERS=$(without "$former" "$known") SENTINELS=$sentinels
}

# address_from_conf: prints the server's address from its own configuration. Earlier releases did not write data/address.
address_from_conf() {
  local port
  port=$(sed -n 's/^\(tls-\)\{0,1\}port \([1-9][0-9]*\)$/\2/p' "$DATA_DIR/redis.conf" 2>/dev/null | head -n 1)
  echo "$HOST:${port:-$PORT}"
}

# savable [all]: fails with 4 if the node has data that it cannot save. A primary must be able to save even if it has replicas, because they may
# share its disk, and are stopped first when their network is replaced. With "all" the whole deployment stops, so no switchover is needed.
savable() {
  local reply is_only_test=no
  [ "$NODE_KIND" = data ] || return 0
  if ! await_server; then
    if [ "${1-}" = all ] && { has_current_aof || { [ "$CONDITION" = full ] && saves_on_sigterm; }; }; then return 0; fi
    may_signal || { report_condition && return 4; }
    return 0
  fi
  reply=$(own_info) || { diagnose "$ME" && report_condition && return 4; }
  alone_has_data "$reply" || return 0
  # A loading server has nothing that is not in its files.
  ! is_loading "$reply" || return 0
  if has_field "$reply" aof_enabled:1 aof_rewrite_scheduled:0 aof_last_write_status:ok && ! aof_is_outdated; then
    aof_may_replay_wrongly "$reply" || return 0
    [ "$PERSISTENCE_MODE" != aof ] || is_only_test=yes
  fi
  save_now "$ME" || return 4
  if [ "$PERSISTENCE_MODE" = none ] || [ "$is_only_test" = yes ]; then rm -f "$DATA_DIR/dump.rdb"; fi
}

# stop [--hook LOG]: switches over if the node is a primary, and ends the server.
# shellcheck disable=SC2120
stop() {
  if [ "${1-}" = --hook ]; then
    stop_from_hook "${2:?--hook needs a log file}"
    return
  fi
  # The server keeps running if it cannot be stopped safely.
  trap 'rm -f "$STOPPING"' EXIT
  prepare_stop || return 1
  [ "$SWITCHOVER" != failed ] || report_unreplicated_writes
  shut_down
}

# stop_from_hook LOG: like stop, but returns while the server still runs, because a hook that ends its own container counts as failed. The kubelet then
# sends SIGTERM. Fails after a failed switchover, so that an event outlives the pod's log.
stop_from_hook() {
  local file="$1" HAS_GRACE_PERIOD=yes
  # The kubelet discards a hook's own output.
  if [ -w "$file" ]; then exec 2>>"$file" && export LOG_TIME=yes; else file=/dev/null; fi
  prepare_stop || return 1
  report_unreplicated_writes
  [ "$(how_to_shut_down)" != SAVE ] || call "$ME" CONFIG SET shutdown-on-sigterm save >/dev/null || :
  # A server that cannot exit at the moment of the signal does not try again.
  (sleep 2 && shut_down) </dev/null >/dev/null 2>>"$file" &
  [ "$SWITCHOVER" != failed ]
}

# prepare_stop: does everything before the shutdown. Fails if the server cannot be asked to shut down. Sets STOP_BEGAN,
# PLANNED_FILES, and SWITCHOVER to "failed" if one was due and failed.
prepare_stop() {
  local pid was_primary=no
  SWITCHOVER='' STOP_BEGAN=$(now)
  end_failbacks
  if ! await_server; then
    may_signal || { report_condition && return 1; }
    # Without a process ID, the platform sends the signal as soon as this script has failed.
    if pid=$(server_pid); then kill "$pid"; elif [ "$CONDITION" != down ] && [ "$CONDITION" != loading ]; then return 1; fi
  elif [ "$NODE_KIND" = data ]; then
    # In a rollout, the replicas already have the new plan.
    PLANNED_FILES=$(newly_planned_files 2>/dev/null) || :
    [ "$(role_of "$ME")" != master ] || was_primary=yes
    # The platform allows only so much time, and the node saves its data in any case.
    { switch_over_dropped_primaries && switch_over; } || { SWITCHOVER=failed && log "the switchover failed, stopping anyway [switchover-failed]"; }
    [ -z "${STAYING-}" ] || [ "$FAILOVER" != sentinel ] || extend_sentinel_timeout
    await_other_replica
    announce_planned_stop
    record_aof_offset_now
    [ "$was_primary" = no ] || [ "$(role_of "$ME")" != slave ] || touch "$SWITCHOVER_RECORD" || :
  fi
  return 0
}

# newly_planned_files: prints PLANNED_FILES of the plan with which this node starts next.
newly_planned_files() (
  unset CONF_DIR
  load_facts node
  echo "$PLANNED_FILES"
)

# is_grace_period_short: whether a stopping container must end its waits, so that half of its time to save remains.
is_grace_period_short() {
  [ -n "${HAS_GRACE_PERIOD-}" ] || return 1
  local WAIT_START="${STOP_BEGAN:-$WAIT_START}"
  waited $((${DNS_SECONDS:-0} + ${STOP_SECONDS:-$DEFAULT_STOP_SECONDS} / 2))
}

# report_unreplicated_writes: logs it if this primary stops while none of its planned replicas streams from it.
report_unreplicated_writes() {
  local own
  own=$(own_info) && holds_data "$own" || return 0
  if is_replica "$own" || is_loading "$own" || [ -n "$(online_replicas "$own")" ]; then return 0; fi
  if [ "$FAILOVER" = cluster ]; then [ -n "$(shard_peers)" ]; else [ -n "$PEERS" ]; fi || return 0
  log "no replica is connected, so the latest writes may exist only on this node. Keep its volume, and start it again soon [unreplicated-writes]"
}

# extend_sentinel_timeout: if this node is still the primary, gives it 60 s to restart before the sentinels fail over. A replica that took over meanwhile
# would lack its latest writes. `form` restores the planned timeout.
extend_sentinel_timeout() {
  local sentinel
  ! is_replica "$(own_info)" || return 0
  for sentinel in $SENTINELS; do call "$sentinel" SENTINEL SET "$MASTER_NAME" down-after-milliseconds 60000 >/dev/null || :; done
}

# shut_down: repeats SHUTDOWN until the server has exited. A server refuses it while it writes its first AOF after a full resync. Returns 4 if the server cannot
# save, or its save has stalled. Sets SHUTDOWN_MODE to the argument of SHUTDOWN, and the variables of begin_wait.
shut_down() {
  local seconds answered requested refusal
  SHUTDOWN_MODE=$(how_to_shut_down)
  seconds=${STOP_SECONDS:-$DEFAULT_STOP_SECONDS} answered=no requested=no refusal=''
  begin_wait "$seconds"
  while { answers && answered=yes; } || ! server_is_gone; do
    if [ "$requested" = yes ] && ! keep_waiting file_progress; then
      ! is_saving || { log "the server is still saving its data and will exit when the save completes [still-saving]" && return 4; }
      case $refusal in *'trying to SHUTDOWN'*) safe_elsewhere || { log "the server cannot save its data, so it keeps running; see the server log [save-failed]" && return 4; } ;; esac
      kill_if_safe "$seconds"
      return
    fi
    # shellcheck disable=SC2086
    refusal=$(client "$TIMEOUT $seconds" -h "$HOST" -p "$PORT" SHUTDOWN $SHUTDOWN_MODE 2>&1) || :
    requested=yes
    case $SHUTDOWN_MODE/$refusal in SAVE/*'trying to SHUTDOWN'*) ! safe_elsewhere || SHUTDOWN_MODE=NOSAVE ;; esac
    sleep 0.05
  done
  rm -f "$FAILED_STARTS"
  [ "$NODE_KIND/$answered" != data/yes ] || [ "$SHUTDOWN_MODE" = NOSAVE ] || remember_files
}

# kill_if_safe SECONDS: ends a server that did not shut down in that time, unless it may hold the only copy of some data.
kill_if_safe() {
  local pid
  diagnose "$ME"
  safe_elsewhere || may_kill || { report_condition && return 1; }
  log "the server is still running after $1 s, and another node has its data [shutdown-timeout]"
  pid=$(server_pid) && kill -KILL "$pid"
}

# server_is_gone: whether the node has neither a process nor a listening port.
server_is_gone() { ! server_pid >/dev/null && ! listens; }

# listens: whether the server accepts connections, which even a paused server does. This asks on the loopback interface, because a proxy answers on a
# published port, and the network may be cut.
listens() { case $(plain_ping "$LOOPBACK:$PORT") in *'not connect'*) return 1 ;; esac }

# is_saving: whether a temporary snapshot file was written to within the last minute.
is_saving() { [ -n "$(find "$DATA_DIR" -name 'temp-*.rdb' -mmin -1 2>/dev/null)" ]; }

# alone_has_data INFO: whether the node has data and is not a connected replica.
alone_has_data() { ! link_is_up "$1" && holds_data "$1"; }

# safe_elsewhere: whether the server itself reports that it is empty or a connected replica.
safe_elsewhere() {
  local reply
  reply=$(own_info) && ! alone_has_data "$reply"
}

# own_info: prints the server's INFO, or fails. It tries three times, because a server that forks or runs a long script may miss a request.
own_info() {
  local reply
  for _ in 1 2 3; do ! reply=$(info "$ME") || { printf '%s\n' "$reply" && return; }; done
  return 1
}

# how_to_shut_down: prints SAVE if the data must outlive the stop and no complete AOF has it, whatever the save points. Otherwise prints nothing. If an AOF
# rewrite is pending, it also saves a snapshot and turns the AOF off. If the AOF may replay wrongly, it asks the next start to use the snapshot.
how_to_shut_down() {
  local own
  [ "$NODE_KIND" = data ] && [ "${SAVES_ON_STOP:-$PERSISTENCE_MODE}" != none ] || return 0
  own=$(info "$ME") || own=''
  if ! has_field "$own" aof_enabled:1 aof_last_write_status:ok; then
    echo SAVE
  elif has_field "$own" aof_rewrite_scheduled:1; then
    # The AOF may never have been complete, so the next start must use the snapshot.
    ! save_now "$ME" || stop_appending "$ME" || :
    echo SAVE
  elif aof_is_outdated; then
    echo SAVE
  elif aof_may_replay_wrongly "$own"; then
    [ -e "$SNAPSHOT_REQUEST" ] || touch "$SNAPSHOT_REQUEST" || :
    echo SAVE
  fi
}

# server_pid: prints the process ID in run/pid. Fails unless that process is alive and belongs to this node.
server_pid() {
  local pid
  [ -s "$NODE_HOME/run/pid" ] || return 1
  pid=$(cat "$NODE_HOME/run/pid")
  kill -0 "$pid" 2>/dev/null || return 1
  # A zombie has an empty command line, and the process ID may have been reused by another program.
  [ ! -d /proc/self ] || grep -qF -e ":$PORT" -e "$DATA_DIR" -e node.sh "/proc/$pid/cmdline" 2>/dev/null || return 1
  echo "$pid"
}
