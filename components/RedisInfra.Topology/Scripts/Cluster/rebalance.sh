# shellcheck shell=sh disable=SC2030,SC2031,SC2046,SC2086
# Makes the moves that `redis-cli --cluster rebalance` plans, after checking that they lose nothing, overfill no primary and cause no
# failover. Servers without an atomic migration (move-atomic.sh) leave the moving to redis-cli, which uses MIGRATE.
#
# MIGRATE is also used if the servers abort an atomic migration twice without moving a slot. One MIGRATE carries up to
# ten keys, and times out after at most half of the node timeout.

# Lua that measures the next keys of a source. Its reply is the arguments of the next call: CURSOR, the size of the largest key that moves
# in one piece, its name if this call found it, and TARGET SLOTS BYTES for each move. It fails with "RULE NAME" for a time series that
# has a compaction rule.
# - The lowest slots move first. Only their keys are listed (the cursor is then "slot:INDEX"), unless one has too many for a call.
# - If `method` is atomic, only a module's key blocks the target. The name of its type has nine characters.
# - MEMORY USAGE omits the key's entries in two hash tables.
LUA_MEASURE_KEYS=$LUA_OWN_SLOTS'
local page_size, total, taken = 10000, {}, 0
for i = 4, #ARGV, 3 do
  for n = taken + 1, math.min(taken + ARGV[i + 1], #slots) do total[slots[n]] = i + 2 end
  taken = math.min(taken + ARGV[i + 1], #slots)
end
local has_series, ruled = redis.call("INFO", "modules"):find("name=timeseries,"), nil
local function quoted(key)
  return "\"" .. key:sub(1, 200):gsub("[^%w_:{}./@#=+,|-]", function(c) return ("\\x%02x"):format(c:byte()) end) .. "\""
end
local function has_rule(key)
  local fields = redis.call("TYPE", key).ok == "TSDB-TYPE" and redis.call("TS.INFO", key) or {}
  for i = 1, #fields, 2 do
    if (fields[i].ok or fields[i]) == "rules" then return #fields[i + 1] > 0 end
  end
end
local function measure(key, i)
  local size = i and redis.call("MEMORY", "USAGE", key, "SAMPLES", 100)
  if not size then return end
  ARGV[i] = ARGV[i] + size + (redis.call("PTTL", key) < 0 and 12 or 48)
  local is_largest = size > 1024 and size > tonumber(ARGV[2])
  if is_largest and (method == "migrate" or #redis.call("TYPE", key).ok == 9) then ARGV[2], ARGV[3] = size, quoted(key) end
  if has_series and has_rule(key) then ruled = key end
end
local function slots_are_small()
  for n = 1, taken do
    if redis.call("CLUSTER", "COUNTKEYSINSLOT", slots[n]) > 2 * page_size then return false end
  end
  return true
end
local index = tonumber(ARGV[1]:match("^slot:(%d+)")) or ARGV[1] == "0" and slots_are_small() and 1
if index then
  local listed = 0
  while index <= taken and listed < page_size do
    local keys = redis.call("CLUSTER", "GETKEYSINSLOT", slots[index], 10 * page_size)
    for _, key in ipairs(keys) do measure(key, total[slots[index]]) end
    index, listed = index + 1, listed + #keys
  end
  ARGV[1] = index <= taken and "slot:" .. index or 0
else
  local page = redis.call("SCAN", ARGV[1], "COUNT", page_size)
  for _, key in ipairs(page[2]) do measure(key, total[redis.call("CLUSTER", "KEYSLOT", key)]) end
  ARGV[1] = page[1]
end
return ruled and redis.error_reply("RULE " .. quoted(ruled)) or ARGV'

# rebalance SECONDS PRIMARY [ID=0...]: gives all primaries equal shares, and the given ones none. Fails after that many seconds without
# progress. Exits with 2 if the move is refused, and with 3 if the servers gave up an atomic migration. Uses MOVE_METHOD if it is set.
rebalance() (
  local seed_node plan moves began
  MOVE_STALL_SECONDS=$1 seed_node=$2 MAX_FILL_PERCENT=100 REQUEST_TIMEOUT=$MAX_REQUEST_TIMEOUT
  began=$(now)
  shift 2
  # Removing a shard must leave room for writes. Adding one must stay possible when all others are full.
  [ $# -eq 0 ] || MAX_FILL_PERCENT=95
  set -- --cluster rebalance "$seed_node" ${USE_EMPTY_PRIMARIES:+--cluster-use-empty-masters} ${1:+--cluster-weight $*}
  read_move_limits "$seed_node" || return 1
  plan=$(cluster_manager "$@" --cluster-simulate) || return 1
  moves=$(echo "$plan" | sed -n 's/^Moving \([0-9]*\) slots from \([^ ]*\) to \([^ ]*\)$/\2 \3 \1/p')
  [ -n "$moves" ] || return 0
  MOVE_METHOD=${MOVE_METHOD:-$(common_move_method $(echo "$moves" | cut -d ' ' -f 1,2))} || return 1
  check_moves "$moves" || return
  begin_move_meter "$moves" || return 1
  if [ "$MOVE_METHOD" = migrate ]; then
    log "moving $SLOTS_TO_MOVE slots with MIGRATE [slots-moving]"
    move_with_migrate "$@" || return
  else
    log "moving $SLOTS_TO_MOVE slots with atomic migration [slots-moving]"
    move_atomically $MEASURED_MOVES || return
  fi
  log "moved $SLOTS_TO_MOVE slots in $(($(now) - began)) s [slots-moving]"
)

# move_with_migrate ARGUMENTS...: lets the cluster manager make the moves that it planned for these arguments.
move_with_migrate() {
  local batch target own note=migrate=1
  for target in $MOVE_TARGETS; do
    own=$(call "$target" CLUSTER NODES | grep ' myself,') || return 1
    [ -n "$(echo "$own" | slots)" ] || note=$note,${own%% *}
  done
  note_migrate "$note" || return 1
  # One MIGRATE takes no longer than the largest key that is allowed.
  batch=$((KEY_LIMIT / (LARGEST + 1)))
  batch=$((batch > 10 ? 10 : batch < 1 ? 1 : batch))
  # Clients see the source's copy of a key, so it replaces any copy that an interrupted move left on the target.
  cluster_manager "$@" --cluster-pipeline "$batch" --cluster-timeout "$MIGRATE_MS" --cluster-replace >/dev/null || return
  note_migrate || :
}

# note_migrate [NOTE]: gives every node the note that a MIGRATE is unfinished, or removes it. It outlives a failover, which erases the marks of a half-moved
# slot. It lists the IDs of the targets without slots, because nothing else would show that they have keys.
note_migrate() {
  local node
  # A leaving node's peers include those that have left before it.
  for node in ${NODES-$PEERS}; do replace_note "$node" migrate "${1-}" || [ -z "${NODES-}" ] || return 1; done
}

# 25 MiB/s.
MIGRATE_BYTES_PER_MS=26214
MAX_NODE_TIMEOUT_SECONDS=60

# read_move_limits NODE: sets MIGRATE_MS, KEY_LIMIT, MAX_BULK and MAX_QUERY from the node's settings. MIGRATE blocks both primaries, and a primary
# that blocks for the node timeout is failed over. So MIGRATE waits for at most half of that time (MIGRATE_MS), and a key may have the size that moves in that
# time at 25 MiB/s (KEY_LIMIT, in bytes).
read_move_limits() {
  local limits
  limits=$(call "$1" CONFIG GET cluster-node-timeout proto-max-bulk-len client-query-buffer-limit) || return 1
  MIGRATE_MS=$(($(pair "$limits" cluster-node-timeout) / 2)) MAX_BULK=$(pair "$limits" proto-max-bulk-len)
  MAX_QUERY=$(pair "$limits" client-query-buffer-limit)
  KEY_LIMIT=$((MIGRATE_MS * MIGRATE_BYTES_PER_MS))
  [ "$KEY_LIMIT" -le "$MAX_BULK" ] || KEY_LIMIT=$MAX_BULK
  [ "$KEY_LIMIT" -le "$MAX_QUERY" ] || KEY_LIMIT=$MAX_QUERY
}

# check_moves MOVES: takes lines of "SOURCE TARGET SLOTS". Sets the variables of measure_keys. Returns 2 if the moves are unsafe.
check_moves() {
  local source from to number target memory
  LARGEST=0 INCOMING='' MEASURED_MOVES='' MOVE_STATUS=0
  for source in $(echo "$1" | cut -d ' ' -f 1 | uniq); do
    measure_keys "$source" $(echo "$1" | while read -r from to number; do [ "$from" != "$source" ] || echo "$to $number 0"; done) || return 1
  done
  for target in $(echo "$1" | cut -d ' ' -f 2 | uniq); do
    memory=$(call "$target" INFO memory replication) || return 1
    has_room "$target" "$memory" || MOVE_STATUS=2
  done
  # Redis copies the indexes in an atomic migration.
  case $MOVE_METHOD in redis-*) set -- ;; *) set -- $1 ;; esac
  while [ $# -gt 0 ]; do
    check_indexes "$1" "$2" || MOVE_STATUS=$(($? > MOVE_STATUS ? $? : MOVE_STATUS))
    shift 3
  done
  return "$MOVE_STATUS"
}

# measure_keys SOURCE TARGET SLOTS 0...: measures the keys that would leave SOURCE. Adds TARGET=BYTES to INCOMING, raises LARGEST, and sets MOVE_STATUS to 2 if
# a key cannot move. Adds SOURCE TARGET SLOTS BYTES to MEASURED_MOVES for each move.
measure_keys() {
  local source cursor largest_size largest_key script reply
  source=$1
  shift
  cursor=0 largest_size=0 largest_key=-
  script="--redisinfra${NL}local method = '$MOVE_METHOD'$LUA_MEASURE_KEYS"
  begin_wait "$MOVE_STALL_SECONDS"
  while :; do
    # The key's name is not passed back, because other users can read a process's arguments.
    if ! reply=$(cli -h "${source%:*}" -p "${source##*:}" -e EVAL_RO "$script" 0 "$cursor" "$largest_size" - "$@" 2>&1); then
      case $reply in 'RULE '*) ;; *) log "cannot measure the keys on $source: $reply [keys-unmeasured]" && return 1 ;; esac
      log "cannot move the time series ${reply#RULE } from $source: a series loses its compaction rules when it moves." \
        "Delete the rules of all series with TS.DELETERULE, run the update, and create them again [rule-not-moved]"
      MOVE_STATUS=2
      break
    fi
    set -- $reply
    cursor=$1 largest_size=$2
    [ "$3" = - ] || largest_key=$3
    shift 3
    [ "$cursor" != 0 ] || break
    # Each page is progress, so this only logs.
    keep_waiting "measure_progress $source $*" || :
  done
  [ "$largest_size" -le "$LARGEST" ] || LARGEST=$largest_size
  small_enough "$source" "$largest_key" "$largest_size" || MOVE_STATUS=2
  while [ $# -gt 0 ]; do
    INCOMING="$INCOMING $1=$3"
    MEASURED_MOVES="$MEASURED_MOVES $source $1 $2 $3"
    shift 3
  done
}

# small_enough NODE KEY BYTES: whether a key of that size may move. Logs the remedy if not.
small_enough() {
  [ "$3" -gt "$KEY_LIMIT" ] || return 0
  log "cannot move key $2 from $1: it has $(mebibytes "$3"), and at most $(mebibytes "$KEY_LIMIT") can move in one piece." \
    "Split or delete the key$(large_key_remedy "$3") [key-too-large]"
  return 1
}

# large_key_remedy BYTES: prints the end of a sentence that names every setting that is too low for a key of that size.
large_key_remedy() {
  local seconds size raises=''
  seconds=$(($1 * 2 / MIGRATE_BYTES_PER_MS / 1000 + 1))
  size=$(($1 / 1048576 + 2))Mi
  if [ "$seconds" -gt "$MAX_NODE_TIMEOUT_SECONDS" ]; then
    echo ", because it could cause a failover even with the longest failover.nodeTimeout"
    return
  fi
  if [ "$1" -gt $((MIGRATE_MS * MIGRATE_BYTES_PER_MS)) ]; then
    raises=" and failover.nodeTimeout from $((MIGRATE_MS * 2))ms to at least ${seconds}s"
  fi
  [ "$1" -le "$MAX_BULK" ] || raises="$raises and redis.proto-max-bulk-len to at least $size"
  [ "$1" -le "$MAX_QUERY" ] || raises="$raises and redis.client-query-buffer-limit to at least $size"
  echo ", or raise${raises# and}"
}

# has_room TARGET INFO: whether the target stays within MAX_FILL_PERCENT with the keys in INCOMING. Logs the remedy if not. A cache that may evict any key
# always has room.
has_room() {
  local most needed entry incoming=0 backlog=0
  most=$(field "$2" maxmemory) needed=$(($(field "$2" used_memory) - $(field "$2" mem_not_counted_for_evict)))
  for entry in $INCOMING; do [ "${entry%=*}" != "$1" ] || incoming=$((incoming + ${entry#*=})); done
  # The keys also pass through the replication backlog, which counts towards maxmemory and is still empty on a new shard.
  if has_field "$2" repl_backlog_active:1; then
    backlog=$(($(field "$2" repl_backlog_size) - $(field "$2" repl_backlog_histlen)))
  fi
  [ "$backlog" -le 0 ] || needed=$((needed + (backlog < incoming ? backlog : incoming)))
  needed=$((needed + incoming))
  case $most/$(field "$2" maxmemory_policy) in 0/* | */allkeys-*) return 0 ;; esac
  [ $((needed * 100)) -gt $((most * MAX_FILL_PERCENT)) ] || return 0
  log "cannot move slots to $1: it would hold about $(mebibytes "$needed"), which is more than $MAX_FILL_PERCENT% of its maxmemory of $(mebibytes "$most")." \
    "Raise memory.limit or memory.maxmemory, keep more shards, or delete data first [shards-too-small]"
  return 1
}

# mebibytes BYTES: prints the size in MiB, such as 1.5Mi.
mebibytes() { echo "$(($1 / 1048576)).$(($1 * 10 / 1048576 % 10))Mi"; }

# cluster_manager ARGUMENTS...: prints the output of redis-cli's cluster manager, or logs why it failed.
cluster_manager() {
  local output manager status
  output=$(
    export TERM=dumb # no colours
    client exec "$@" --cluster-yes </dev/null 2>&1 &
    manager=$!
    stop_at_failure "$manager" >/dev/null &
    status=0
    wait "$manager" 2>/dev/null || status=$?
    kill "$!" 2>/dev/null || :
    [ "$status" -lt 124 ] || echo "${NL}stopped, because a primary failed or nothing advanced"
    exit "$status"
  ) || { log "redis-cli: $(echo "$output" | manager_errors) [cluster-manager-failed]" && return 1; }
  echo "$output"
}

# manager_errors: reads the cluster manager's output, and prints its errors on one line. An error may come before the final tables, or after a # for each slot
# that moved.
manager_errors() { sed -n 's/^#*//; /\[ERR\]\|ERR \|rror\|\*\*\* \|Could not/p; $p' | sed '/^$/d' | uniq | tail -n 4 | tr '\n' ' '; }

# stop_at_failure PID: logs the progress of that redis-cli, and kills it when it stalls or another primary fails. It would wait forever for a
# primary that hangs, and then continue the move with a primary that was replaced. Sets REQUEST_TIMEOUT, so run it in the background.
stop_at_failure() {
  local before
  REQUEST_TIMEOUT=2 before=$(failed_primaries 2>/dev/null)
  begin_wait "$MOVE_STALL_SECONDS"
  while sleep 1 2>/dev/null && kill -0 "$1" 2>/dev/null; do
    if [ "$(failed_primaries 2>/dev/null)" -gt "$before" ] || ! keep_waiting move_progress; then kill "$1" 2>/dev/null; fi
  done
}

# failed_primaries: prints how many primaries the first node that answers has marked as failed.
failed_primaries() {
  local node REQUEST_TIMEOUT=2
  for node in ${NODES-$PEERS}; do ! call "$node" CLUSTER NODES || break; done | grep -c ' master,fail[ ,]' || :
}

# allow_writes_without_replica NODE: lets a primary whose replicas are gone write again, because it could not give up its keys otherwise. Prints NODE if it
# did so.
allow_writes_without_replica() {
  local good
  good=$(field "$(call "$1" INFO replication)" min_slaves_good_slaves)
  [ -n "$good" ] || return 0
  # The server counts followers too, and the write gate requires that many more.
  [ "$good" = 0 ] || [ "$good" -lt "$(setting "$1" min-replicas-to-write)" ] 2>/dev/null || return 0
  if set_write_gate "$1" resharding; then echo "$1"; fi
}
