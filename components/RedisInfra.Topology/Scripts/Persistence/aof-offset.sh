# shellcheck shell=sh
# Records the replication offset at which the AOF ends. A snapshot stores its own offset, but an AOF does not, and an AOF that was cut between two writes
# looks intact. So its size and offset are recorded beside it, and the next server publishes the offset in its process title.

# record_aof_offset: records the offset of the sample in the INFO_* variables. Starts no process. It compares AOF_BASE before and after the sample, so that it
# never records the size of an AOF that was rewritten meanwhile.
record_aof_offset() {
  local earlier_base="$AOF_BASE"
  read_aof_base_name
  [ "$INFO_STEADY" = yes ] && [ "$earlier_base" = "$AOF_BASE" ] && [ -n "$INFO_AOF_SIZE" ] || return 0
  write_aof_offset "$AOF_BASE $INFO_AOF_SIZE $INFO_REPLID $((INFO_OFFSET - INFO_AOF_UNWRITTEN))"
}

# write_aof_offset LINE: writes the record if it differs from LAST_AOF_RECORD, and sets that. It overwrites in place, so that a kill leaves no empty file and a
# full disk still has room.
write_aof_offset() { [ "$1" = "${LAST_AOF_RECORD-}" ] || { echo "$1" 2>/dev/null 1<>"$AOF_RECORD" && LAST_AOF_RECORD=$1; } || :; }

# read_aof_base_name: sets AOF_BASE to the first file in the manifest, which changes with every rewrite.
read_aof_base_name() { read -r _ AOF_BASE _ 2>/dev/null <"$DATA_DIR/appendonlydir/appendonly.aof.manifest" || AOF_BASE=''; }

# correct_aof_size: starts a rewrite if the server reports a larger AOF than is on disk. After dropping an incomplete write, the server counts it until the
# next rewrite, and the AOF would seem truncated. Sets AOF_BASE.
correct_aof_size() {
  local counted
  counted=$(field "$(info "$ME" || :)" aof_current_size)
  read_aof_base_name
  [ -z "$AOF_BASE" ] || [ "${counted:-0}" -le "$(aof_size)" ] || call "$ME" BGREWRITEAOF >/dev/null || :
}

# record_aof_offset_now: queries the server once and records the offset. Sets AOF_BASE.
record_aof_offset_now() {
  local name value
  read_aof_base_name
  info "$ME" | {
    begin_sample
    while IFS=: read -r name value; do add_to_sample "$name" "${value%"$CR"}"; done
    record_aof_offset
  }
}

# read_aof_record: sets AOF_REPLID to the recorded replication ID. If the record belongs to this AOF, sets AOF_BYTES_LOST to the bytes lost, and AOF_END to
# "REPLICATION_ID OFFSET" of the AOF's end. Otherwise it deletes the record.
# A write has the same length in the AOF as in the replication stream. AOF_BYTES_LOST is off by about 90 bytes if the server started empty, because it does not
# count that base file.
read_aof_record() {
  AOF_REPLID='' AOF_END='' AOF_BYTES_LOST=0
  # shellcheck disable=SC2046
  set -- $(sed -n '1{/^[^ ]* [0-9]\{1,18\} [0-9a-f]\{40\} [0-9]\{1,18\}$/p;}' "$AOF_RECORD" 2>/dev/null)
  [ $# -eq 4 ] || return 0
  AOF_REPLID=$3
  read_aof_base_name
  if [ "$1" != "$AOF_BASE" ] || [ "$(persistence_on_disk)" != aof ]; then rm -f "$AOF_RECORD"; return 0; fi
  AOF_BYTES_LOST=$(($2 - $(aof_size)))
  AOF_END="$3 $(($4 - AOF_BYTES_LOST))"
}

# aof_is_truncated: whether read_aof_record found the AOF shorter than recorded.
aof_is_truncated() { [ "$AOF_BYTES_LOST" -gt 0 ]; }

# aof_size: prints the total size of the AOF's current files, in bytes.
aof_size() {
  local size directory file type
  size=0 directory=$DATA_DIR/appendonlydir
  # shellcheck disable=SC2046
  while read -r _ file _ _ _ type _; do
    set -- $(ls -ln "$directory/$file" 2>/dev/null) # BusyBox' wc would read all of it
    [ "$type" = h ] || size=$((size + ${5:-0}))
  done <"$directory/appendonly.aof.manifest"
  echo "$size"
}
