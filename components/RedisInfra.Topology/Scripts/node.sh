#!/bin/sh
# What a Redis node does at start and at stop, and how a deployment forms; the same on every platform.
#
#   node.sh start           work out the role, then become the server (foreground)
#   node.sh run             as start, for a container: hand over before it stops, leave when it won't return
#   node.sh stop            hand over if primary, shut the server down, wait until it is gone; exit 4 when it runs on, for it can't save its data
#   node.sh savable         exit 4 when a node that stops now would lose what only it has, for it can't save its data
#   node.sh leave           as stop, for a node that will not return: the others forget it
#   node.sh handover NODE   have another node (HOST:PORT) hand its lead over to a planned one
#   node.sh readable PATH.. exit 0 when the server here reads what nodes keep in these directories, and takes these configuration files; else say why not
#   node.sh narrows         exit 0 when the node serves, and would start again without one of its modules, or with fewer databases
#   node.sh snapshot        write what the node holds to the standard output, and leave no more than that in its files
#   node.sh loadable CONF   exit 0 when the server here reads the snapshot on the standard input with that file's modules and databases
#   node.sh damage          say what of its data can't be read, if anything
#   node.sh accept-loss     of a node that waits because its data are damaged: go on with what can be read
#   node.sh attend PID      beside a server: have its data kept as planned, then what it asks for a write follow its role (runs on)
#   node.sh tend [PID]      beside a server whose address may change: keep it among its peers (runs on, until that process has ended)
#   node.sh ready           exit 0 when the node serves
#   node.sh apply OLD_CONF  put changed configuration in force; exit 3 when that takes a restart
#   node.sh secrets         put changed users, passwords and certificates in force, and disturb nobody's connection whose user stays
#   node.sh client          redis-cli on the node itself, as nobody yet (foreground)
#   node.sh form            create, heal or rescale the deployment; safe to repeat
#   node.sh formed          exit 0 when there is nothing for form to do, else say what there is
#
# $NODE_HOME names the home directory of a node, or for handover, form and formed that of a deployment.
# For run, $DEPLOYMENT_HOME may name that of the deployment, which says whether the node is still planned.
# Redis 7.0 or later, or Valkey.
# shellcheck source-path=SCRIPTDIR
set -eu
case $0 in */*) SCRIPTS=${0%/*} ;; *) SCRIPTS=. ;; esac
. "$SCRIPTS/lib.sh"
. "$SCRIPTS/info.sh"
. "$SCRIPTS/replicate.sh"
. "$SCRIPTS/data.sh"
. "$SCRIPTS/format.sh"
. "$SCRIPTS/narrow.sh"

case ${1-} in
  start)
    load node
    . "$SCRIPTS/role.sh"
    . "$SCRIPTS/role-sentinel.sh"
    . "$SCRIPTS/role-manual.sh"
    . "$SCRIPTS/role-cluster.sh"
    . "$SCRIPTS/role-cluster-identity.sh"
    . "$SCRIPTS/damage.sh"
    . "$SCRIPTS/log.sh"
    . "$SCRIPTS/place.sh"
    . "$SCRIPTS/start.sh"
    . "$SCRIPTS/start-sentinel.sh"
    . "$SCRIPTS/language.sh"
    . "$SCRIPTS/users.sh"
    . "$SCRIPTS/renew.sh"
    start
    ;;
  run)
    load node
    . "$SCRIPTS/run.sh"
    run
    ;;
  stop | savable | leave)
    load node
    . "$SCRIPTS/form-cluster.sh"
    . "$SCRIPTS/form-slots.sh"
    . "$SCRIPTS/form-progress.sh"
    . "$SCRIPTS/handover.sh"
    . "$SCRIPTS/handover-sentinel.sh"
    . "$SCRIPTS/sentinel-word.sh"
    . "$SCRIPTS/stop.sh"
    . "$SCRIPTS/damage.sh"
    . "$SCRIPTS/log.sh"
    . "$SCRIPTS/place.sh"
    . "$SCRIPTS/leave.sh"
    "$1"
    ;;
  readable)
    shift
    readable "$@"
    ;;
  narrows | snapshot)
    load node
    . "$SCRIPTS/stop.sh"
    if [ "$1" = snapshot ]; then snapshot; else narrows && as_it_started; fi
    ;;
  loadable)
    loadable "${2:?takes a configuration file}"
    ;;
  damage | accept-loss)
    load node
    . "$SCRIPTS/damage.sh"
    . "$SCRIPTS/log.sh"
    if [ "$1" = damage ]; then damage; else accept_loss; fi
    ;;
  attend)
    load node
    . "$SCRIPTS/damage.sh"
    . "$SCRIPTS/log.sh"
    . "$SCRIPTS/role-sentinel.sh"
    . "$SCRIPTS/role-cluster.sh"
    . "$SCRIPTS/role-cluster-identity.sh"
    . "$SCRIPTS/loss.sh"
    . "$SCRIPTS/place.sh"
    . "$SCRIPTS/guard.sh"
    [ -z "${HOLDS_WRITES-}" ] || take_writes "$2"
    if [ -n "${STANDS_BACK-}" ]; then stand_for_election "$2" & fi
    # One after the other: a server that starts on a slow host needs what it has for itself.
    keep "${2:?takes the process id of the server}"
    guard "$2" # a standalone, too: it gets replicas without a restart
    ;;
  handover)
    load deployment
    . "$SCRIPTS/handover.sh"
    . "$SCRIPTS/handover-sentinel.sh"
    . "$SCRIPTS/sentinel-word.sh"
    hand_over_from "${2:?takes a node}" "$NODES"
    ;;
  tend)
    load node
    . "$SCRIPTS/form-cluster.sh"
    . "$SCRIPTS/renew.sh"
    . "$SCRIPTS/tend.sh"
    tend "${2-$$}"
    ;;
  ready)
    load node
    . "$SCRIPTS/ready.sh"
    ready
    ;;
  apply)
    load node
    . "$SCRIPTS/users.sh"
    . "$SCRIPTS/renew.sh"
    . "$SCRIPTS/apply.sh"
    apply "${2:?takes the file that was replaced}"
    ;;
  secrets)
    load node
    . "$SCRIPTS/users.sh"
    . "$SCRIPTS/renew.sh"
    [ "$AUTH" != yes ] || knows_operator || { say "doesn't know its operator, or doesn't answer" && exit 1; }
    apply_secrets
    [ "$NODE_KIND" != data ] || renew # a sentinel is started anew
    ;;
  client)
    load node
    AUTH=no
    client exec -h 127.0.0.1 -p "$PORT"
    ;;
  form | formed)
    load deployment
    . "$SCRIPTS/form.sh"
    . "$SCRIPTS/form-replication.sh"
    . "$SCRIPTS/form-settle.sh"
    . "$SCRIPTS/loss.sh"
    . "$SCRIPTS/sentinel-word.sh"
    . "$SCRIPTS/form-lead.sh"
    . "$SCRIPTS/form-cluster.sh"
    . "$SCRIPTS/form-cluster-repair.sh"
    . "$SCRIPTS/form-cluster-gone.sh"
    . "$SCRIPTS/form-slots.sh"
    . "$SCRIPTS/form-progress.sh"
    . "$SCRIPTS/form-settings.sh"
    . "$SCRIPTS/users.sh"
    "$1"
    ;;
  *)
    sed -n 's/^#   //p' "$0" >&2
    exit 2
    ;;
esac
