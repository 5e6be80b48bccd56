# shellcheck shell=sh
# Spares a restarted replica the full sync. A server takes its replication offset only from a snapshot, never from an
# AOF. With `both`, it saves a snapshot as it stops. The replica starts from that one, and finish_startup turns the AOF
# on again. Until that rewrite has ended, the files are in the same state as after a full sync.
#
# If the replica is killed before the new AOF is complete, it restarts from the snapshot again, without the writes that
# it had received since. Any peer that has those writes is then preferred as the primary.

# can_resume_from_snapshot: whether dump.rdb can replace the AOF, and the primary still has all later writes.
can_resume_from_snapshot() {
  local end
  [ "$PERSISTENCE_MODE" = both ] && [ -e "$DATA_DIR/dump.rdb" ] || return 1
  end=$(end_of_snapshot)
  snapshot_covers_aof "${end#* }" "$(snapshot_fields ctime)" || return 1
  primary_continues_from "${end% *}" "${end#* }" || return 1
  ! aof_uses_dropped_database || return 1
  # This reads the whole file, so it comes last.
  [ -z "$(damaged_snapshot)" ]
}

# snapshot_covers_aof OFFSET SECOND: whether dump.rdb, which has that offset and was begun in that second, was saved
# after the last write to a complete AOF.
snapshot_covers_aof() {
  local file
  [ "$EMPTY" = no ] && [ -z "$DATA_END" ] && [ "$(persistence_on_disk)" = aof ] || return 1
  # This is the offset that was last recorded. AOF_END itself is an estimate, which may be a few bytes too high.
  [ -z "$AOF_END" ] || [ "$1" -ge $((${AOF_END#* } + AOF_BYTES_LOST)) ] || return 1
  # A background save lacks the writes since it began, however late it ends.
  for file in "$DATA_DIR"/appendonlydir/*.aof; do
    [ -e "$file" ] && [ "$(date -r "$file" +%s)" -le "${2:-0}" ] || return 1
  done
  [ -z "$(find "$DATA_DIR/appendonlydir" -name '*.aof' -newer "$DATA_DIR/dump.rdb")" ]
}

# primary_continues_from REPLICATION_ID OFFSET: whether this node starts as a replica of a primary whose backlog reaches
# back to that offset.
primary_continues_from() {
  local peer reply first
  for peer in $(possible_primaries); do
    reply=$(info "$peer") || continue
    is_primary "$reply" || continue
    has_history "$reply" "$1" || continue
    has_field "$reply" repl_backlog_active:1 || continue
    first=$(field "$reply" repl_backlog_first_byte_offset)
    if [ "$first" -le $(($2 + 1)) ]; then return 0; fi
  done
  return 1
}

# possible_primaries: prints the nodes from which this node may replicate, or nothing if it starts as a primary.
possible_primaries() {
  if [ "$ROLE" != primary ]; then
    echo "$ROLE"
  elif [ "$FAILOVER" = cluster ] && grep -qs ' myself,slave' "$DATA_DIR/nodes.conf"; then
    shard_peers
  fi
}

# choose_files_to_load: prints "aof" or "rdb" for the files that the server must load, or nothing if there are none.
choose_files_to_load() {
  # Redis 8 writes the manifest after its last snapshot. After a kill, persistence_on_disk must still choose the
  # snapshot, because a node takes its AOF for complete, and would not give way to a peer with later writes.
  if can_resume_from_snapshot && touch "$DATA_DIR/dump.rdb"; then
    log "loading the snapshot instead of the append-only file, to resume replication without a full sync"
    echo rdb
  else
    persistence_on_disk
  fi
}
