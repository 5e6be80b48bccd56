# shellcheck shell=sh disable=SC2046,SC2086
# Moves slots with the atomic migration of Redis 8.4 and Valkey 9. The source serves a slot until the target has all its keys, so an
# interrupted move leaves no slot open.
#
# It moves batches of about 32 MiB or 100,000 keys, and pauses so that the target's replicas fall at most two batches
# behind. It cancels a migration that a killed update left running.
#
# On Valkey, an atomic slot migration works only if every loaded module supports it. It also needs the `replication`
# user to have write permission on the target shard, which the update grants while the slots move. If an update is
# killed on Kubernetes, that permission can stay until the pod restarts.
#
# If the target fails over before its replicas have received keys that the source has deleted, those keys are lost. The
# same holds for MIGRATE.

# Slots move in batches. The target receives faster than its replicas, whose output buffers would overflow, and Valkey blocks while
# it deletes the keys that have moved.
BATCH_BYTES=33554432
BATCH_KEYS=100000
# Redis repeats a failing migration forever.
MAX_MIGRATION_RETRIES=3

# Lua, after LUA_OWN_SLOTS, that takes the lowest slots up to ARGV[1] slots or ARGV[2] keys, and at least one slot. It returns their
# number, and FROM TO for each range.
LUA_NEXT_BATCH='
local batch, keys = {0}, 0
for i = 1, math.min(ARGV[1], #slots) do
  keys = keys + redis.call("CLUSTER", "COUNTKEYSINSLOT", slots[i])
  if i > 1 and keys > tonumber(ARGV[2]) then break end
  if slots[i - 1] ~= slots[i] - 1 then
    table.insert(batch, slots[i])
    table.insert(batch, slots[i])
  end
  batch[1], batch[#batch] = i, slots[i]
end
return batch'

# common_move_method NODE...: prints the method of move_status that these nodes and the planned ones share, or else "migrate". Replicas
# count too, because they replay a migration. Fails if a node does not answer.
common_move_method() {
  local node status method common=''
  for node in $(printf '%s\n' "$@" ${NODES-$PEERS} | sort -u); do
    if ! status=$(move_status "$node"); then
      # A leaving node's peers include those that have left before it.
      within "$node" "$* ${NODES-}" || continue
      log "cannot ask $node how it moves slots [no-answer]"
      return 1
    fi
    method=$(field "$status" method)
    # The I/O threads of these versions corrupt a migration whose slots take writes (valkey-io/valkey#4545).
    case $(field "$status" valkey) in
      9.0.[0-5] | 9.1.[01]) [ "$(setting "$node" io-threads)" = 1 ] || method=migrate ;;
    esac
    if [ "${common:-$method}" = "$method" ]; then common=$method; else common=migrate; fi
  done
  echo "$common"
}

# move_atomically SOURCE TARGET SLOTS BYTES...: makes each move. Returns 2 if an index did not move, 3 if the servers gave up, and 1
# for other failures. Sets FAILED_AT_START, and the variables of begin_wait.
move_atomically() {
  local status=0
  FAILED_AT_START=$(failed_primaries)
  begin_wait "$MOVE_STALL_SECONDS"
  while [ $# -gt 0 ] && [ "$status" = 0 ]; do
    move_in_batches "$1" "$2" "$3" "$4" || status=$?
    shift 4
  done
  drop_trims_from_aofs
  return "$status"
}

# drop_trims_from_aofs: rewrites the AOFs of Redis before 8.8. aof-replay.sh may replay them outside a cluster, where TRIMSLOTS fails. Old
# keys would then return in a slot that has left a node and come back.
drop_trims_from_aofs() {
  local node
  case $AUTH/$MOVE_METHOD in yes/redis-8.[4-7]) ;; *) return 0 ;; esac
  [ "$PLANNED_FILES" = aof ] || return 0
  for node in ${NODES-$PEERS}; do call "$node" BGREWRITEAOF >/dev/null || :; done
}

# move_in_batches SOURCE TARGET SLOTS BYTES: moves the source's lowest slots, and returns as move_atomically does. The functions below
# read its SOURCE and TARGET.
move_in_batches() {
  local SOURCE="$1" TARGET="$2" left="$3" batches most batch status=0
  batches=$(($4 / BATCH_BYTES + 1))
  most=$(((left + batches - 1) / batches))
  # Valkey sends the keys as commands of the replication user. A selector leaves that user's own rules as they are.
  set_import_rights '(~* &* +@all -@admin +cluster|syncslots)' || return 1
  while [ "$left" -gt 0 ] && [ "$status" = 0 ]; do
    batch=$(call "$SOURCE" EVAL_RO "$LUA_OWN_SLOTS$LUA_NEXT_BATCH" 0 "$((left < most ? left : most))" "$BATCH_KEYS") || batch=0
    move_batch $batch || status=$?
    left=$((left - ${batch%%"$NL"*}))
  done
  [ "$status" = 0 ] || cancel_migrations "$SOURCE" "$TARGET"
  set_import_rights || return 1
  [ "$status" = 0 ] || return "$status"
  check_indexes "$SOURCE" "$TARGET"
}

# set_import_rights [SELECTOR]: replaces the selectors of the replication user on a Valkey TARGET.
set_import_rights() {
  case $AUTH/$MOVE_METHOD in yes/valkey-*) ;; *) return 0 ;; esac
  call "$TARGET" ACL SETUSER replication clearselectors "$@" >/dev/null
}

# move_batch SLOTS FROM TO...: moves these ranges. Returns 3 if the servers gave up, and 1 for other failures.
move_batch() {
  local number="$1" source target replication source_slots target_slots max_lag status=0
  shift
  [ "$number" -gt 0 ] || return 1
  source=$(move_status "$SOURCE") || return 1
  target=$(move_status "$TARGET") || return 1
  replication=$(info "$TARGET") || return 1
  source_slots=$(($(field "$source" slots) - number))
  target_slots=$(($(field "$target" slots) + number))
  max_lag=$(setting "$TARGET" min-replicas-max-lag)
  start_migration "$@" && await_migration "$source_slots" "$target_slots" || status=$?
  resume_write_gate "$TARGET" "$max_lag" || return 1
  [ "$status" = 0 ] || return "$status"
  await_target_replicas "$replication"
}

# start_migration FROM TO...: begins to move these ranges. Returns 3 if the server refuses the migration, and 1 if it does not answer or accepts no writes.
start_migration() {
  local id reply
  case $MOVE_METHOD in
    # Later versions and Valkey give up a migration if the target refuses a key.
    redis-8.[4-9] | redis-8.1[01]) reply=$(import_past_gate "$TARGET" "$@") ;;
    redis-*) reply=$(cli -h "${TARGET%:*}" -p "${TARGET##*:}" -e CLUSTER MIGRATION IMPORT "$@" 2>&1) ;;
    *)
      id=$(call "$TARGET" CLUSTER MYID) || return 1
      reply=$(cli -h "${SOURCE%:*}" -p "${SOURCE##*:}" -e CLUSTER MIGRATESLOTS SLOTSRANGE "$@" NODE "$id" 2>&1)
      ;;
  esac && return 0
  log_move_failure "${reply:-no answer}"
  case $reply in ERR*) return 3 ;; *) return 1 ;; esac
}

# await_migration SOURCE_SLOTS TARGET_SLOTS: waits until the two nodes own that many slots. Returns 3 if they gave up, and 1 if a
# primary failed, the target's write gate closed or nothing advances.
await_migration() {
  local source target state error
  while :; do
    source=$(move_status "$SOURCE") || source=''
    target=$(move_status "$TARGET") || target=''
    state=$(migration_state "$source" "$target" "$1" "$2")
    [ "$state" != moved ] || return 0
    case $state/$(field "$target" error) in
      failed/'Cancelled due to user request'*)
        log_move_failure 'the migration was cancelled, as happens when the target loses its replicas or is fenced'
        return 1
        ;;
    esac
    if [ "$state" = failed ]; then
      error=$({ field "$source" error; field "$target" error; } | grep . | uniq | tr '\n' ' ')
      log_move_failure "${error:-the migration was interrupted}"
      return 3
    fi
    if [ "$state" = unknown ] && [ "$(failed_primaries)" -gt "$FAILED_AT_START" ]; then
      log_move_failure 'a primary failed'
      return 1
    fi
    pause_during_move || return 1
  done
}

# migration_state SOURCE_STATUS TARGET_STATUS SOURCE_SLOTS TARGET_SLOTS: prints "moved", "failed", "running" or "unknown".
migration_state() {
  if [ -z "$1" ] || [ -z "$2" ]; then
    echo unknown
  elif has_field "$2" "slots:$4"; then
    if has_released_slots "$1" "$3"; then echo moved; else echo running; fi
  elif has_field "$1" running:0 && has_field "$2" running:0; then
    echo failed
  elif [ "$(field "$2" retries)" -ge "$MAX_MIGRATION_RETRIES" ]; then
    echo failed
  else
    echo running
  fi
}

# has_released_slots SOURCE_STATUS SOURCE_SLOTS: whether the source has finished its part. After a failover it owns no slots.
has_released_slots() {
  has_field "$1" running:0 trimming:0 || return 1
  has_field "$1" "slots:$2" || has_field "$1" slots:0
}

# await_target_replicas EARLIER_INFO: waits until the replicas of TARGET have all that came before the last batch. Waiting for that
# batch too would cost up to a second each time. Fails if a replica has dropped out.
await_target_replicas() {
  local expected reply lowest
  expected=$(count $(online_replicas "$1"))
  [ "$expected" -gt 0 ] || return 0
  while :; do
    reply=$(info "$TARGET") || return 1
    if [ "$(count $(online_replicas "$reply"))" -lt "$expected" ]; then
      log_move_failure 'a replica of the target has lost its link'
      return 1
    fi
    lowest=$(replica_entries "$reply" | attributes state offset | sed -n 's/^online //p' | sort -n | sed 1q)
    [ "$lowest" -lt "$(offset "$1")" ] || return 0
    pause_during_move || return 1
  done
}

# pause_during_move: sleeps for a moment, and logs the progress when that is due. Fails if the move has stalled.
pause_during_move() {
  if ! keep_waiting "batch_progress $SOURCE"; then
    log_move_failure "no progress for $MOVE_STALL_SECONDS s"
    return 1
  fi
  sleep 0.1
}

# log_move_failure REASON: logs why the move from SOURCE to TARGET has ended.
log_move_failure() { log "stopped moving slots from $SOURCE to $TARGET: ${1% } [keys-not-moved]"; }

# cancel_migrations NODE...: ends the atomic migrations that these nodes began. Their slots stay with the source.
cancel_migrations() {
  local node status subcommand
  for node in "$@"; do
    status=$(move_status "$node") || continue
    subcommand=$(field "$status" cancel)
    [ -n "$subcommand" ] || continue
    log "cancelling the unfinished slot migration on $node [slot-closed]"
    call "$node" CLUSTER $subcommand >/dev/null || :
  done
}
