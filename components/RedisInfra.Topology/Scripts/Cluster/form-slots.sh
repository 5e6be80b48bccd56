# shellcheck shell=sh disable=SC2046,SC2086
# Decides which shards get which slots.
#
# The slots are rebalanced if a shard has less than 95% of its share.

# assign_gaps: assigns unowned slots, which an interrupted bootstrap or a lost shard leaves. A shard without slots gets its planned range if that is free.
# Other gaps go to the first shard without slots, or else to the first shard. Sets GAPS.
assign_gaps() {
  local assigned shard primary range from to
  GAPS=$(slots "$WORK"/* | sed 's/^[^ ]* //' | gaps)
  [ -n "$GAPS" ] || return 0
  assigned=no
  for shard in $SHARDS; do
    primary=$(shard_primary "$shard")
    if within "$primary" "$OWNERS"; then continue; fi
    range=$(planned_range "$shard")
    if in_gap $range; then assign_slots "$primary" $range && assigned=yes; fi
  done
  [ "$assigned" = no ] || return 0
  set -- $SHARDS
  for shard in "$@"; do
    if ! within "$(shard_primary "$shard")" "$OWNERS"; then set -- "$shard" && break; fi
  done
  echo "$GAPS" | while read -r from to; do assign_slots "$(shard_primary "$1")" "$from" "$to"; done
}

# assign_slots NODE FROM TO: assigns that range of unowned slots to the node.
assign_slots() {
  log "assigning the unowned slots $2-$3 to $1"
  call "$1" CLUSTER ADDSLOTSRANGE "$2" "$3" >/dev/null || :
}

# gaps: reads slot ranges, and prints a line "FROM TO" for each range that they do not cover.
gaps() {
  local next from to
  tr ' ' '\n' | grep . | sort -t - -k 1n -u | {
    next=0
    while IFS=- read -r from to; do
      [ "$from" -le "$next" ] || echo "$next $((from - 1))"
      [ "${to:-$from}" -lt "$next" ] || next=$((${to:-$from} + 1))
    done
    [ "$next" -gt 16383 ] || echo "$next 16383"
  }
}

# in_gap FROM TO: whether the whole range lies in one of GAPS.
in_gap() {
  local from to
  echo "$GAPS" | while read -r from to; do
    [ "$1" -lt "$from" ] || [ "$2" -gt "$to" ] || exit 1
  done && return 1
  return 0
}

# owned_by NODE: prints how many slots the node reports as its own.
owned_by() {
  local owned
  owned=$(lookup "$1" "$OWNED")
  echo "${owned:-0}"
}

# has_its_share NODE: whether the node owns at least 95% of an equal share. redis-cli leaves up to 2% uneven, so less means an interrupted move.
has_its_share() { [ $(($(owned_by "$1") * 20)) -ge $((SLOT_SHARE * 19)) ]; }

# count_slots RANGE...: prints the number of slots in the ranges. Ignores importing and migrating marks.
count_slots() {
  local sum range
  sum=0
  for range in "$@"; do
    case $range in '['*) ;; *) sum=$((sum + ${range#*-} - ${range%-*} + 1)) ;; esac
  done
  echo "$sum"
}

# move_slots: gives each shard its share of the slots, and none to a node that is being removed or is a shard's second primary. Sets USE_EMPTY_PRIMARIES, and
# the variables of rebalance_in_time.
move_slots() {
  local weights idle uneven shard primary node id lines seed_node
  [ -z "$GAPS" ] || return 0
  weights='' idle='' uneven=''
  for shard in $SHARDS; do
    primary=$(shard_primary "$shard")
    has_its_share "$primary" || uneven=yes
    for node in $(without "$primary" "$(members "$shard")"); do
      ! within "$node" "$OWNERS" || weights="$weights $(lookup "$node" "$IDS")=0"
    done
  done
  for id in $(unplanned_ids); do
    lines=$(lines_of "$id")
    if [ -n "$(echo "$lines" | slots)" ]; then
      weights="$weights $id=0"
    elif ! is_unreachable "$lines"; then
      case $lines in *handshake[,\ ]*) ;; *' master'*) idle="$idle $id=0" ;; esac
    fi
  done
  [ -n "$uneven$weights" ] || return 0
  # A primary that has just joined refuses all keys for two seconds.
  case $UNMET in *'[cluster-down]'*) return 0 ;; esac
  replicas_in_sync || return 0
  raise_move_limits
  log "rebalancing slots"
  seed_node=$(shard_primary 0) USE_EMPTY_PRIMARIES=yes
  with_moves_allowed rebalance_in_time "$seed_node" $weights $idle
}

# replicas_in_sync: whether every planned replica streams from its shard's primary. Keys may move only to a shard whose replicas can take over.
replicas_in_sync() {
  local shard primary node
  for shard in $SHARDS; do
    primary=$(shard_primary "$shard")
    for node in $(without "$primary" "$(members "$shard")"); do
      within "$node" "$OWNERS" || { within "$node=$(lookup "$primary" "$IDS")" "$PRIMARY_IDS" && link_is_up "$(last_reply "$node")"; } || return 1
    done
  done
}

# with_moves_allowed COMMAND...: runs the command while primaries that are being removed can give up their keys without a replica, and while no
# node disconnects the client that brings it a large key.
with_moves_allowed() {
  local relaxed limit node
  relaxed=$(make_dropped_owners_writable) limit=$(sed -n 's/^maxmemory-clients //p' "$WORK/data.planned")
  for node in ${limit:+$NODES}; do call "$node" CONFIG SET maxmemory-clients 0 >/dev/null || :; done
  "$@"
  for node in ${limit:+$NODES}; do call "$node" CONFIG SET maxmemory-clients "$limit" >/dev/null || :; done
  for node in $relaxed; do set_write_gate "$node" durability 1 || :; done # it may be planned again
}

# make_dropped_owners_writable: lets each reachable unplanned slot owner write without a replica. Prints the nodes that it changed.
make_dropped_owners_writable() {
  local id lines
  for id in $(unplanned_ids); do
    lines=$(lines_of "$id")
    is_unreachable "$lines" || [ -z "$(echo "$lines" | slots)" ] || allow_writes_without_replica "$(address_in "$lines")"
  done
}

# rebalance_in_time ARGUMENTS...: runs rebalance, and moves the deadline DEADLINE, unless an earlier attempt started from the same layout
# (LAYOUTS) and so made no progress. Sets REFUSED if the move is unsafe. Sets MOVE_METHOD if the servers give up an atomic migration
# twice from one layout (GIVEN_UP_AT), as when the source cannot fork or writes outrun the copy.
rebalance_in_time() {
  local layout status
  layout=$(slots "$WORK"/* | sort -u | cksum | tr ' ' -) status=0
  rebalance "$FORM_SECONDS" "$@" || status=$?
  [ "$status" != 2 ] || REFUSED=yes
  if [ "$status" = 3 ]; then
    [ "$layout" != "${GIVEN_UP_AT-}" ] || MOVE_METHOD=migrate LAYOUTS=''
    GIVEN_UP_AT=$layout
  fi
  within "$layout" "${LAYOUTS-}" || LAYOUTS="${LAYOUTS-} $layout" DEADLINE=$(($(now) + FORM_SECONDS))
}
