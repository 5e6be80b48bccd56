#!/bin/sh
# Runs one node of the local platform: a process with a directory of its own.
# usage: local.sh VERB HOME
set -eu
umask 077

verb=$1
NODE_HOME=$2
export NODE_HOME
case $0 in */*) bin=${0%/*} ;; *) bin=. ;; esac
deployment=${NODE_HOME%/*}
# shellcheck source-path=SCRIPTDIR/../../../RedisInfra.Topology/Scripts source=lib.sh
. "$bin/lib.sh"
# shellcheck source-path=SCRIPTDIR/../../../RedisInfra.Topology/Scripts source=complete.sh
. "$bin/complete.sh"
# shellcheck source-path=SCRIPTDIR source=process.sh
. "$bin/process.sh"
# shellcheck source-path=SCRIPTDIR source=known.sh
. "$bin/known.sh"
# shellcheck source-path=SCRIPTDIR source=revive.sh
. "$bin/revive.sh"
# shellcheck source-path=SCRIPTDIR source=dropped.sh
. "$bin/dropped.sh"
# shellcheck source-path=SCRIPTDIR source=reconcile.sh
. "$bin/reconcile.sh"

exporter() {
  # shellcheck source=/dev/null
  . "$NODE_HOME/conf/exporter.env"
  program=$(command -v prometheus-redis-exporter || command -v redis_exporter)
  set -- -web.listen-address "$LISTEN" -redis.addr= -config-command=-
  [ "$AUTH" = no ] || set -- "$@" -redis.user monitor -redis.password-file "$NODE_HOME/secrets/passwords.json"
  [ "${TLS-}" != yes ] || set -- "$@" -tls-ca-cert-file="$NODE_HOME/secrets/ca.crt" \
    -tls-client-cert-file="$NODE_HOME/secrets/tls.crt" -tls-client-key-file="$NODE_HOME/secrets/tls.key"
  exec "$program" "$@"
}

run_node() {
  hold
  [ ! -f "$NODE_HOME/conf/exporter.env" ] || exporter
  # Before a cluster has formed no node can remember another, unless it was half destroyed: then who is left does.
  if [ ! -e "$deployment/form" ]; then
    MET=$(grep -qs -e ' master' -e ' slave' "$deployment"/*/data/nodes.conf && echo yes || echo no)
    export MET
  fi
  KEEPS_DATA=yes exec sh "$bin/node.sh" start
}

# configured: whether the files that the node starts from are complete. The deployment's other processes have no such files.
configured() { [ -f "$NODE_HOME/conf/exporter.env" ] || (load_complete); }

serving() {
  if [ -f "$NODE_HOME/conf/exporter.env" ]; then running && return || return; fi
  sleep 0.1 # the question costs what the node needs to start
  sh "$bin/node.sh" ready 2>/dev/null
}

# halt stop|leave: exits if the node keeps running, which it does if stopping could lose data. The node script has then said why.
halt() {
  running || return 0
  if [ -f "$NODE_HOME/conf/exporter.env" ]; then
    kill "$(pid)"
  else
    DEPLOYMENT_HOME=$deployment/form in_force sh "$bin/node.sh" "$1" || gone || [ "$1/${REDISINFRA_DELETES_DATA-}" = leave/true ] || exit 1
  fi
  ended
}

# would_serve PATH...: asked before a node is stopped or started, with the data that it is to have.
would_serve() {
  conf=$NODE_HOME/conf/redis.conf
  [ ! -f "$conf" ] || as_planned readable "$conf" "$@"
}

# would_load: the same of the keys that a running one has, where a module or a database goes.
would_load() {
  conf=$NODE_HOME/conf/redis.conf
  [ ! -f "$conf" ] || ! sh "$bin/node.sh" narrows || sh "$bin/node.sh" snapshot | as_planned loadable "$conf"
}

# as_planned VERB...: by the server that it is to run.
as_planned() { SERVER_PROGRAM=$(fact "$NODE_HOME/conf/node.env" SERVER_PROGRAM) sh "$bin/node.sh" "$@"; }

# Where others know the node differently from now on, those who changed and those who are still to can't reach each other: then
# all start again, one after the other, and forming waits until they serve together.
restart() {
  configured && would_serve "$NODE_HOME/data" && would_load || return 1
  apart=no
  if known_differently; then
    apart=yes
    gather
    # One that is about to be dropped is told nothing of what changes: nobody could follow it. And a cluster's primaries vote over the
    # bus: those who encrypt it already don't hear the others.
    HEIRS=$(staying)
    STAYING="$HEIRS $(fact "$NODE_HOME/conf/node.env" PEERS)" # some may have moved already
    ! differs TLS || [ "$(fact "$NODE_HOME/conf/node.env" FAILOVER)" != cluster ] || HEIRS=''
    export STAYING HEIRS
  fi
  KEEPS_DATA=yes
  export KEEPS_DATA
  halt stop
  launch run
  [ "$apart" = no ] || return 0
  eventually "$(time_to_load)" serving || { say "the node did not become ready. Last lines of its log:"; tail -n 5 "$run/log" >&2; return 1; }
}

# In seconds. It loads what it holds, or takes all from its primary: at the pace at which it may save that before it stops.
time_to_load() {
  seconds=$(fact "$NODE_HOME/conf/node.env" STOP_SECONDS 2>/dev/null) || : # an exporter has no facts
  echo $((2 * ${seconds:-30}))
}

# As after a lost disk: the node comes back at once, with nothing.
rebirth() {
  kill -KILL "$(pid)"
  eventually 15 gone
  rm -rf "$NODE_HOME/data"
  mkdir "$NODE_HOME/data"
  launch run
}

update() {
  trim_log
  if ! running; then
    would_serve || return
    gather
    running || { launch run; return; }
  fi
  if [ -f "$NODE_HOME/conf/exporter.env" ]; then
    restart
    return 0
  fi
  # A replica has to read what its primary writes, too.
  ! differs SERVER_PROGRAM || would_serve "$deployment"/*/data || return
  status=0
  for old in "$run"/applied/*.conf; do sh "$bin/node.sh" apply "$old" || status=$?; done
  [ "$status" != 0 ] || ! differs SERVER_PROGRAM || status=3
  case $status in
    0) note_applied ;;
    3) restart ;;
    *) return "$status" ;;
  esac
}

form() {
  rm -f "$deployment/dissolved"
  revive_planned
  enlist_dropped
  sh "$bin/node.sh" form
}

# With the whole deployment going, nobody is left to hand over to; else the others have to forget the node.
delete() {
  if [ -f "$deployment/dissolved" ] || never_formed || [ -f "$NODE_HOME/conf/exporter.env" ]; then
    # With all that it started: what waits for its role has children, too.
    ! running || kill -KILL "-$(pid)" 2>/dev/null || kill -KILL "$(pid)" 2>/dev/null || :
    eventually 15 gone || say "the process is still running after SIGKILL"
  else
    halt leave
  fi
  rm -rf "$NODE_HOME" 2>/dev/null || rm -rf "$NODE_HOME" # its log may have been cut meanwhile
  rmdir "$deployment" 2>/dev/null || true
}

# What a drill that was killed cut off: a server that starts would be, too.
case $verb in create | update | delete | restart | rebirth | recover) [ ! -f "$run/cut" ] || sh "$bin/partition.sh" join "$NODE_HOME" ;; esac

case $verb in
  create | update | restart) trap '[ $? = 0 ] || diagnose "$NODE_HOME"' EXIT ;;
  form | reconcile) trap '[ $? = 0 ] || diagnose "$deployment"/*' EXIT ;;
esac

case $verb in
  create) rm -f "$deployment/dissolved"; update ;;
  run) run_node ;;
  resume) as_it_was; run_node ;;
  update) update ;;
  delete) delete ;;
  probe) probe && configured ;;
  alive) running ;;
  crash) kill -KILL "$(pid)" ;;
  freeze) kill -STOP "$(pid)" ;;
  thaw) kill -CONT "$(pid)" ;;
  restart) restart ;;
  rebirth) rebirth ;;
  revive) revive ;;
  ready) as_it_was; exec sh "$bin/node.sh" ready ;;
  recall) running || launch resume ;;
  recover) ! running || kill -CONT "$(pid)" ;;
  retire) retire ;;
  form) form ;;
  reconcile) recover_nodes; form; retire_dropped ;;
  reconciled) none_dropped; exec sh "$bin/node.sh" formed ;;
  formed) exec sh "$bin/node.sh" formed ;;
  dissolve) touch "$deployment/dissolved"; rm -rf "$NODE_HOME" "$deployment/record.json" ;;
  *) say "unknown verb $verb"; exit 2 ;;
esac
