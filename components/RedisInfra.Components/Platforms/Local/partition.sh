#!/bin/sh
# Isolates a node of the local platform from all others, although they share the loopback interface. It uses iptables and a cgroup. Processes in that cgroup
# can reach the node and nothing else.
# usage: partition.sh may|cut|join|aside HOME
#   may     exit 0 if this user can isolate a node on this machine, else print what is missing
#   cut     drop all packets to and from the node, except those of its cgroup
#   join    end the partition, if there is one
#   aside   run redis-cli on the node's side of the partition, with commands from standard input
set -eu
# shellcheck source-path=SCRIPTDIR source=environment.sh
. "${0%"${0##*/}"}./environment.sh"

VERB=$1
NODE_DIR=$2
RUN_DIR=$NODE_DIR/run
CGROUPS=$(awk '$3 == "cgroup2" { print $2; exit }' /proc/mounts)

# load_running_node: sources the running node's node.env. Sets PID, and CHAIN to the name of the iptables chain and the cgroup. The name uses the process ID,
# because two network namespaces may use the same port.
load_running_node() {
  # shellcheck source=/dev/null
  . "$RUN_DIR/applied/node.env"
  PID=$(cat "$RUN_DIR/pid")
  CHAIN=redisinfra-$PID
}

# table ARGUMENT...: runs iptables, and waits for its lock.
table() { iptables -w "$@"; }

# create_chain PORT/PEER_PORT...: creates the chain that drops the packets between these ports, but does not activate it. The peer port 0 stands for any. Allowed
# connections are marked, because the node's replies are not sent from the cgroup.
create_chain() {
  local pair peer
  table -N "$CHAIN"
  # shellcheck disable=SC2153
  table -A "$CHAIN" -p tcp -m cgroup --path "$CHAIN" --dport "$PORT" -j CONNMARK --set-mark "$PORT"
  table -A "$CHAIN" -m connmark --mark "$PORT" -j RETURN
  table -A "$CHAIN" -m cgroup --path "$CHAIN" -j DROP
  for pair in "$@"; do
    peer=${pair#*/}
    [ "$peer" != 0 ] || peer=0:65535
    table -A "$CHAIN" -p tcp --sport "${pair%/*}" --dport "$peer" -j DROP
    table -A "$CHAIN" -p tcp --sport "$peer" --dport "${pair%/*}" -j DROP
  done
}

# delete_chain: deactivates and deletes the chain. Never fails.
delete_chain() {
  table -D OUTPUT -o lo -j "$CHAIN" 2>/dev/null || :
  table -F "$CHAIN" 2>/dev/null || :
  table -X "$CHAIN" 2>/dev/null || :
}

# create_cgroup: creates the node's cgroup.
create_cgroup() { mkdir -p "$CGROUPS/$CHAIN"; }

# enter CGROUP PID...: moves the processes into the cgroup. Ignores processes that have just exited.
enter() {
  local entered process
  entered=$1
  shift
  for process in "$@"; do echo "$process" >"$CGROUPS$entered/cgroup.procs" 2>/dev/null || :; done
}

# delete_cgroup CGROUP: moves the processes to CGROUP, and deletes the node's cgroup. A process that starts or exits meanwhile keeps the cgroup busy, so it
# tries again. Never fails, because the cgroup has no effect without the chain.
delete_cgroup() {
  local tries
  tries=20
  while [ -d "$CGROUPS/$CHAIN" ] && [ "$tries" -gt 0 ]; do
    # shellcheck disable=SC2046
    enter "$1" $(cat "$CGROUPS/$CHAIN/cgroup.procs")
    rmdir "$CGROUPS/$CHAIN" 2>/dev/null || sleep 0.1
    tries=$((tries - 1))
  done
}

# processes: prints the IDs of the node's processes. Its server is their session leader, unless an update started them (protection.sh).
processes() {
  local stat line
  grep -lszxF "REDISINFRA_SERVER=$PID" /proc/[0-9]*/environ | sed 's/[^0-9]//g'
  for stat in /proc/[0-9]*/stat; do
    { read -r line <"$stat"; } 2>/dev/null || continue
    # shellcheck disable=SC2086
    set -- ${line##*)}
    [ "$4" != "$PID" ] || { stat=${stat%/stat} && echo "${stat##*/}"; }
  done
}

# ports: prints PORT/PEER_PORT for the server's listening and outgoing sockets. The kernel gives an outgoing port to other processes too, for other destinations.
ports() {
  local sockets file port peer
  sockets=$(for file in "/proc/$PID"/fd/*; do readlink "$file" || :; done | sed -n 's/^socket:\[\(.*\)\]$/\1/p' | tr '\n' ' ')
  cat /proc/net/tcp /proc/net/tcp6 2>/dev/null |
    awk -v own="$sockets" '
      BEGIN { split(own, list, " "); for (i in list) mine[list[i]] = 1 }
      $10 in mine { sub(/.*:/, "", $2); sub(/.*:/, "", $3); ports[$2 " " $3] = $2; if ($3 == "0000") listening[$2] = 1 }
      END { for (pair in ports) if (pair ~ / 0000$/ || !(ports[pair] in listening)) print pair }' |
    while read -r port peer; do printf '%d/%d\n' "0x$port" "0x$peer"; done
}

# may: implements the verb, by creating and deleting a trial chain and cgroup.
may() {
  local status
  load_running_node
  [ -n "$CGROUPS" ] || { echo "cgroup v2 is not mounted" >&2 && exit 1; }
  command -v iptables >/dev/null || { echo "iptables is not installed" >&2 && exit 1; }
  create_cgroup
  delete_chain
  status=0
  (create_chain "$PORT/0") || status=$?
  delete_chain
  # Ignore a failure, because a client may still be in the cgroup.
  rmdir "$CGROUPS/$CHAIN" 2>/dev/null || :
  return "$status"
}

# cut: implements the verb. Records the chain's name and the node's previous cgroup in run/cut.
cut() {
  local own process
  load_running_node
  [ ! -f "$RUN_DIR/cut" ] || join
  printf '%s\n%s\n' "$CHAIN" "$(sed -n 's/^0:://p' "/proc/$PID/cgroup")" >"$RUN_DIR/cut"
  create_cgroup
  # shellcheck disable=SC2046
  create_chain $(ports)
  own=$(processes)
  # shellcheck disable=SC2086
  enter "/$CHAIN" $own
  # End the node's redis-cli processes, so that they reconnect from inside the cgroup.
  for process in $own; do
    case $(cat "/proc/$process/comm" 2>/dev/null) in *-cli) kill "$process" 2>/dev/null || : ;; esac
  done
  table -I OUTPUT -o lo -j "$CHAIN"
}

# join: implements the verb. Fails if the chain cannot be removed.
join() {
  local before
  [ -f "$RUN_DIR/cut" ] || return 0
  { read -r CHAIN && read -r before; } <"$RUN_DIR/cut"
  delete_chain
  if table -n -L "$CHAIN" >/dev/null 2>&1; then
    echo "the iptables chain $CHAIN could not be removed and still drops the packets of ${RUN_DIR%/run}" >&2
    return 1
  fi
  delete_cgroup "$before"
  rm -f "$RUN_DIR/cut"
}

# aside: implements the verb. Replaces this shell with redis-cli.
aside() {
  load_running_node
  create_cgroup
  enter "/$CHAIN" $$
  NODE_HOME=$NODE_DIR CONF_DIR=$RUN_DIR/applied exec sh "$(dirname "$0")/node.sh" client
}

case $VERB in
  may | cut | join | aside) "$VERB" ;;
  *) sed -n 's/^# usage: //p' "$0" >&2 && exit 2 ;;
esac
