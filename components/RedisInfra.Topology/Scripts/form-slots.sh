# shellcheck shell=sh disable=SC2046,SC2086
# Decides which shards get which slots.

# Slots that nobody owns: the planned ones to a shard that owns none (a run that was interrupted at the
# beginning, or a shard that was lost), and what then remains to the first shard.
assign_gaps() {
  GAPS=$(slots "$WORK"/* | sed 's/^[^ ]* //' | gaps)
  [ -n "$GAPS" ] || return 0
  assigned=no
  for shard in $SHARDS; do
    head=$(head_of "$shard")
    if within "$head" "$OWNERS"; then continue; fi
    range=$(planned_range "$shard")
    if in_gap $range; then give "$head" $range && assigned=yes; fi
  done
  [ "$assigned" = no ] || return 0
  set -- $SHARDS
  for shard in "$@"; do
    if ! within "$(head_of "$shard")" "$OWNERS"; then set -- "$shard" && break; fi
  done
  echo "$GAPS" | while read -r from to; do give "$(head_of "$1")" "$from" "$to"; done
}

give() {
  say "assigning the unowned slots $2-$3 to $1"
  call "$1" CLUSTER ADDSLOTSRANGE "$2" "$3" >/dev/null || :
}

# gaps: the slots that the ranges on standard input do not cover, as lines of "FROM TO".
gaps() {
  tr ' ' '\n' | grep . | sort -t - -k 1n -u | {
    next=0
    while IFS=- read -r from to; do
      [ "$from" -le "$next" ] || echo "$next $((from - 1))"
      [ "${to:-$from}" -lt "$next" ] || next=$((${to:-$from} + 1))
    done
    [ "$next" -gt 16383 ] || echo "$next 16383"
  }
}

in_gap() {
  echo "$GAPS" | while read -r from to; do
    [ "$1" -lt "$from" ] || [ "$2" -gt "$to" ] || exit 1
  done && return 1
  return 0
}

# owned_by NODE: how many slots it says are its own.
owned_by() {
  owned=$(lookup "$1" "$OWNED")
  echo "${owned:-0}"
}

# has_its_part NODE: but for what redis-cli leaves uneven (2 %). Who has less got a move that was broken off.
has_its_part() { [ $(($(owned_by "$1") * 20)) -ge $((PART * 19)) ]; }

# number_of RANGE...: slots, without those of which it says where they go.
number_of() {
  sum=0
  for range in "$@"; do
    case $range in '['*) ;; *) sum=$((sum + ${range#*-} - ${range%-*} + 1)) ;; esac
  done
  echo "$sum"
}

# Gives each shard its share of the slots, and none to a node that is being removed or is a shard's second primary.
move_slots() {
  [ -z "$GAPS" ] || return 0
  weights='' idle='' uneven=''
  for shard in $SHARDS; do
    head=$(head_of "$shard")
    has_its_part "$head" || uneven=yes
    for node in $(without "$head" "$(members "$shard")"); do
      ! within "$node" "$OWNERS" || weights="$weights $(lookup "$node" "$IDS")=0"
    done
  done
  for id in $(strangers); do
    lines=$(lines_of "$id")
    if [ -n "$(echo "$lines" | slots)" ]; then
      weights="$weights $id=0"
    elif ! unreached "$lines"; then
      case $lines in *handshake[,\ ]*) ;; *' master'*) idle="$idle $id=0" ;; esac
    fi
  done
  [ -n "$uneven$weights" ] || return 0
  # A primary that has just joined refuses all keys for two seconds.
  case $UNMET in *'[cluster-down]'*) return 0 ;; esac
  replicas_in_sync || return 0
  raise_move_limits
  say "rebalancing slots"
  hub=$(head_of 0) USE_EMPTY_PRIMARIES=yes
  tell_move "$hub" &
  teller=$!
  with_relaxed_strangers rebalance_in_time "$hub" $weights $idle
  kill "$teller" 2>/dev/null || :
}

# Keys leave a replicated shard only for one whose replicas can take over.
replicas_in_sync() {
  for shard in $SHARDS; do
    head=$(head_of "$shard")
    for node in $(without "$head" "$(members "$shard")"); do
      within "$node" "$OWNERS" || { within "$node=$(lookup "$head" "$IDS")" "$LEADERS" && linked "$(said "$node")"; } || return 1
    done
  done
}

# with_relaxed_strangers COMMAND...: while it runs, primaries that are being removed can give up their keys without a replica.
with_relaxed_strangers() {
  relaxed=$(relax_strangers)
  "$@"
  for node in $relaxed; do call "$node" CONFIG SET min-replicas-to-write 1 >/dev/null || :; done # it may be planned again
}

relax_strangers() {
  for id in $(strangers); do
    lines=$(lines_of "$id")
    unreached "$lines" || [ -z "$(echo "$lines" | slots)" ] || relax "$(address_in "$lines")"
  done
}

# rebalance_in_time ARGUMENTS...: a move gets MOVE_SECONDS, unless an earlier attempt started from the same layout and so made no progress.
rebalance_in_time() {
  layout=$(slots "$WORK"/* | sort -u | cksum | tr ' ' -) status=0
  within "$layout" "${LAYOUTS-}" || ENDS=$(($(now) + ${MOVE_SECONDS:-3600}))
  rebalance "$@" || status=$?
  [ "$status" != 2 ] || REFUSED=yes
  within "$layout" "${LAYOUTS-}" || LAYOUTS="${LAYOUTS-} $layout" ENDS=$(($(now) + FORM_SECONDS))
}
