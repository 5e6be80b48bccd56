#!/bin/sh
# Runs a stack's Prometheus on this machine. conf/arguments has an argument a line.
# usage: prometheus.sh VERB HOME
set -eu
umask 077

verb=$1
NODE_HOME=$2
bin=$(dirname "$0")
# shellcheck source-path=SCRIPTDIR/../../../RedisInfra.Topology/Scripts source=lib.sh
. "$bin/lib.sh"
# shellcheck source-path=SCRIPTDIR source=process.sh
. "$bin/process.sh"

run_prometheus() {
  hold
  set --
  while read -r argument; do set -- "$@" "$argument"; done <"$NODE_HOME/conf/arguments"
  exec prometheus "$@"
}

# Before it is ready it answers no query.
answers() { promtool query instant "http://$(sed -n 's/^--web.listen-address=//p' "$NODE_HOME/conf/arguments")" 1 >/dev/null 2>&1; }

settled() { gone || answers; }

serve() {
  launch run
  eventually 60 settled || { say "Prometheus does not answer. Last lines of its log:"; tail -n 5 "$run/log" >&2; return 1; }
  running || { say "Prometheus exited during startup. Last lines of its log:"; tail -n 5 "$run/log" >&2; return 1; }
}

halt() {
  running || return 0
  kill "$(pid)"
  ended
}

# It reads its rules and targets anew while it runs, its arguments only at its start.
update() {
  if running && cmp -s "$run/applied/arguments" "$NODE_HOME/conf/arguments"; then
    trim_log
    serve
    kill -HUP "$(pid)"
  else
    halt
    serve
  fi
}

case $verb in
  create | update) update ;;
  run) run_prometheus ;;
  probe) probe ;;
  delete) halt; rm -rf "$NODE_HOME"; rmdir "$(dirname "$NODE_HOME")" 2>/dev/null || true ;;
  *) say "unknown verb $verb"; exit 2 ;;
esac
