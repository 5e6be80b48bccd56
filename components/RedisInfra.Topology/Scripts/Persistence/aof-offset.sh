# shellcheck shell=sh
# Records the replication offset at which the AOF ends. A snapshot stores its own offset, but an AOF does not, and an AOF that was cut between two writes
# looks intact. So its size and offset are recorded beside it, and the next server publishes the offset in its process title.
#
# A replica that crashed within two seconds of an AOF rewrite has no valid offset to show.
#
# The recorded offset plus the AOF's growth since gives the offset at which the AOF ends. A replica beyond that offset
# has writes that a power loss or a slow fsync kept from the AOF, and is promoted first. With `appendfsync always` there
# are no such writes.
#
# That end is too low by the pings and Pub/Sub messages since the record, which the AOF leaves out. After a reboot, any
# lead of more than a ping counts, at the risk of a needless failover. If only the process died, its files have all that
# it wrote. The replica must then lead by 1 KiB plus about four seconds of such traffic, so that a replica that lags
# slightly does not win. A smaller lead of writes that waited for a slow fsync is lost, as it is with plain Redis.
#
# If a starting primary finds its AOF shorter than the recorded size, the file has lost writes. Of the peers that still
# have those writes, the one with the highest replication offset is promoted, and the primary waits for those that are
# down.

# The replication stream also has pings, requests for acknowledgements and Pub/Sub messages, which the AOF leaves out.
# Every write is longer than a ping.
PING_BYTES=14
# An allowance for such traffic that begins just before a crash.
SUDDEN_TRAFFIC_BYTES=1024

# record_aof_offset: records the sample in the INFO_* variables as "AOF_BASE SIZE REPLICATION_ID OFFSET", to which a
# primary adds "UNSTORED BOOT_ID". It compares AOF_BASE before and after the sample, so that it never records the size
# of an AOF that was rewritten meanwhile. Starts a process at most once.
record_aof_offset() {
  local earlier_base="$AOF_BASE" size="$INFO_AOF_SIZE" end as_primary=''
  read_aof_base_name
  [ "$INFO_STEADY" = yes ] && [ "$earlier_base" = "$AOF_BASE" ] && [ -n "$size" ] || return 0
  # A server that started empty does not count the base file that it created.
  if [ "$INFO_AOF_BASE_SIZE" = 0 ]; then
    [ -n "${FIRST_BASE_BYTES-}" ] || FIRST_BASE_BYTES=$(wc -c 2>/dev/null <"$DATA_DIR/appendonlydir/$AOF_BASE") || return 0
    size=$((size + FIRST_BASE_BYTES))
  fi
  end=$((INFO_OFFSET - INFO_AOF_UNWRITTEN))
  measure_unstored "$AOF_BASE/$INFO_REPLID" $((end - size))
  read_boot_id
  [ "$INFO_ROLE" != master ] || as_primary=" $UNSTORED ${BOOT_ID:--}"
  write_aof_offset "$AOF_BASE $size $INFO_REPLID $end$as_primary"
}

# measure_unstored STREAM LEAD: takes the offset's lead over the AOF's size. Sets UNSTORED to about the bytes by which
# that lead has grown in the last four samples, and LAST_LEAD.
measure_unstored() {
  UNSTORED=$((${UNSTORED:-0} * 3 / 4))
  case ${LAST_LEAD-} in "$1 "*) [ "$2" -le "${LAST_LEAD#* }" ] || UNSTORED=$((UNSTORED + $2 - ${LAST_LEAD#* })) ;; esac
  LAST_LEAD="$1 $2"
}

# read_boot_id: sets BOOT_ID to the ID of the running kernel, or to nothing if the system has none.
read_boot_id() { read -r BOOT_ID 2>/dev/null </proc/sys/kernel/random/boot_id || BOOT_ID=''; }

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
# "REPLICATION_ID OFFSET" of the AOF's end. Otherwise it deletes the record. A write has the same length in the AOF as in the replication stream.
# Sets AOF_HORIZON to the offset after which a replica's writes count as missing from the AOF, or to nothing. The traffic
# since the record is unknown. In doubt the AOF wins if only the process died, and otherwise the replica.
read_aof_record() {
  local allowance=''
  AOF_REPLID='' AOF_END='' AOF_HORIZON='' AOF_BYTES_LOST=0
  # shellcheck disable=SC2046
  set -- $(sed -n '1{/^[^ ]* [0-9]\{1,18\} [0-9a-f]\{40\} [0-9]\{1,18\}\( [0-9]\{1,18\} [-0-9a-f]\{1,\}\)\{0,1\}$/p;}' "$AOF_RECORD" 2>/dev/null)
  [ $# -ge 4 ] || return 0
  AOF_REPLID=$3
  # A replica's record has the ID of its old primary, whose offsets since the promotion stand for other writes.
  if [ $# -eq 6 ]; then
    if has_kept_page_cache "$6"; then allowance=$(($5 + SUDDEN_TRAFFIC_BYTES)); else allowance=$PING_BYTES AOF_HORIZON=$4; fi
  fi
  read_aof_base_name
  if [ "$1" != "$AOF_BASE" ] || [ "$(persistence_on_disk)" != aof ]; then rm -f "$AOF_RECORD"; return 0; fi
  AOF_BYTES_LOST=$(($2 - $(aof_size)))
  AOF_END="$3 $(($4 - AOF_BYTES_LOST))"
  [ -z "$allowance" ] || AOF_HORIZON=$(($4 - AOF_BYTES_LOST + allowance))
}

# has_kept_page_cache BOOT_ID: whether that kernel still runs, and the record is no copy that was put back. The files
# then have all that the server wrote, with or without an fsync.
has_kept_page_cache() {
  local BOOT_ID times
  read_boot_id
  [ "$1" = "$BOOT_ID" ] && times=$(stat -c '%y/%z' "$AOF_RECORD") && [ "${times%/*}" = "${times#*/}" ]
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
