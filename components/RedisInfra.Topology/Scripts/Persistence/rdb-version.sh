# shellcheck shell=sh
# Checks that the installed server can read a node's data. The RDB version rises with new server versions. An older server, or another fork,
# cannot read a higher one from disk or from its primary. So each node records the RDB version of its data in data/format.

# rdb_version_of HOST:PORT: prints the RDB version that the server writes, or fails. A dump ends with that version, eight bytes of checksum and a newline.
rdb_version_of() {
  # shellcheck disable=SC2046
  set -- $(call "$1" FUNCTION DUMP | tail -c 11 | od -An -tu1)
  # The version's second byte is 0, which an error message never contains.
  [ "$#/${2-}" = 11/0 ] && echo "$1"
}

# record_rdb_version: writes the running server's RDB version to data/format.
record_rdb_version() {
  local written
  written=$(rdb_version_of "$ME") || return 0
  echo "$written" >"$DATA_DIR/format.new"
  mv "$DATA_DIR/format.new" "$DATA_DIR/format"
}

# can_read_rdb_version VERSION: whether the installed server can read that version, as tested with an empty snapshot. Holds if that cannot be checked.
# Valkey's own versions, from 80 on, have another magic string.
can_read_rdb_version() {
  local check magic verdict
  check=$(installed check-rdb) && [ -n "$1" ] || return 0
  if [ "$1" -lt 80 ]; then magic=REDIS$(printf %04d "$1"); else magic=VALKEY$(printf %03d "$1"); fi
  verdict=$(printf '%s\377\0\0\0\0\0\0\0\0' "$magic" | "$check" /dev/stdin 2>&1) || return 1
  # Valkey 9's checker accepts versions that its server refuses (valkey-io/valkey#2543).
  case $verdict in *'RDB version '*' detected'*) return 1 ;; esac
}

# can_start_from DIRECTORY: whether the installed server can read that data directory. Always holds for a replica, which can resynchronize from its primary.
can_start_from() { can_read_rdb_version "$(cat "$1/format" 2>/dev/null)" || was_replica "$1"; }

# was_replica DIRECTORY: whether the node with that data directory was last a replica.
was_replica() { grep -qs '^replicaof ' "$1/redis.conf" || grep -qs ' myself,slave[ ,]' "$1/nodes.conf"; }

TOO_NEW_MESSAGE="the data is in a newer format than this server version can read. No data was deleted. Go back to the server version that wrote it [data-too-new]"

# handle_too_new_data: runs before a start. If the data's RDB version is too new, a replica quarantines its files and resynchronizes. Any other node waits
# forever.
handle_too_new_data() {
  can_read_rdb_version "$(cat "$DATA_DIR/format" 2>/dev/null)" && return
  was_replica "$DATA_DIR" || wait_for_another_version
  log "the data is in a newer format than this server version can read, so this replica will do a full resync from its primary"
  quarantine dump.rdb appendonly.aof appendonlydir
  rm "$DATA_DIR/format"
}

# wait_for_another_version: logs that the data is too new, and never returns. Exiting would only cause a crash loop.
wait_for_another_version() {
  log "$TOO_NEW_MESSAGE"
  while :; do
    # The sleep outlives a killed node, so it must not hold the node's log or lock.
    sleep 60 >/dev/null 2>&1 9>&- &
    wait "$!"
  done
}
