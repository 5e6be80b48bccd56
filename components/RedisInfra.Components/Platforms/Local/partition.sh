#!/bin/sh
# Cuts a node of the local platform off from all others, though they share the loopback device: by iptables and a control group, whose
# processes talk with the node and with nobody else.
# usage: partition.sh may|cut|join|aside HOME
#   may     exit 0 where this user may cut a node off here, else say what is missing
#   cut     drop all packets to the node and from it, but for those of its control group
#   join    end that; nothing where nothing is cut
#   aside   a redis-cli on the node's side, from its standard input
set -eu

verb=$1
home=$2
run=$home/run
groups=$(awk '$3 == "cgroup2" { print $2; exit }' /proc/mounts)

# Who runs, and how it is reached; the process names the chain and the group, since ports of two network namespaces may be the same.
known() {
  # shellcheck source=/dev/null
  . "$run/applied/node.env"
  pid=$(cat "$run/pid")
  name=redisinfra-$pid
}

table() { iptables -w "$@"; }

# Of a chain that nobody passes yet. A connection is known by its mark in both directions: what the node answers isn't sent from the group.
rules() {
  table -N "$name"
  # shellcheck disable=SC2153
  table -A "$name" -p tcp -m cgroup --path "$name" --dport "$PORT" -j CONNMARK --set-mark "$PORT"
  table -A "$name" -m connmark --mark "$PORT" -j RETURN
  table -A "$name" -m cgroup --path "$name" -j DROP
  for port in "$@"; do
    table -A "$name" -p tcp --sport "$port" -j DROP
    table -A "$name" -p tcp --dport "$port" -j DROP
  done
}

unrule() {
  table -D OUTPUT -o lo -j "$name" 2>/dev/null || :
  table -F "$name" 2>/dev/null || :
  table -X "$name" 2>/dev/null || :
}

group() { mkdir -p "$groups/$name"; }

# enter GROUP PROCESS...: one that has just ended needs none.
enter() {
  entered=$1
  shift
  for process in "$@"; do echo "$process" >"$groups$entered/cgroup.procs" 2>/dev/null || :; done
}

# The node's processes: its server is the leader of a session.
processes() {
  for stat in /proc/[0-9]*/stat; do
    { read -r line <"$stat"; } 2>/dev/null || continue
    # shellcheck disable=SC2086
    set -- ${line##*)}
    [ "$4" != "$pid" ] || { stat=${stat%/stat} && echo "${stat##*/}"; }
  done
}

# Of the server's sockets, those that listen and those by which it reached others.
ports() {
  sockets=$(for file in "/proc/$pid"/fd/*; do readlink "$file" || :; done | sed -n 's/^socket:\[\(.*\)\]$/\1/p' | tr '\n' ' ')
  cat /proc/net/tcp /proc/net/tcp6 2>/dev/null |
    awk -v own="$sockets" 'BEGIN { split(own, list, " "); for (i in list) mine[list[i]] = 1 } $10 in mine { sub(/.*:/, "", $2); print $2 }' |
    sort -u | while read -r port; do printf '%d\n' "0x$port"; done
}

may() {
  known
  [ -n "$groups" ] || { echo "cgroup v2 is not mounted" >&2 && exit 1; }
  command -v iptables >/dev/null || { echo "iptables is not installed" >&2 && exit 1; }
  group
  unrule
  status=0
  (rules "$PORT") || status=$?
  unrule
  rmdir "$groups/$name" 2>/dev/null || : # somebody's client may be there
  return "$status"
}

cut() {
  known
  [ ! -f "$run/cut" ] || join
  printf '%s\n%s\n' "$name" "$(sed -n 's/^0:://p' "/proc/$pid/cgroup")" >"$run/cut"
  group
  # shellcheck disable=SC2046
  rules $(ports)
  own=$(processes)
  # shellcheck disable=SC2086
  enter "/$name" $own
  # What is connected from outside the group is connected anew, from within it.
  for process in $own; do
    case $(cat "/proc/$process/comm" 2>/dev/null) in *-cli) kill "$process" 2>/dev/null || : ;; esac
  done
  table -I OUTPUT -o lo -j "$name"
}

join() {
  [ -f "$run/cut" ] || return 0
  { read -r name && read -r before; } <"$run/cut"
  unrule
  if table -n -L "$name" >/dev/null 2>&1; then
    echo "the iptables chain $name could not be removed and still drops the packets of ${run%/run}" >&2
    return 1
  fi
  if [ -d "$groups/$name" ]; then
    # shellcheck disable=SC2046
    enter "$before" $(cat "$groups/$name/cgroup.procs")
    rmdir "$groups/$name"
  fi
  rm -f "$run/cut"
}

aside() {
  known
  group
  enter "/$name" $$
  NODE_HOME=$home CONF_DIR=$run/applied exec sh "$(dirname "$0")/node.sh" client
}

case $verb in
  may | cut | join | aside) "$verb" ;;
  *) sed -n 's/^# usage: //p' "$0" >&2 && exit 2 ;;
esac
