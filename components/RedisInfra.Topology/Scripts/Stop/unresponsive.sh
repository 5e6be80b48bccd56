# shellcheck shell=sh
# Decides whether a node may be stopped when its server does not accept commands, and so can neither switch over nor be told to save.
#
# After 10 s without a normal answer, the answer to PING decides. A loading server is stopped, because its files have
# all the data. One that rejects the password or the certificate gets SIGTERM if it saves on that signal, or if another
# node has the data. One that is silent, busy or at maxclients is stopped only if another node has the data.
#
# Another node has the data if the server is a replica of the current primary, or a former primary that an automatic
# failover has replaced. That is never true for the current primary, because its replicas may be behind.

# await_server: waits until the node's own server accepts commands. Otherwise it fails, with CONDITION as in server-condition.sh, or "down" if no server runs.
# Sets WAIT_START and the variables of connect_as_started.
await_server() {
  local pid
  WAIT_START=$(now)
  until connect_as_started; do
    if server_is_gone || { pid=$(server_pid) && grep -qsF node.sh "/proc/$pid/cmdline"; }; then CONDITION=down; fi
    case $CONDITION in down | loading) return 1 ;; esac
    if waited "${ANSWER_SECONDS:-10}"; then
      # A server whose network is cut still answers on the loopback interface.
      [ "$LOOPBACK" = "$HOST" ] || { diagnose "$LOOPBACK:$PORT" && [ "$CONDITION" != serving ]; } || CONDITION=refused
      return 1
    fi
    sleep 0.2
  done
}

# may_signal: whether SIGTERM is safe in this CONDITION. A server that rejects us needs the restart, and saves first. A busy, full or silent one may recover.
may_signal() {
  case $CONDITION in denied | refused) ! saves_on_sigterm || return 0 ;; esac
  may_kill
}

# may_kill: whether the process holds nothing that is not also in its files or on another node.
may_kill() {
  case $NODE_KIND/$CONDITION in sentinel/* | */down | */loading) return 0 ;; esac
  primary_has_data
}

# saves_on_sigterm: whether SIGTERM would leave the data on disk, judged by the configuration that the server runs with. A server that fails to save keeps
# running.
saves_on_sigterm() { grep -qs -e '^save [1-9]' -e '^shutdown-on-sigterm save' "$DATA_DIR/redis.conf" || has_current_aof; }

# has_current_aof: whether the AOF is on and holds the node's current data.
has_current_aof() { [ "$(persistence_on_disk)" = aof ] && ! aof_is_outdated && grep -qs '^appendonly yes' "$DATA_DIR/redis.conf"; }

# primary_has_data: whether another node is the primary for this node's data, because this node is its replica or was replaced by a failover.
# Replicas of this node do not count, because they may be behind.
primary_has_data() {
  local candidates candidate reply
  if [ "$FAILOVER" = cluster ]; then
    ! grep -qs ' myself,master .* connected$' "$DATA_DIR/nodes.conf" || return 0 # it has no slots
    candidates=$(shard_peers)
  else
    candidates=$PEERS
  fi
  for candidate in $candidates; do
    reply=$(info "$candidate") || continue
    is_primary "$reply" || continue
    ! was_replica "$DATA_DIR" || return 0
    case $FAILOVER in sentinel | cluster) ! holds_data "$reply" || return 0 ;; esac
  done
  return 1
}
