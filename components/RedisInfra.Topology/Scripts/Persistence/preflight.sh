# shellcheck shell=sh
# The verbs with which Docker and `local` test a new server and configuration on the data, before they stop a node.

# readable PATH...: takes data directories and configuration files. Logs the reason and fails if a node could not read its only copy of the data, or would not
# start. Sets LOG_PREFIX to each path, as the log prefix.
readable() {
  for LOG_PREFIX in "$@"; do
    if [ -f "$LOG_PREFIX" ]; then accepts_conf "$LOG_PREFIX" || return 1; else can_start_from "$LOG_PREFIX" || { log "$TOO_NEW_MESSAGE" && return 1; }; fi
  done
}

# accepts_conf FILE: whether the installed server would start with this configuration. Logs the reason if not. The server parses up to the first unknown
# directive, so one is appended. It has no value, because Redis 8 would take it for a module's setting and start.
accepts_conf() {
  local server error
  server=$(installed server) || return 0
  error=$("$server" "$1" --end-of-file 2>&1 | sed -n '/^>>> /,$p') || :
  case $error in
    ">>> 'end-of-file"* | '') ;;
    *) log "the server would not start with this configuration: $(echo "$error" | sed 's/^>>> //' | tr '\n' ' ')[config-rejected]" && return 1 ;;
  esac
  loads_modules "$1"
}

# loads_modules FILE: whether the installed server can load the modules of that configuration. Logs the reason if not. The server loads modules before its ACL
# file, so a missing ACL file makes it exit afterwards. It also gets the extra directives, because Redis 8 rejects an unknown name only once
# no module has claimed it.
loads_modules() {
  local known lines server directory error
  known=$(echo "$KNOWN_DIRECTIVES" | tr ' ' '|')
  lines=$(sed -En -e '/^loadmodule /p' -e "/^($known) /d" -e '/^[a-z]/p' "$1")
  [ -n "$lines" ] && server=$(installed server) || return 0
  directory=$(mktemp -d)
  error=$(printf '%s\n' "$lines" 'port 0' "unixsocket $directory/socket" 'aclfile /dev/null/none' | "$TIMEOUT" 60 "$server" - 2>&1 |
    grep -e 'failed to load' -e "Can't load module" -e ' >>> ' -e 'Module Configuration') || :
  rm -rf "$directory"
  [ -z "$error" ] || { log "the server would not start with this configuration: $(echo "$error" | sed 's/^.* # //' | tr '\n' ' ')[config-rejected]" && return 1; }
}

# modules_of FILE: prints the paths of the modules that the configuration loads.
modules_of() { sed -n 's/^loadmodule \([^ ]*\).*/\1/p' "$1" | tr '\n' ' '; }

# narrows: whether the planned configuration lacks a module or a database of the last started server. A module at another path counts as removed, because it
# may be a different one.
narrows() {
  local module
  [ -f "$DATA_DIR/redis.conf" ] || return 1
  for module in $(modules_of "$DATA_DIR/redis.conf"); do within "$module" "$(modules_of "$CONF_DIR/redis.conf")" || return 0; done
  drops_databases
}

# snapshot: prints an RDB snapshot of the running server. It also rewrites the AOF, so that the node's files no longer refer to deleted keys. Changes the
# variables of connect_as_started.
snapshot() {
  local reply
  connect_as_started
  save_now "$ME"
  reply=$(own_info)
  if has_field "$reply" aof_enabled:1; then rewrite_aof; fi
  cat "$DATA_DIR/dump.rdb"
  [ "$PERSISTENCE_MODE" != none ] || rm -f "$DATA_DIR/dump.rdb"
}

# rewrite_aof: rewrites the AOF and waits for that, or fails. A rewrite that is already running may have begun too early, so it does not count.
rewrite_aof() {
  local reply
  await_rewrite >/dev/null
  # This fails if the server has just begun a rewrite itself. Any other failure is reported below.
  call "$ME" BGREWRITEAOF >/dev/null || :
  reply=$(await_rewrite)
  aof_is_complete "$reply" || { log "cannot rewrite the append-only file; see the server log for the cause" && return 1; }
}

# await_rewrite: waits until no AOF rewrite is running or scheduled. Prints the last INFO. Fails if the server does not answer.
await_rewrite() {
  local reply DEADLINE STALL_SECONDS COUNTERS METERED_AT
  begin_wait "$SAVE_STALL_SECONDS"
  while reply=$(own_info) || return 1; do
    has_field "$reply" aof_rewrite_in_progress:1 || has_field "$reply" aof_rewrite_scheduled:1 aof_last_bgrewrite_status:ok || break
    pause_for_save "$ME" || return 1
  done
  printf '%s\n' "$reply"
}

# loadable FILE: whether a server with the modules and databases of this configuration can load the snapshot on standard input. Logs the remedy if not.
loadable() {
  # shellcheck disable=SC2046
  sh "$SCRIPTS/rehearse.sh" --databases "$(databases_of "$1")" $(sed -n 's/^loadmodule /--&/p' "$1") >/dev/null && return
  echo "the node was not restarted because it could not load its data with the new modules and databases." \
    "Keep the removed module or databases, or delete their keys first [data-unloadable]" >&2
  return 1
}
