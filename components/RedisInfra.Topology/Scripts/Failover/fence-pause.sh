# shellcheck shell=sh disable=SC2046,SC2086
# Part of the loop beside a data node. It fences a primary that is replaced while its server is paused, as by a slow
# command or a stalled disk, before that server resumes.
#
# A resumed server runs everything that has arrived on any connection, and only then sends the replies. No command can
# get ahead of the waiting writes, but one that closes their connections keeps them from being acknowledged.
#
# The loop notices a pause through a tick every two seconds. Once the voters begin a failover, it sends CLIENT KILL on
# its open connection, and then closes the write gate. The connection carries one command at a time, so this fails if
# the pause begins between a sample and its heartbeat.

# How long one tick may watch the voters. A server that stays paused gets another tick.
PAUSE_WATCH_SECONDS=10

# print_ticks PID: prints "tick:PID" until that server has ended, because a paused server gives no samples. A pause must
# be noticed within the detection time.
print_ticks() {
  local seconds=2
  [ "${FENCE_SECONDS-}" != 2 ] || seconds=1
  while sleep "$seconds" >/dev/null && kill -0 "$1"; do echo "tick:$1"; done 2>/dev/null
}

# on_tick PID: starts no process while samples arrive. Sets CLOSED_FOR, so that the next sample opens the gate again if
# the failover has not happened after all.
on_tick() {
  [ "$MOST_ACKNOWLEDGED" -gt 0 ] && [ -z "$CLOSED_FOR" ] && has_paused 2 || return 0
  (load node && await_failover_of_paused_server) || return 0
  # The connection would otherwise lead to this node's next server.
  kill -0 "$1" 2>/dev/null || return 0
  # The client sends the second command only after the first one's reply. Applications take longer to log in again.
  # This also closes the loop's and the sentinels' connections, for which a full server might have no room again.
  [ "${WAS_FULL-}" = yes ] || tell_server CLIENT KILL TYPE normal
  fence superseded
}

# await_failover_of_paused_server: waits until the voters replace this primary. Fails if they hear from it, or cannot be
# asked. Sets WAIT_START, and the variables of the two functions below.
await_failover_of_paused_server() {
  WAIT_START=$(now)
  case $FAILOVER in
    sentinel) await_sentinels_failover ;;
    cluster) await_cluster_failover ;;
    *) return 1 ;;
  esac
}

# await_sentinels_failover: the same with sentinels. Sets the variables of observe_sentinels.
await_sentinels_failover() {
  # A primary that has just switched over falls silent when it saves its data and stops.
  ! grep -q '^replicaof ' "$DATA_DIR/redis.conf" || return 1
  observe_sentinels
  until is_superseded "$ME"; do
    most_sentinels_answer && [ "$WITNESSES" -lt "$MAJORITY" ] || return 1
    ! waited "$PAUSE_WATCH_SECONDS" || return 1
    if [ "$PRIMARY_DOUBTED" = yes ]; then sleep 0.1; else sleep 0.3; fi
    observe_sentinels '' "$ANSWERING"
  done
}

# await_cluster_failover: the same in a cluster, where an election follows once a replica sees its primary marked as
# failed. Sets FORMER_ID, PEERS and the variables of read_peer_view.
await_cluster_failover() {
  read_former_id
  [ -n "$FORMER_ID" ] || return 1
  PEERS=$(shard_peers)
  while read_peer_view && ! waited "$PAUSE_WATCH_SECONDS"; do
    # The third column has the flags, and the fifth the time of an unanswered ping.
    set -- $(echo "$PEER_VIEW" | grep "^$FORMER_ID " | cut -d ' ' -f 3,5)
    if has_flag "${1-}" fail; then return 0; fi
    [ "${2:-0}" != 0 ] || return 1
    sleep 0.2
  done
  return 1
}
