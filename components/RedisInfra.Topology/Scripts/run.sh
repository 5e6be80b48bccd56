# shellcheck shell=sh disable=SC1091
# A node as process 1 of a container: the server as its child, so that a request to stop hands over first.

run() {
  await_configuration
  server=
  trap stopping TERM INT
  # Its files outlive it: another container goes on with what it holds, also where nothing is kept while it runs.
  export KEEPS_DATA=yes
  sh "$0" start &
  server=$!
  status=0
  wait "$server" || status=$?
  [ "$status" != 137 ] || say "the server was ended by SIGKILL, which usually comes from the kernel's OOM killer [killed]"
  exit "$status"
}

# await_configuration: a container that exited would be restarted after a growing delay, and the update that repairs its files could not enter it.
await_configuration() {
  trap 'exit 0' TERM INT
  (load_complete) || until (load_complete) 2>/dev/null; do sleep 1; done
  load_facts node
}

# The files may have changed since the start, so a process of its own reads them.
stopping() {
  trap '' TERM INT
  verb=$(how_to_stop) || verb=stop # damaged files must not end the container before the server has saved
  while :; do
    status=0
    sh "$0" "$verb" || status=$?
    [ "$status" = 4 ] || break # it can't save yet, and has what nobody else has
    [ "$verb" = stop ] || { verb=stop && continue; } # nor can it leave: but its files stay
    sleep 1
  done
  [ "$status" = 0 ] || say "the container is being stopped, so the server gets SIGTERM and saves its data if it can"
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
