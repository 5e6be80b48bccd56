# shellcheck shell=sh disable=SC2030,SC2031,SC2046,SC2086
# Moves slots with `redis-cli --cluster rebalance`, after checking that the move neither overfills a primary nor causes a failover.

# Lua that sets `myself` to the node's own line of CLUSTER NODES, and `slots` to the slots it owns, in ascending order.
LUA_OWN_SLOTS='
local myself, slots = redis.call("CLUSTER", "NODES"):match("[^\n]* myself,[^\n]*"), {}
for from, to in myself:match(" connected(.*)"):gmatch(" (%d+)%-?(%d*)") do
  for slot = tonumber(from), tonumber(to) or tonumber(from) do slots[#slots + 1] = slot end
end'

# Lua that measures the next keys of a source. Its reply is the arguments of the next call: CURSOR, the size of the largest key that moves,
# its name if this call found it, and TARGET SLOTS BYTES for each move. redis-cli moves the lowest slots first. MEMORY USAGE omits the key's entries in two hash
# tables.
LUA_MEASURE_KEYS=$LUA_OWN_SLOTS'
local total, taken = {}, 0
for i = 4, #ARGV, 3 do
  for n = taken + 1, math.min(taken + ARGV[i + 1], #slots) do total[slots[n]] = i + 2 end
  taken = taken + ARGV[i + 1]
end
local page = redis.call("SCAN", ARGV[1], "COUNT", 5000)
ARGV[1] = page[1]
for _, key in ipairs(page[2]) do
  local i = total[redis.call("CLUSTER", "KEYSLOT", key)]
  local size = i and redis.call("MEMORY", "USAGE", key, "SAMPLES", 100)
  if size then
    ARGV[i] = ARGV[i] + size + (redis.call("PTTL", key) < 0 and 12 or 48)
    if size > tonumber(ARGV[2]) then
      ARGV[2], ARGV[3] = size, "\"" .. key:sub(1, 200):gsub("[^%w_:{}./@#=+,|-]", function(c) return ("\\x%02x"):format(c:byte()) end) .. "\""
    end
  end
end
return ARGV'

# rebalance PRIMARY [ID=0...]: gives all primaries equal shares, and the given ones none. Exits with 2 if the move is refused.
rebalance() (
  local seed_node moves batch
  seed_node=$1 MAX_FILL_PERCENT=100
  shift
  # Removing a shard must leave room for writes. Adding one must stay possible when all others are full.
  [ $# -eq 0 ] || MAX_FILL_PERCENT=95
  set -- --cluster rebalance "$seed_node" ${USE_EMPTY_PRIMARIES:+--cluster-use-empty-masters} ${1:+--cluster-weight $*}
  read_move_limits "$seed_node" || return 1
  REQUEST_TIMEOUT=$((DEADLINE - $(now) + 1))
  moves=$(cluster_manager "$@" --cluster-simulate) || return 1
  check_moves "$(echo "$moves" | sed -n 's/^Moving \([0-9]*\) slots from \([^ ]*\) to \([^ ]*\)$/\2 \3 \1/p')" || return
  # One MIGRATE takes no longer than the largest key that is allowed.
  batch=$((KEY_LIMIT / (LARGEST + 1)))
  batch=$((batch > 10 ? 10 : batch < 1 ? 1 : batch))
  # Clients see the source's copy of a key, so it replaces any copy that an interrupted move left on the target.
  cluster_manager "$@" --cluster-pipeline "$batch" --cluster-timeout "$MIGRATE_MS" --cluster-replace >/dev/null
)

# read_move_limits NODE: sets MIGRATE_MS, KEY_LIMIT and MAX_BULK (proto-max-bulk-len) from the node's settings. MIGRATE blocks both primaries, and a primary
# that blocks for the node timeout is failed over. So MIGRATE waits for at most half of that time (MIGRATE_MS), and a key may have the size that moves in that
# time at 25 MiB/s (KEY_LIMIT, in bytes).
read_move_limits() {
  local limits
  limits=$(call "$1" CONFIG GET cluster-node-timeout proto-max-bulk-len) || return 1
  MIGRATE_MS=$(($(pair "$limits" cluster-node-timeout) / 2)) MAX_BULK=$(pair "$limits" proto-max-bulk-len)
  KEY_LIMIT=$((MIGRATE_MS * 26214 < MAX_BULK ? MIGRATE_MS * 26214 : MAX_BULK))
}

# check_moves MOVES: takes lines of "SOURCE TARGET SLOTS". Sets LARGEST to the size of the largest key that moves. Returns 2 if the moves are unsafe.
check_moves() {
  local source from to number target memory
  LARGEST=0 INCOMING='' MOVE_STATUS=0
  for source in $(echo "$1" | cut -d ' ' -f 1 | uniq); do
    measure_keys "$source" $(echo "$1" | while read -r from to number; do [ "$from" != "$source" ] || echo "$to $number 0"; done) || return 1
  done
  for target in $(echo "$1" | cut -d ' ' -f 2 | uniq); do
    memory=$(call "$target" INFO memory) || return 1
    has_room "$target" "$memory" || MOVE_STATUS=2
  done
  return "$MOVE_STATUS"
}

# measure_keys SOURCE TARGET SLOTS 0...: measures the keys that would leave SOURCE. Adds TARGET=BYTES to INCOMING, raises LARGEST, and sets MOVE_STATUS to 2 if
# a key is too large.
measure_keys() {
  local source cursor largest_size largest_key reply
  source=$1
  shift
  cursor=0 largest_size=0 largest_key=-
  while :; do
    # The key's name is not passed back, because other users can read a process's arguments.
    reply=$(cli -h "${source%:*}" -p "${source##*:}" -e EVAL_RO "$LUA_MEASURE_KEYS" 0 "$cursor" "$largest_size" - "$@" 2>&1) ||
      { log "cannot measure the keys on $source: $reply [keys-unmeasured]" && return 1; }
    set -- $reply
    cursor=$1 largest_size=$2
    [ "$3" = - ] || largest_key=$3
    shift 3
    [ "$cursor" != 0 ] || break
  done
  [ "$largest_size" -le "$LARGEST" ] || LARGEST=$largest_size
  small_enough "$source" "$largest_key" "$largest_size" || MOVE_STATUS=2
  while [ $# -gt 0 ]; do INCOMING="$INCOMING $1=$3" && shift 3; done
}

# small_enough NODE KEY BYTES: whether a key of that size may move. Logs the remedy if not.
small_enough() {
  local remedy
  [ "$3" -gt "$KEY_LIMIT" ] || return 0
  remedy="raise failover.nodeTimeout from $((MIGRATE_MS * 2))ms to at least $(($3 / 13107000 + 1))s (the maximum is 60s)"
  [ "$3" -le "$MAX_BULK" ] || remedy="raise redis.proto-max-bulk-len above its size"
  log "cannot move key $2 from $1: it has $(mebibytes "$3"), and at most $(mebibytes "$KEY_LIMIT") can move without the risk of a failover." \
    "Split or delete the key, or $remedy [key-too-large]"
  return 1
}

# has_room TARGET INFO: whether the target stays within MAX_FILL_PERCENT with the keys in INCOMING. Logs the remedy if not. A cache that may evict any key
# always has room.
has_room() {
  local most needed entry
  most=$(field "$2" maxmemory) needed=$(($(field "$2" used_memory) - $(field "$2" mem_not_counted_for_evict)))
  for entry in $INCOMING; do [ "${entry%=*}" != "$1" ] || needed=$((needed + ${entry#*=})); done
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
    client "exec $TIMEOUT $REQUEST_TIMEOUT" "$@" --cluster-yes </dev/null 2>&1 &
    manager=$!
    stop_at_failure "$manager" >/dev/null 2>&1 &
    status=0
    wait "$manager" 2>/dev/null || status=$?
    kill "$!" 2>/dev/null || :
    [ "$status" -lt 124 ] || echo "${NL}stopped, because a primary failed or the time ran out"
    exit "$status"
  ) || { log "redis-cli: $(echo "$output" | manager_errors) [cluster-manager-failed]" && return 1; }
  echo "$output"
}

# manager_errors: reads the cluster manager's output, and prints its errors on one line. An error may come before the final tables, or after a # for each slot
# that moved.
manager_errors() { sed -n 's/^#*//; /\[ERR\]\|ERR \|rror\|\*\*\* \|Could not/p; $p' | sed '/^$/d' | uniq | tail -n 4 | tr '\n' ' '; }

# stop_at_failure PID: kills that redis-cli when another primary fails. It would wait forever for a primary that hangs, and then continue the move with a
# primary that was replaced. Sets REQUEST_TIMEOUT, so run it in the background.
stop_at_failure() {
  local before
  REQUEST_TIMEOUT=2 before=$(failed_primaries)
  while sleep 1 && kill -0 "$1"; do [ "$(failed_primaries)" -le "$before" ] || kill "$1"; done
}

# failed_primaries: prints how many primaries the first node that answers has marked as failed.
failed_primaries() {
  local node
  for node in ${NODES-$PEERS}; do ! call "$node" CLUSTER NODES || break; done | grep -c ' master,fail[ ,]' || :
}

# allow_writes_without_replica NODE: lets a primary whose replicas are gone write again, because it could not give up its keys otherwise. Prints NODE if it
# did so.
allow_writes_without_replica() {
  has_field "$(call "$1" INFO replication)" min_slaves_good_slaves:0 || return 0
  if set_write_gate "$1" resharding; then echo "$1"; fi
}
