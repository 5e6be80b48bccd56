# shellcheck shell=sh
# Some servers replay the transactions of an AOF with the rights of the user `default`, and silently skip the commands that it may not run (redis/redis#14541,
# valkey-io/valkey#3983). Such an AOF is first rewritten by a server without users, which no client can reach. The result has data instead of commands.
#
# That slows the start, because the data is loaded twice, and needs disk space for a second copy. The node does not
# answer its peers meanwhile. A primary that starts at the same time may give up waiting for it, and then overwrites the
# node's data even if that was newer.

# protect_aof_transactions: runs after write_conf. Exits if the server would drop writes, and the AOF cannot be rewritten.
protect_aof_transactions() {
  [ "$AUTH" = yes ] && replays_as_default_user && aof_has_denied_commands || return 0
  log "rewriting the append-only file, because this server would skip the commands in it that the user default may not run [aof-rewritten]"
  rewrite_aof_privately && return
  log "the append-only file could not be rewritten, so the server was not started and no data was lost. Free disk space, or fix the error above [aof-rewrite-failed]"
  # Each attempt adds a file, so back_off_after_failed_starts does not see a repetition.
  sleep 10 >/dev/null 2>&1 9>&-
  exit 1
}

# replays_as_default_user: whether SERVER may have that fault. Only Redis 8.8 and later are known not to have it.
replays_as_default_user() {
  case $("$SERVER" --version) in 'Redis server v='8.[89].* | 'Redis server v='8.[1-9][0-9].* | 'Redis server v='9.*) return 1 ;; esac
}

# aof_has_denied_commands: whether the server loads an AOF that has a transaction, and a command that `default` may not run. A value can pass for a command,
# which costs only time.
aof_has_denied_commands() {
  local disabled
  grep -q '^appendonly yes' "$DATA_DIR/redis.conf" || return 1
  set -- "$DATA_DIR"/appendonlydir/*.aof "$DATA_DIR/appendonly.aof"
  LC_ALL=C grep -aiqsx "MULTI$CR" "$@" || return 1
  disabled=$(sed -n 's/^user default //p' "$SECRETS_DIR/users.acl" | tr ' ' '\n' | sed -n 's/^-\([^@|][^|]*\).*/|\1/p' | tr -d '\n')
  # The categories of a module's commands are not known here.
  grep -q '^loadmodule ' "$DATA_DIR/redis.conf" || LC_ALL=C grep -Eaiqsx "($DANGEROUS_WRITES$disabled)$CR" "$@"
}

# rewrite_aof_privately: loads and rewrites the AOF in a server that has only a Unix socket, or fails. The server replaces the files only once the new ones are
# complete. As a subshell, this also ends that server if the node's own process is killed.
rewrite_aof_privately() (
  local directory server reply outdated=no
  ! aof_is_outdated || outdated=yes
  directory=$(mktemp -d 2>/dev/null || mktemp -d "$NODE_HOME/replay.XXXXXX") || exit 1
  {
    grep -Ev '^(aclfile|replicaof|master|save |shutdown-|cluster-|tls-)' "$DATA_DIR/redis.conf"
    printf '%s\n' 'port 0' "unixsocket \"$directory/socket\"" 'save ""' 'maxmemory 0' 'auto-aof-rewrite-percentage 0' 'aof-use-rdb-preamble yes' 'loglevel warning'
  } | "$SERVER" - >&2 &
  server=$!
  # shellcheck disable=SC2064 # the variables are gone when the trap runs
  trap "kill $server 2>/dev/null; wait; rm -rf '$directory'" EXIT
  # The server refuses the command while it loads.
  until "$CLI" -s "$directory/socket" -e BGREWRITEAOF >/dev/null 2>&1; do
    kill -0 "$server" 2>/dev/null && ! has_field "$("$CLI" -s "$directory/socket" INFO persistence 2>/dev/null)" aof_last_bgrewrite_status:err || exit 1
    sleep 0.1
  done
  while reply=$("$CLI" -s "$directory/socket" INFO persistence) && has_field "$reply" aof_rewrite_in_progress:1; do sleep 0.1; done
  # The new files are as outdated as the old ones were.
  [ "$outdated" = no ] || touch "$DATA_DIR/$TEMP_AOF"
  has_field "$reply" aof_last_bgrewrite_status:ok
)
