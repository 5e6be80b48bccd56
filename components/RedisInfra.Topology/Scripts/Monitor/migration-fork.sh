# shellcheck shell=sh
# Part of the loop beside a cluster node. It cleans up after a broken slot migration.

# end_stuck_fork: ends the fork that Valkey leaves behind if it cannot write to a migration's target. No command ends
# that fork, and until it exits the server cannot save, rewrite its AOF or give a replica a full sync.
end_stuck_fork() {
  local forks status server fork
  # The list comes first, so that it cannot have the fork of a later migration.
  forks=$(grep -ls slot-migration-to-target /proc/[0-9]*/cmdline | cut -d / -f 3)
  status=$(move_status "$LOOPBACK:$PORT") || return 0
  server=$(field "$status" stuck_pid)
  for fork in ${server:+$forks}; do
    grep -qs "^PPid:.$server\$" "/proc/$fork/status" || continue
    log "ending process $fork, which a broken slot migration left behind and which blocks saves [migration-fork-ended]"
    # The server cancels its own forks with this signal.
    kill -USR1 "$fork" 2>/dev/null || :
  done
}
