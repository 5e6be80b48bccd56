# shellcheck shell=sh disable=SC1091
# A node as process 1 of a container: the server as its child, so that a request to stop hands over first.

run() {
  server=
  trap stopping TERM INT
  # Its files outlive it: another container goes on with what it holds, also where nothing is kept while it runs.
  export KEEPS_DATA=yes
  sh "$0" start &
  server=$!
  status=0
  wait "$server" || status=$?
  exit "$status"
}

# The files may have changed since the start, so a process of its own reads them.
stopping() {
  trap '' TERM INT
  verb=$(how_to_stop)
  while :; do
    status=0
    sh "$0" "$verb" || status=$?
    [ "$status" = 4 ] || break # it can't save yet, and has what nobody else has
    [ "$verb" = stop ] || { verb=stop && continue; } # nor can it leave: but its files stay
    sleep 1
  done
  [ "$status" = 0 ] || say "the graceful shutdown failed; sending SIGTERM to the server"
  kill "$server" 2>/dev/null || :
  wait "$server" || :
  exit 0
}

# A node that the deployment's plan no longer has won't return: the others forget it.
how_to_stop() (
  [ -n "${DEPLOYMENT_HOME-}" ] || { echo stop && exit 0; } # in a trap its status would be that of the signal
  load node # it may be planned with another address
  . "$DEPLOYMENT_HOME/conf/deployment.env"
  if within "$ME" "$NODES $SENTINELS"; then echo stop; else echo leave; fi
)
