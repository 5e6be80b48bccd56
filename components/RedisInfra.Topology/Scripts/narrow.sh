# shellcheck shell=sh disable=SC2154
# A configuration without a module, or with fewer databases, than a server has had. Its keys may need them; and its append-only file does even after these
# are deleted, until it is rewritten.

# databases_of FILE
databases_of() {
  databases=$(sed -n 's/^databases //p' "$1" | tail -n 1)
  echo "${databases:-16}"
}

# modules_of FILE: their paths.
modules_of() { sed -n 's/^loadmodule \([^ ]*\).*/\1/p' "$1" | tr '\n' ' '; }

drops_databases() {
  grep -qs '^databases ' "$DATA_DIR/redis.conf" "$CONF_DIR/redis.conf" && [ -f "$DATA_DIR/redis.conf" ] &&
    [ "$(databases_of "$CONF_DIR/redis.conf")" -lt "$(databases_of "$DATA_DIR/redis.conf")" ]
}

# narrows: whether the next server lacks something of the last one. A module at another path may be the same, or not.
narrows() {
  [ -f "$DATA_DIR/redis.conf" ] || return 1
  for module in $(modules_of "$DATA_DIR/redis.conf"); do within "$module" "$(modules_of "$CONF_DIR/redis.conf")" || return 0; done
  drops_databases
}

# logs_dropped_database: a server that reads such a log skips the command that names it, and carries what follows out on other keys: a FLUSHDB, too.
logs_dropped_database() {
  drops_databases || return 1
  highest=$(logged_databases | sort -nu | tail -n 1)
  [ "${highest:-0}" -ge "$(databases_of "$CONF_DIR/redis.conf")" ]
}

# logged_databases: the numbers that the log's commands name, a line each. A command is logged as its client spelled it: *WORDS, then $LENGTH and
# a word in turn, each a line.
logged_databases() {
  number='[$][0-9]+ ([0-9]{1,9})'
  cat "$DATA_DIR"/appendonlydir/*.aof 2>/dev/null | grep -a -i -E -B 2 -A 10 "^(SELECT|SWAPDB|MOVE|COPY)$CR" |
    tr -cd '\n -~' | tr '[:lower:]' '[:upper:]' | sed "s/^[*][0-9]*\$/$CR/" | tr '\n\r' ' \n' |
    sed -n -E -e "s/^ .6 SWAPDB $number $number .*/\1 \2/p" -e "s/^ (.6 SELECT|.4 MOVE .*|.4 COPY .* DB) $number .*/\2/p" | tr ' ' '\n'
}

# snapshot: writes what the server here holds now; its own files have no more afterwards.
snapshot() {
  as_it_started
  save_now "$ME"
  case $reply in *aof_enabled:1*) rewrite_log ;; esac
  cat "$DATA_DIR/dump.rdb"
  [ "$KEEPS" != none ] || rm -f "$DATA_DIR/dump.rdb"
}

# One that is under way may have begun too early.
rewrite_log() {
  await_rewrite
  call "$ME" BGREWRITEAOF >/dev/null || : # it has just begun one itself, or says below that it can't
  await_rewrite
  logged "$reply" || { say "cannot rewrite the append-only file; see the server log for the cause" && return 1; }
}

await_rewrite() {
  while heard || return 1; do
    case $reply in *aof_rewrite_in_progress:1* | *aof_rewrite_scheduled:1*aof_last_bgrewrite_status:ok*) sleep 0.1 ;; *) return 0 ;; esac
  done
}

# loadable FILE: fails where a server with the modules and databases of this configuration doesn't start with the snapshot on the standard input.
loadable() {
  # shellcheck disable=SC2046
  sh "$SCRIPTS/rehearse.sh" --databases "$(databases_of "$1")" $(sed -n 's/^loadmodule /--&/p' "$1") >/dev/null && return
  echo "the node was not restarted because it could not load its data with the new modules and databases." \
    "Keep the removed module or databases, or delete their keys first [data-unloadable]" >&2
  return 1
}
