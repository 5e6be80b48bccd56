# shellcheck shell=sh
# Redis replays an AOF by today's clock, so it takes a hash field whose TTL has passed since for missing (redis/redis#16005). It then skips the HPERSIST that
# kept the field, and HINCRBY counts from zero. A snapshot has no such fault. So a planned stop saves one, which the next start makes the base of the AOF, and
# a running node rewrites an AOF that has such commands.
#
# Every 30 s, the monitor loop rewrites the AOF if a command has changed a field's TTL. It first waits 20 times as long
# as the last rewrite took, so a server spends at most 5% of its time on this. `auto-aof-rewrite-percentage: 0` turns it
# off. After a crash, only the commands since the last rewrite can be replayed wrongly.

# An AOF that cannot be searched in this time may have such commands.
AOF_SEARCH_SECONDS=5
# The pause after a rewrite is this multiple of its duration, so that a large server seldom has a fork.
REWRITE_PAUSE_FACTOR=20
FAILED_REWRITE_PAUSE_SECONDS=600
# 25 MiB/s, to estimate the duration before a server's first rewrite.
REWRITE_BYTES_PER_SECOND=26214400

# replays_by_the_clock INFO: whether that server has keys, an AOF and the fault. Only Redis 7.4 and later report the hashes with field TTLs as `subexpiry`.
replays_by_the_clock() {
  has_field "$1" aof_enabled:1 || return 1
  case $1 in *subexpiry=*) ;; *) return 1 ;; esac
}

# aof_may_replay_wrongly INFO: whether this node's server has the fault, and has a field with a TTL or has changed one since the last rewrite. A value can
# pass for a command, which costs only time.
aof_may_replay_wrongly() {
  replays_by_the_clock "$1" || return 1
  case $1 in *subexpiry=[1-9]*) return 0 ;; esac
  LC_ALL=C "$TIMEOUT" "$AOF_SEARCH_SECONDS" grep -Eaiqsx "(HPEXPIREAT|HPERSIST|HSETEX)$CR" "$DATA_DIR"/appendonlydir/*.incr.aof || [ $? != 1 ]
}

# replace_aof_with_snapshot: runs after write_conf. Replaces the AOF's files with the snapshot that the last stop saved for that purpose. The new manifest is
# the only step that changes what a server would load. Exits if that fails, because a replay would lose data.
replace_aof_with_snapshot() {
  [ -e "$SNAPSHOT_REQUEST" ] || return 0
  if grep -q '^appendonly yes' "$DATA_DIR/redis.conf" && has_requested_snapshot; then
    log "loading the snapshot of the last stop, because a replay of the append-only file could lose hash fields that had a TTL"
    if ! make_snapshot_the_base; then
      log "the snapshot could not replace the append-only file, so the server was not started and no data was lost." \
        "Free disk space, or fix the error above [aof-rewrite-failed]"
      exit 1
    fi
    within "$PERSISTENCE_MODE" 'rdb both' || rm -f "$DATA_DIR/dump.rdb"
  fi
  rm -f "$SNAPSHOT_REQUEST"
}

# has_requested_snapshot: whether dump.rdb is intact, was saved after SNAPSHOT_REQUEST, and has every write of the AOF.
has_requested_snapshot() {
  local end began AOF_END="$AOF_END"
  [ -e "$DATA_DIR/dump.rdb" ] && [ -z "$(find "$SNAPSHOT_REQUEST" -newer "$DATA_DIR/dump.rdb")" ] || return 1
  end=$(end_of_snapshot) began=$(snapshot_fields ctime)
  # A server that has never had a replica saves no offset.
  [ "${end% *}" != nowhere ] || AOF_END=''
  # The clock that the server reads can be some milliseconds behind that of the files.
  snapshot_covers_aof "${end#* }" $((${began:-0} + 1)) && [ -z "$(damaged_snapshot)" ]
}

# make_snapshot_the_base: starts a new AOF from dump.rdb, and deletes the old one's files.
make_snapshot_the_base() (
  local old number base increment
  cd "$DATA_DIR/appendonlydir" || exit 1
  old=$(cut -d ' ' -f 2 appendonly.aof.manifest)
  number=$(($(cut -d ' ' -f 4 appendonly.aof.manifest | sort -n | tail -n 1) + 1))
  base=appendonly.aof.$number.base.rdb increment=appendonly.aof.$number.incr.aof
  rm -f "$base"
  ln ../dump.rdb "$base" 2>/dev/null || cp ../dump.rdb "$base" || exit 1
  # Until the manifest is in place, the next start must still find that the snapshot is newer than every increment.
  touch -t 200001010000 "$increment" || exit 1
  printf 'file %s seq %s type %s\n' "$base" "$number" b "$increment" "$number" i >temp-appendonly.aof.manifest || exit 1
  # Some file systems cannot flush a single directory.
  sync "$base" temp-appendonly.aof.manifest . 2>/dev/null || sync
  mv temp-appendonly.aof.manifest appendonly.aof.manifest || exit 1
  sync . 2>/dev/null || sync
  touch -r appendonly.aof.manifest "$increment"
  # shellcheck disable=SC2086
  rm -f $old
  [ -z "$AOF_END" ] || write_aof_offset "$base $(aof_size) $AOF_END"
)

# watch_field_ttls: runs after each reading of the counters. Has the AOF rewritten if FIELD_TTL_CALLS has changed since it last did. Sets REWRITTEN_CALLS.
watch_field_ttls() {
  local own
  if [ -z "${REWRITTEN_CALLS+set}" ]; then
    # The counters lack the commands that the server replayed when it started.
    own=$(load node && info "$LOOPBACK:$PORT") || return 0
    if aof_may_replay_wrongly "$own"; then REWRITTEN_CALLS=unknown; else REWRITTEN_CALLS=${FIELD_TTL_CALLS-}; fi
  fi
  [ "${FIELD_TTL_CALLS-}" != "$REWRITTEN_CALLS" ] || return 0
  if (load node && rewrite_aof_when_due); then REWRITTEN_CALLS=${FIELD_TTL_CALLS-}; fi
}

# rewrite_aof_when_due: starts a rewrite, unless the server needs none or the user has turned automatic rewrites off. Fails if it must be tried again later.
rewrite_aof_when_due() {
  local own seconds pause age
  own=$(info "$LOOPBACK:$PORT") || return 1
  replays_by_the_clock "$own" || return 0
  [ "$(setting "$LOOPBACK:$PORT" auto-aof-rewrite-percentage)" != 0 ] || return 0
  has_field "$own" aof_rewrite_in_progress:0 aof_rewrite_scheduled:0 rdb_bgsave_in_progress:0 || return 1
  seconds=$(field "$own" aof_last_rewrite_time_sec)
  [ "$seconds" -ge 0 ] || seconds=$(($(field "$own" aof_base_size) / REWRITE_BYTES_PER_SECOND))
  pause=$((seconds * REWRITE_PAUSE_FACTOR))
  has_field "$own" aof_last_bgrewrite_status:ok || pause=$((pause + FAILED_REWRITE_PAUSE_SECONDS))
  age=$(($(date +%s) - $(date -r "$DATA_DIR/appendonlydir/appendonly.aof.manifest" +%s)))
  # The age is negative if the clock was set back.
  [ "$age" -lt 0 ] || [ "$age" -ge "$pause" ] || return 1
  call "$LOOPBACK:$PORT" BGREWRITEAOF >/dev/null
}
