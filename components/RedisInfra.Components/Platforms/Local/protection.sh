# shellcheck shell=sh
# Keeps a supervisor of the monitor loop beside every running server. Sourced by local.sh, which sets the variables.

# unprotected_nodes: prints the names of the running nodes that have no supervisor.
unprotected_nodes() {
  local processes facts home RUN_DIR PID
  processes=$(cat /proc/[0-9]*/cmdline 2>/dev/null | tr '\000' ' ')
  for facts in "$DEPLOYMENT_DIR"/*/conf/node.env; do
    home=${facts%/conf/node.env}
    RUN_DIR=$home/run
    read_pid
    case $processes in *"node.sh supervise $PID "*) continue ;; esac
    if running; then echo "${home##*/}"; fi
  done
}

# all_protected: whether every running node has a supervisor. Otherwise it logs the first node without one.
all_protected() {
  local name
  for name in $(unprotected_nodes); do log "$name has no supervised monitor loop" && return 1; done
  return 0
}

# protect_nodes: starts the missing supervisors, detached as `launch` does. They cannot join their server's session, so partition.sh finds them by
# REDISINFRA_SERVER. Never fails, because the checks report a node that stays unprotected.
protect_nodes() {
  local name home
  for name in $(unprotected_nodes); do
    home=$DEPLOYMENT_DIR/$name
    env -i REDISINFRA_OWN_ENVIRONMENT=yes PATH="$PATH" HOME="$home" LC_ALL=C NODE_HOME="$home" SAVES_ON_STOP=yes REDISINFRA_SERVER="$(cat "$home/run/pid")" \
      setsid sh "$BIN_DIR/node.sh" protect </dev/null >>"$home/run/log" 2>&1 || log "cannot start the supervisor of $name. See $home/run/log"
  done
}
