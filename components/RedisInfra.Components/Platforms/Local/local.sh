#!/bin/sh
# Manages one node of the local platform, which is a process with its own home directory.
# usage: local.sh VERB HOME
#
# Lifecycle of a node or an exporter:
#   create      like update, and also clears the marker that `dissolve` left
#   update      start the node, or apply the planned configuration to it, with a restart if necessary
#   delete      make the node leave (or kill it, if the whole deployment is being destroyed), and delete HOME
#   probe       trim the log, and fail unless the process is running and its configuration files are complete
#
# The whole deployment, with its `form` directory as HOME:
#   form        start the supervisors and nodes that have exited, then bootstrap or reconcile the deployment
#   formed      fail unless the deployment matches the plan, and every node has a supervisor
#   reconcile   `form` for the Pulumi engine: also recover every node first, and retire the unplanned nodes afterwards
#   reconciled  `formed` for the Pulumi engine: also fail if a node still has to be retired
#   dissolve    mark the deployment as being destroyed, and delete HOME and the deployment record
#
# A systemd unit:
#   service     keep the node or the exporter running
#   stop        switch over if the node is a primary, and end the process
#
# Drills and day-two commands:
#   crash       kill the process with SIGKILL; its service leaves it down for a while
#   freeze      suspend the process with SIGSTOP
#   thaw        continue the process with SIGCONT
#   restart     stop the node gracefully, start it again, and wait until it is ready
#   rebirth     simulate a lost disk: kill the node, delete its data, and start it again
#   recover     undo a freeze or a partition
#   switchover  make the node the primary in place of a live one
#   failover    make the node the primary in place of a lost one
#   damage      print what is wrong with the node's data files
#   progress    print how far the node's data files are read or written
#   accept-loss quarantine damaged data files, so that the node starts with the readable data
#   rehearse    test a restore of the snapshot on standard input; any further arguments are the server's options
#
# Helpers that these scripts call:
#   run         run the node in the foreground with the planned configuration
#   resume      run the node in the foreground with the configuration that it last ran with
#   revive      if the process has exited, print the end of its log and start `run` in the background
#   recall      if the process has exited, start `resume` in the background
#   alive       fail unless the process is running
#   ready       fail unless the node is ready, using the configuration that it runs with
#   restart-at  with the `form` directory as HOME, restart the node whose address is the next argument
#   retire      make an unplanned node leave and stop; its data stays until the engine deletes it
set -eu
# shellcheck source-path=SCRIPTDIR source=environment.sh
. "${0%"${0##*/}"}./environment.sh"
umask 077

VERB=$1
NODE_HOME=$2
export NODE_HOME
case $0 in */*) BIN_DIR=${0%/*} ;; *) BIN_DIR=. ;; esac
DEPLOYMENT_DIR=${NODE_HOME%/*}
# How long a starting node may go without progress. It may first wait a minute for a peer.
READY_SECONDS=90
# shellcheck source=/dev/null
. "$BIN_DIR/constants.sh"
# shellcheck source-path=SCRIPTDIR/../../../RedisInfra.Topology/Scripts/Common source=lib.sh
. "$BIN_DIR/lib.sh"
# shellcheck source-path=SCRIPTDIR/../../../RedisInfra.Topology/Scripts/Common source=wait.sh
. "$BIN_DIR/wait.sh"
# shellcheck source-path=SCRIPTDIR/../../../RedisInfra.Topology/Scripts/Start source=config-check.sh
. "$BIN_DIR/config-check.sh"
# shellcheck source-path=SCRIPTDIR source=process.sh
. "$BIN_DIR/process.sh"
# shellcheck source-path=SCRIPTDIR source=service.sh
. "$BIN_DIR/service.sh"
# shellcheck source-path=SCRIPTDIR source=known.sh
. "$BIN_DIR/known.sh"
# shellcheck source-path=SCRIPTDIR source=revive.sh
. "$BIN_DIR/revive.sh"
# shellcheck source-path=SCRIPTDIR source=dropped.sh
. "$BIN_DIR/dropped.sh"
# shellcheck source-path=SCRIPTDIR source=reconcile.sh
. "$BIN_DIR/reconcile.sh"
# shellcheck source-path=SCRIPTDIR source=protection.sh
. "$BIN_DIR/protection.sh"

# exporter: replaces this shell with the Prometheus exporter that conf/exporter.env describes.
exporter() {
  local program
  # shellcheck source=/dev/null
  . "$NODE_HOME/conf/exporter.env"
  program=$(command -v prometheus-redis-exporter || command -v redis_exporter)
  set -- -web.listen-address "$LISTEN" -redis.addr= -config-command=-
  [ "$AUTH" = no ] || set -- "$@" -redis.user monitor -redis.password-file "$NODE_HOME/secrets/passwords.json"
  [ "${TLS-}" != yes ] || set -- "$@" -tls-ca-cert-file="$NODE_HOME/secrets/ca.crt" \
    -tls-client-cert-file="$NODE_HOME/secrets/tls.crt" -tls-client-key-file="$NODE_HOME/secrets/tls.key"
  exec "$program" "$@"
}

# run_node: takes the node's lock, and replaces this shell with the node or the exporter. Passes PEERS_MAY_KNOW_ID and SAVES_ON_STOP to the node.
run_node() {
  acquire_lock
  [ ! -f "$NODE_HOME/conf/exporter.env" ] || exporter
  # PEERS_MAY_KNOW_ID tells node.sh whether a peer may have met this node in the cluster, and so may remember its node ID. With `no`, a new node skips asking its peers for
  # that ID. Before the first bootstrap it is `no`, unless an interrupted destroy left a nodes.conf behind. After the bootstrap it stays unset.
  if [ ! -e "$DEPLOYMENT_DIR/form" ]; then
    PEERS_MAY_KNOW_ID=$(grep -qs -e ' master' -e ' slave' "$DEPLOYMENT_DIR"/*/data/nodes.conf && echo yes || echo no)
    export PEERS_MAY_KNOW_ID
  fi
  SAVES_ON_STOP=yes exec sh "$BIN_DIR/node.sh" start
}

# configured: whether the node's configuration files are complete. Always true for the exporter, which has no such files.
configured() { [ -f "$NODE_HOME/conf/exporter.env" ] || (load_complete); }

# serving: whether the node is ready, or the exporter is running.
serving() {
  if [ -f "$NODE_HOME/conf/exporter.env" ]; then running && return || return; fi
  sh "$BIN_DIR/node.sh" ready >/dev/null 2>&1
}

# halt stop|leave: runs that verb of node.sh (or kills the exporter), and waits for the process to exit. If node.sh refuses because stopping could lose data,
# it logs why and this script exits with 1. A refused `leave` is ignored if REDISINFRA_DELETES_DATA is true.
halt() {
  running || return 0
  if [ -f "$NODE_HOME/conf/exporter.env" ]; then
    kill "$(pid)"
  else
    DEPLOYMENT_HOME=$DEPLOYMENT_DIR/form with_applied_conf sh "$BIN_DIR/node.sh" "$1" || gone || [ "$1/${REDISINFRA_DELETES_DATA-}" = leave/true ] || exit 1
  fi
  await_exit
}

# stop_unit: ends the process for systemd, which accepts no refusal. A node that cannot save its data yet (status 4) keeps trying until the unit's timeout.
stop_unit() {
  local status
  export DEPLOYMENT_HOME="$DEPLOYMENT_DIR/form" HAS_GRACE_PERIOD=yes SAVES_ON_STOP=yes
  while [ -f "$NODE_HOME/conf/node.env" ] && running; do
    status=0
    with_applied_conf sh "$BIN_DIR/node.sh" stop || status=$?
    [ "$status" = 4 ] || break
    sleep 1
  done
  ! running || kill "$(pid)" 2>/dev/null || :
  until gone; do sleep 0.1; done
  pause_service
}

# check_readable [DIRECTORY...]: fails unless the planned server accepts the planned configuration and can read these data directories. It runs before a node
# is stopped or started.
check_readable() {
  local conf
  conf=$NODE_HOME/conf/redis.conf
  [ ! -f "$conf" ] || with_planned_server readable "$conf" "$@"
}

# check_loadable: if the plan removes a module or a database, fails unless the planned server can load the running node's keys.
check_loadable() {
  local conf
  conf=$NODE_HOME/conf/redis.conf
  [ ! -f "$conf" ] || ! sh "$BIN_DIR/node.sh" narrows || sh "$BIN_DIR/node.sh" snapshot | with_planned_server loadable "$conf"
}

# with_planned_server VERB...: runs node.sh with the planned server program.
with_planned_server() { SERVER_PROGRAM=$(fact "$NODE_HOME/conf/node.env" SERVER_PROGRAM) sh "$BIN_DIR/node.sh" "$@"; }

# restart: checks that the node can start again, then stops it, starts it and waits until it is ready. Exports SAVES_ON_STOP, and may export STAYING and PROMOTABLE.
# If the address, TLS or auth settings change, updated nodes cannot reach the others. The function then returns without waiting, so that all nodes restart
# in turn, and `form` waits for them afterwards. It does the same while a peer still has an invalid certificate.
restart() {
  local isolated
  configured && check_readable "$NODE_HOME/data" && check_loadable || return 1
  isolated=no
  if transport_changes; then
    isolated=yes
    restart_exited_with_old_settings
    # PROMOTABLE lists the peers that node.sh may promote when this node stops. It leaves out nodes that are being removed, because they do not get the new settings.
    # It is empty in a cluster whose TLS setting changes, because primaries that already use the new setting cannot vote with the others on a switchover.
    PROMOTABLE=$(remaining_peers)
    # STAYING lists the nodes that remain in the plan, so that node.sh can make any other primary switch over. It has both their old and their new addresses,
    # because some peers may have restarted already.
    STAYING="$PROMOTABLE $(fact "$NODE_HOME/conf/node.env" PEERS)"
    ! differs TLS || [ "$(fact "$NODE_HOME/conf/node.env" FAILOVER)" != cluster ] || PROMOTABLE=''
    export STAYING PROMOTABLE
  fi
  SAVES_ON_STOP=yes
  export SAVES_ON_STOP
  if running; then
    halt stop
    [ "$isolated" = yes ] || recall_primary
  fi
  launch run
  [ "$isolated" = no ] && ! has_unverifiable_peer || return 0
  wait_until "$READY_SECONDS" deployment_progress serving && return
  log "the node did not become ready, and made no progress for $READY_SECONDS s. Last lines of its log:"
  tail -n 5 "$RUN_DIR/log" >&2
  return 1
}

# has_unverifiable_peer: whether the certificate of another data node has expired or is from another CA.
has_unverifiable_peer() (
  [ "$(fact "$NODE_HOME/conf/node.env" TLS 2>/dev/null)" = yes ] && load node || exit 1
  # The starting node is about to replace its copy of the files.
  for peer in $PEERS; do ! USES_NEW_TLS=yes has_invalid_certificate "$peer" || exit 0; done
  exit 1
)

# deployment_progress: the meter for a starting node. It includes the peers, because the node may wait for one to load or save. An exporter has no counters.
deployment_progress() {
  use_applied_conf
  METERED_DIR=$DEPLOYMENT_DIR sh "$BIN_DIR/node.sh" progress all 2>/dev/null
}

# rebirth: simulates a lost disk. Kills the node, deletes its data and starts it again at once.
rebirth() {
  kill -KILL "$(pid)"
  eventually 15 gone
  rm -rf "$NODE_HOME/data"
  mkdir "$NODE_HOME/data"
  launch run
}

# update: starts the node if it is down. Otherwise applies the planned configuration, with a restart if necessary.
update() {
  local status old
  trim_log
  if ! running; then
    check_readable || return
    restart_exited_with_old_settings
    running || { launch run; return; }
  fi
  if [ -f "$NODE_HOME/conf/exporter.env" ]; then
    restart
    return 0
  fi
  # A replica must also be able to read its primary's data, so check every node's directory.
  ! differs SERVER_PROGRAM || check_readable "$DEPLOYMENT_DIR"/*/data || return
  status=0
  for old in "$RUN_DIR"/applied/*.conf; do sh "$BIN_DIR/node.sh" apply "$old" || status=$?; done
  [ "$status" != 0 ] || ! differs SERVER_PROGRAM || status=3
  case $status in
    0) record_applied ;;
    3) restart ;;
    *) return "$status" ;;
  esac
}

# form: starts the supervisors and nodes that the deployment needs, then bootstraps or reconciles it.
form() {
  rm -f "$DEPLOYMENT_DIR/dissolved"
  protect_nodes
  revive_planned
  start_dropped_slot_owners
  RESTARTER=$BIN_DIR/local.sh METERED_DIR=$DEPLOYMENT_DIR sh "$BIN_DIR/node.sh" form
}

# delete: ends the node and deletes its home directory. If the whole deployment is being destroyed, the node is killed. Otherwise it leaves, so that the other
# nodes forget it.
delete() {
  if [ -f "$DEPLOYMENT_DIR/dissolved" ] || never_formed || [ -f "$NODE_HOME/conf/exporter.env" ]; then
    # Kill the whole process group, because a node that is still waiting for its role has child processes.
    ! running || kill -KILL "-$(pid)" 2>/dev/null || kill -KILL "$(pid)" 2>/dev/null || :
    eventually 15 gone || { log "the process is still running after SIGKILL"; exit 1; }
  else
    halt leave
  fi
  # The second attempt is for files that log trimming created meanwhile.
  rm -rf "$NODE_HOME" 2>/dev/null || rm -rf "$NODE_HOME"
  rmdir "$DEPLOYMENT_DIR" 2>/dev/null || true
}

case $VERB in create | update | delete | restart | rebirth | retire | crash | stop) hold_service ;; esac

# Undo a partition that a killed drill left behind, because it would also isolate a newly started server.
case $VERB in create | update | delete | restart | rebirth | recover) [ ! -f "$RUN_DIR/cut" ] || sh "$BIN_DIR/partition.sh" join "$NODE_HOME" ;; esac

case $VERB in
  create | update | restart) trap '[ $? = 0 ] || diagnose "$NODE_HOME"' EXIT ;;
  form | reconcile) trap '[ $? = 0 ] || diagnose "$DEPLOYMENT_DIR"/*' EXIT ;;
esac

case $VERB in
  create) rm -f "$DEPLOYMENT_DIR/dissolved"; update ;;
  run) run_node ;;
  resume) use_applied_conf; run_node ;;
  update) update ;;
  delete) delete ;;
  probe) probe && configured ;;
  alive) running ;;
  service) run_service ;;
  stop) stop_unit ;;
  crash) kill -KILL "$(pid)"; pause_service ;;
  freeze) kill -STOP "$(pid)" ;;
  thaw) kill -CONT "$(pid)" ;;
  restart) restart ;;
  restart-at) exec sh "$BIN_DIR/local.sh" restart "$(home_at "$3")" ;;
  rebirth) rebirth ;;
  revive) revive ;;
  ready | switchover | failover) use_applied_conf; exec sh "$BIN_DIR/node.sh" "$VERB" ;;
  recall) running || launch resume ;;
  recover) ! running || kill -CONT "$(pid)" ;;
  damage | accept-loss | progress) exec sh "$BIN_DIR/node.sh" "$VERB" ;;
  rehearse) shift 2; SERVER_PROGRAM=$(fact "$NODE_HOME/conf/deployment.env" SERVER_PROGRAM) exec sh "$BIN_DIR/rehearse.sh" "$@" ;;
  retire) retire ;;
  form) form ;;
  reconcile) recover_nodes; form; retire_dropped ;;
  reconciled) none_dropped; sh "$BIN_DIR/node.sh" formed; all_protected ;;
  formed) sh "$BIN_DIR/node.sh" formed; all_protected ;;
  dissolve) touch "$DEPLOYMENT_DIR/dissolved"; rm -rf "$NODE_HOME" "$DEPLOYMENT_DIR/record.json" ;;
  *) log "unknown verb $VERB"; exit 2 ;;
esac
