# shellcheck shell=sh
# The form of snapshots has a number that rises with new versions, and an older server, or another fork, reads none of a higher one: neither
# from its disk nor from its primary. So each node keeps the number that its data has.

# format_of HOST:PORT: what a server writes. A serialized value ends in that number and eight bytes of checksum, then a line's end.
format_of() {
  # shellcheck disable=SC2046
  set -- $(call "$1" FUNCTION DUMP | tail -c 11 | od -An -tu1)
  [ "$#/${2-}" = 11/0 ] && echo "$1" # an error is text
}

remember_format() {
  written=$(format_of "$ME") || return 0
  echo "$written" >"$DATA_DIR/format.new"
  mv "$DATA_DIR/format.new" "$DATA_DIR/format"
}

# reads NUMBER: whether the server that is installed here does. Asked by a snapshot of nothing; Valkey's own ones begin with another word.
reads() {
  check=$(installed check-rdb) && [ -n "$1" ] || return 0
  if [ "$1" -lt 80 ]; then magic=REDIS$(printf %04d "$1"); else magic=VALKEY$(printf %03d "$1"); fi
  verdict=$(printf '%s\377\0\0\0\0\0\0\0\0' "$magic" | "$check" /dev/stdin 2>&1) || return 1
  # Valkey 9's checker reads on where its server refuses (valkey-io/valkey#2543).
  case $verdict in *'RDB version '*' detected'*) return 1 ;; esac
}

# reads_data DIRECTORY: whether it can take up what a node has kept there. A replica's data may go: its primary has them.
reads_data() { reads "$(cat "$1/format" 2>/dev/null)" || followed "$1"; }

# followed DIRECTORY: whether the node that keeps its data there was a replica.
followed() { grep -qs '^replicaof ' "$1/redis.conf" || grep -qs ' myself,slave ' "$1/nodes.conf"; }

LATER="the data is in a newer format than this server version can read. No data was deleted. Go back to the server version that wrote it [data-too-new]"

# readable PATH...: fails where a node would come back without data that nobody else has, of directories where nodes keep theirs, or wouldn't
# come back, of configuration files.
readable() {
  for WHO in "$@"; do
    if [ -f "$WHO" ]; then takes "$WHO" || return 1; else reads_data "$WHO" || { say "$LATER" && return 1; }; fi
  done
}

# takes FILE: whether the server here would start with this configuration. It reads one until it finds what it doesn't know: here that comes last.
# Without a value: with one Redis 8 takes it for a module's, and starts.
takes() {
  server=$(installed server) || return 0
  objection=$("$server" "$1" --end-of-file 2>&1 | sed -n '/^>>> /,$p') || :
  case $objection in
    ">>> 'end-of-file"* | '') ;;
    *) say "the server would not start with this configuration: $(echo "$objection" | sed 's/^>>> //' | tr '\n' ' ')[config-rejected]" && return 1 ;;
  esac
  loads_modules "$1"
}

# loads_modules FILE: whether the server here does. It loads them before it looks for its users, and ends where it finds no file of theirs.
loads_modules() {
  modules=$(grep '^loadmodule ' "$1") || return 0
  there=$(mktemp -d)
  objection=$(printf '%s\n' "$modules" 'port 0' "unixsocket $there/socket" 'aclfile /dev/null/none' | timeout 60 "$server" - 2>&1 | grep -e 'failed to load' -e "Can't load module") || :
  rm -rf "$there"
  [ -z "$objection" ] || { say "the server would not start with this configuration: $(echo "$objection" | sed 's/^.* # //' | tr '\n' ' ')[config-rejected]" && return 1; }
}

# Before it reads its data: what it can't read is its primary's, too, or this is no place to start.
part_with_unreadable() {
  reads "$(cat "$DATA_DIR/format" 2>/dev/null)" && return
  followed "$DATA_DIR" || wait_for_another_version
  say "the data is in a newer format than this server version can read, so this replica will do a full resync from its primary"
  set_aside dump.rdb appendonly.aof appendonlydir
  rm "$DATA_DIR/format"
}

# Where it is started again and again it would say no more.
wait_for_another_version() {
  say "$LATER"
  while :; do
    sleep 60 >/dev/null 2>&1 9>&- & # it outlives a node that is killed
    wait "$!"
  done
}
