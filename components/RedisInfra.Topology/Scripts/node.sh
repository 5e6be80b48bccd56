#!/bin/sh
# The entry point of the node scripts on every platform. It starts, stops and changes a node, and bootstraps or reconciles a deployment.
#
#   node.sh start           check the configuration, choose the role, then run the server in the foreground
#   node.sh run             like start, for a container; on SIGTERM run stop, or leave if the node is being removed
#   node.sh stop            switch over if primary, then shut down and wait; fail and keep running if that could lose data
#   node.sh stop --hook LOG like stop, for a preStop hook: log to the file LOG, and leave the shutdown to SIGTERM
#   node.sh savable [all]   exit 4 if stopping this node now, or all nodes, could lose data
#   node.sh leave           like stop, for a node that is being removed; the other nodes then forget it
#   node.sh handover NODE   make the primary NODE (HOST:PORT) switch over to a node that is in the plan
#   node.sh switchover      make this replica the primary in place of a live one, without losing a write
#   node.sh failover        make this replica the primary in place of a lost one, without a vote
#   node.sh promote         like failover, but only in a replication deployment
#   node.sh readable PATH.. exit 0 if the installed server can read these data directories and accepts these configuration files, else print why
#   node.sh narrows         exit 0 if the node is running and its new configuration drops a module or has fewer databases
#   node.sh snapshot        write an RDB snapshot to standard output, and rewrite the node's AOF
#   node.sh loadable CONF   exit 0 if a server with the modules and databases of CONF can load the snapshot on standard input
#   node.sh damage          print what is wrong with the node's data files, or for which absent peers it waits
#   node.sh accept-loss     quarantine damaged data files and let the waiting node start with the readable data, without absent peers
#   node.sh protect         start the supervisor of a running server that has none
#   node.sh supervise PID   finish the server's start, and keep the two loops below running until PID exits
#   node.sh monitor-server PID  background loop: watch the role and the replication link, or a sentinel's elections
#   node.sh monitor-pod [PID]   background loop for a server whose address can change: keep it connected to its peers until PID exits
#   node.sh ready           exit 0 if the node can serve clients and, in a pod, could take over from its primary
#   node.sh await-ready     wait until the node has synchronized and written its AOF, or until that has stopped advancing
#   node.sh same-transport  exit 0 if the server last started with the planned address, TLS and auth settings
#   node.sh progress [all]  print how far the data files are read or written; with "all", also what the servers load, synchronize and save
#   node.sh apply OLD_CONF  apply the configuration changes since OLD_CONF; exit 3 if a restart is needed
#   node.sh secrets         apply changed users, passwords and certificates without disconnecting the users that remain
#   node.sh certificate     load a changed certificate into the running server
#   node.sh client          open redis-cli on the node; you still have to send AUTH
#   node.sh form            bootstrap, repair or rescale the deployment; safe to repeat
#   node.sh formed          exit 0 if form has nothing to do, else print the differences from the plan
#
# $NODE_HOME is the home directory of a node. For handover, form and formed it is that of the deployment.
# For run, $DEPLOYMENT_HOME may be set to the deployment's home directory, which says whether the node is still planned.
# Needs Redis 7.0 or later, or Valkey.
set -eu
case $0 in */*) SCRIPTS=${0%/*} ;; *) SCRIPTS=. ;; esac
# Pod templates, and the running scripts of earlier releases, pass these variables under their released names.
IN_POD=${TEND-} SAVES_ON_STOP=${SAVES_ON_STOP:-${KEEPS_DATA-}}
# A pod's probe runs every few seconds. It usually ends here, before the other functions are parsed.
. "$SCRIPTS/lib.sh"
. "$SCRIPTS/authorities.sh"
. "$SCRIPTS/sample.sh"
. "$SCRIPTS/ready.sh"
[ "${1-}" != ready ] || [ -z "${IN_POD-}" ] || ! is_still_ready || exit 0
. "$SCRIPTS/all.sh"
# These verbs and their children write to the node's log. The others answer a caller, which needs no time.
case ${1-} in start | run | supervise | protect) export LOG_TIME=yes ;; esac

case ${1-} in
  start)
    load_complete
    prepare_client
    start
    ;;
  run)
    run
    ;;
  stop | savable | leave)
    load node
    tolerate_replaced_certificate
    "$@"
    ;;
  readable)
    shift
    readable "$@"
    ;;
  narrows | snapshot)
    load node
    if [ "$1" = snapshot ]; then snapshot; else narrows && connect_as_started; fi
    ;;
  loadable)
    loadable "${2:?loadable needs a configuration file}"
    ;;
  damage | accept-loss)
    load node
    # The files of a running server change while they are checked, and would seem truncated.
    listens && log "the server is running, so its files were left alone [server-running]" && exit 0
    if [ "$1" = damage ]; then damage; describe_wait; else accept_loss; give_consent; fi
    ;;
  supervise | protect)
    load node
    "$@" || :
    ;;
  monitor-server | attend)
    load node
    # The start of an earlier release runs this verb without a supervisor.
    [ -n "${SUPERVISOR-}" ] || { protect "${2:?monitor-server needs the process ID of the server}"; exit; }
    connect_as_started || :
    monitor_server "$2"
    ;;
  handover)
    load deployment
    adopt_transport "$NODES"
    switch_over_from "$(on_used_ports "${2:?handover needs a node as HOST:PORT}")" "$NODES"
    ;;
  switchover)
    load node
    switch_over_to_this_node
    ;;
  failover)
    load node
    fail_over_to_this_node
    ;;
  promote)
    load node
    promote_this_node
    ;;
  monitor-pod | tend)
    load node
    if [ -f "${PASSWORDS-}/accepted" ]; then monitor_passwords "${2-$$}" & fi
    monitor_pod "${2-$$}"
    ;;
  ready)
    load node
    [ -z "${IN_POD-}" ] || read_sample || :
    check_ready || exit 1
    remember_ready
    ;;
  await-ready)
    load node
    tolerate_replaced_certificate
    await_ready
    ;;
  same-transport)
    load_facts node
    keeps_transport
    ;;
  progress)
    load node
    # shellcheck disable=SC2086
    data_progress ${2:+$ME $PEERS}
    ;;
  apply)
    load node
    tolerate_replaced_certificate
    apply "${2:?apply needs the previous configuration file}"
    ;;
  certificate)
    load node
    tolerate_replaced_certificate
    [ "$(last_conf_has tls-cert-file)" != yes ] || ! certificate_changed || ! connect_as_started || reload_certificate
    ;;
  secrets)
    load node
    tolerate_replaced_certificate
    REQUEST_TIMEOUT=$MAX_REQUEST_TIMEOUT
    [ "$AUTH" != yes ] || log_in_as_operator || { diagnose "$ME" && log "cannot log in as operator. The server's answer: ${ANSWER:-none}" && exit 1; }
    apply_secrets
    # A sentinel needs a restart to load a new certificate.
    [ "$NODE_KIND" != data ] || reload_certificate
    ;;
  client)
    load node
    AUTH=no
    client exec -h 127.0.0.1 -p "$PORT"
    ;;
  functions) ;; # a pod's entry points source this file for its functions
  form | formed)
    load deployment
    "$1"
    ;;
  *)
    sed -n 's/^#   //p' "$0" >&2
    exit 2
    ;;
esac
