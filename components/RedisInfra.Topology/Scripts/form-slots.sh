# shellcheck shell=sh disable=SC2046,SC2086
# Which slots lie where.

# Slots that nobody owns: the planned ones to a shard that owns none (a run that was interrupted at the
# beginning, or a shard that was lost), and what then remains to the first shard.
assign_gaps() {
  GAPS=$(gaps)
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

# gaps: the ranges that no node says anybody owns, as lines of "FROM TO".
gaps() {
  slots "$WORK"/* | sed 's/^[^ ]* //' | tr ' ' '\n' | sort -t - -k 1n -u | {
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

# A shard gets its part of the slots, and who shouldn't own any (a removed node, a second primary of a
# shard) gives its up.
move_slots() {
  [ -z "$GAPS" ] || return 0
  hub=$(head_of 0)
  if [ -n "$MOVING" ]; then
    say "finishing the slot migration on$MOVING"
    move --cluster fix "$hub"
    return
  fi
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
  weights=$weights$idle
  say "rebalancing slots"
  move --cluster rebalance "$hub" --cluster-use-empty-masters ${weights:+--cluster-weight $weights}
}

# move ARGUMENTS...: whoever is to give slots up can, meanwhile.
move() {
  relaxed=$(relax_strangers)
  tell_move "$hub" &
  move_on "$@"
  kill "$!" 2>/dev/null || :
  for node in $relaxed; do call "$node" CONFIG SET min-replicas-to-write 1 >/dev/null || :; done # it may be planned again
}

relax_strangers() {
  for id in $(strangers); do
    lines=$(lines_of "$id")
    ! unreached "$lines" || continue
    [ -z "$(echo "$lines" | slots)" ] || relax "$(address_in "$lines")"
  done
}

# relax NODE: one whose replicas are gone writes again where that takes a replica, or it couldn't give its keys up. Names it then.
relax() {
  case $(call "$1" INFO replication) in
    *min_slaves_good_slaves:0*) ! call "$1" CONFIG SET min-replicas-to-write 0 >/dev/null || echo "$1" ;;
  esac
}

# move_on ARGUMENTS...: the manager gets the time that slots with data take, if they lie as they never did before its last turns.
move_on() {
  lying=$(slots "$WORK"/* | sort -u | cksum | tr ' ' -)
  if within "$lying" "${LAY-}"; then manage "$@" && return; fi
  LAY="${LAY-} $lying" ENDS=$(($(now) + ${MOVE_SECONDS:-3600}))
  manage "$@"
  ENDS=$(($(now) + FORM_SECONDS))
}

# manage ARGUMENTS...: redis-cli's cluster manager, for as long as there is time. Its words end in its tables; what went wrong stands before.
manage() (
  # shellcheck disable=SC2030
  PATIENCE=$((ENDS - $(now) + 1))
  # shellcheck disable=SC2030,SC2031 # local is what it is to be
  export TERM=dumb # no colours
  output=$(cli "$@" --cluster-yes </dev/null 2>&1) || say "redis-cli: $(echo "$output" | reason) [cluster-manager-failed]"
)

reason() { sed -n '/\[ERR\]\|ERR \|rror\|\*\*\* \|Could not/p; $p' | sed '/^$/d' | tail -n 4 | tr '\n' ' '; }
