#!/bin/sh
# Controls one stock Redis server or sentinel for the benchmarks. It imitates what other charts and operators do when a node starts and stops.
# usage: plain.sh start|crash|restart|cut|join|aside HOME     HOME holds facts and conf
# `cut` drops all packets from and to HOST, so it needs a node with an address of its own, in a network namespace of its own.
set -eu

home=$2
# shellcheck source=/dev/null
. "$home/facts"

ask() {
  asked=$1
  shift
  timeout 2 redis-cli -p "$asked" "$@" 2>/dev/null
}

# named_by SENTINEL: prints the primary's host and port according to that sentinel, or nothing if it does not answer.
named_by() { ask "$1" SENTINEL GET-MASTER-ADDR-BY-NAME mymaster | paste -s -d ' '; }

# primary: prints the primary's host and port according to the sentinels, or those of the first node if no sentinel answers.
primary() {
  for sentinel in $SENTINELS; do
    named=$(named_by "$sentinel")
    [ -z "$named" ] || { echo "$named" && return; }
  done
  echo "${FIRST_HOST:-127.0.0.1} $FIRST"
}

role() { ask "$PORT" ROLE | sed -n 1p; }

serves() {
  case $KIND/$(role) in
    data/slave) [ "$(ask "$PORT" ROLE | sed -n 4p)" = connected ] ;;
    data/master | sentinel/*) [ "$(ask "$PORT" PING)" = PONG ] ;;
    *) return 1 ;;
  esac
}

# eventually SECONDS COMMAND...: repeats the command until it succeeds, and fails after about SECONDS.
eventually() {
  tries=$(($1 * 10))
  shift
  until "$@"; do
    tries=$((tries - 1))
    [ "$tries" -gt 0 ] || return 1
    sleep 0.1
  done
}

gone() { ! kill -0 "$(cat "$home/pid")" 2>/dev/null; }

start() {
  cp "$home/conf" "$home/running.conf"
  set --
  if [ "$KIND" = sentinel ]; then
    set -- --sentinel
  elif [ -n "$SENTINELS" ]; then
    address=$(primary)
    [ "${address#* }" = "$PORT" ] || echo "replicaof $address" >>"$home/running.conf"
  fi
  (cd "$home" && exec setsid redis-server running.conf "$@" >>log 2>&1 </dev/null) &
  echo $! >"$home/pid"
  eventually 60 serves
}

# moved: whether the first sentinel that answers names another node as the primary.
moved() { [ "$(primary | sed 's/.* //')" != "$PORT" ]; }

# moved_for_all: whether no sentinel names this node as the primary.
moved_for_all() { ! for sentinel in $SENTINELS; do named_by "$sentinel"; done | grep -q " $PORT\$"; }

demoted() { [ "$(role)" = slave ]; }

replica_port() { ask "$PORT" ROLE | sed -n 4p; }

# hand_over: switches over before a primary stops. With sentinels, HANDOVER is `failover`, or `pause` to pause writes first. In a cluster it is `request`, or
# `await` to wait for the result too.
hand_over() {
  [ "$HANDOVER" != none ] && [ "$(role)" = master ] || return 0
  case $HANDOVER in
    failover | pause)
      [ "$HANDOVER" != pause ] || ask "$PORT" CLIENT PAUSE 22000 WRITE
      ask "${SENTINELS%% *}" SENTINEL FAILOVER mymaster
      eventually 20 moved || :
      ;;
    request | await)
      ask "$(replica_port)" CLUSTER FAILOVER
      [ "$HANDOVER" != await ] || eventually 20 demoted || :
      ;;
  esac
}

restart() {
  if gone; then
    # Otherwise the node could start as a second primary beside the promoted replica.
    eventually 20 moved_for_all || :
  else
    hand_over
    kill -TERM "$(cat "$home/pid")"
    eventually 30 gone
    sleep "$AWAY"
  fi
  start
}

# crash: kills the server. If HANDOVER is `forced`, it also forces a failover at once, which no failure detection can beat.
crash() {
  if [ "$HANDOVER" != forced ]; then
    set --
  elif [ -n "$SENTINELS" ]; then
    set -- "${SENTINELS%% *}" SENTINEL FAILOVER mymaster
  else
    set -- "$(replica_port)" CLUSTER FAILOVER FORCE
  fi
  kill -KILL "$(cat "$home/pid")"
  [ $# -eq 0 ] || ask "$@"
}

# drop_rules -I|-D: inserts or deletes the rules that isolate the node. It stays reachable at 127.0.0.1, which is its side of the partition.
drop_rules() {
  iptables -w "$1" OUTPUT -s "$HOST" -j DROP
  iptables -w "$1" OUTPUT -d "$HOST" -j DROP
}

case $1 in
  start | restart | crash) "$1" ;;
  cut) drop_rules -I ;;
  join) drop_rules -D ;;
  aside) exec redis-cli -p "$PORT" ;;
  *) sed -n 's/^# usage: //p' "$0" >&2 && exit 2 ;;
esac
