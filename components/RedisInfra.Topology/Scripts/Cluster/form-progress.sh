# shellcheck shell=sh disable=SC2086
# Logs the progress of a slot migration.

# report_move_progress HOST:PORT: logs the progress that this node sees, every few seconds until it is killed. The two functions below hide the write error
# that they would report after that kill. Sets WAIT_START.
report_move_progress() {
  local all before left took moved
  WAIT_START=$(now) all=$(missing_slot_count "$1") before=$(received_key_count)
  while sleep "${TELL_SECONDS:-5}" >/dev/null 2>&1; do
    left=$(missing_slot_count "$1") took=$(($(now) - WAIT_START + 1))
    moved=$((all - left))
    [ "$moved" -gt 0 ] || continue
    log "$(bar "$moved" "$all") $moved of $all slots, $(($(received_key_count) - before)) keys, $((moved / took)) slots/s, $((left * took / moved)) s left"
  done
}

# missing_slot_count HOST:PORT: prints how many slots the planned shards still need to have equal shares.
missing_slot_count() {
  local lack id ranges owned
  call "$1" CLUSTER NODES | slots | {
    lack=$((SLOT_SHARE * $(count $SHARDS)))
    while read -r id ranges; do
      within "$id" "$ALL_IDS" || continue
      owned=$(count_slots $ranges)
      [ "$owned" -le "$SLOT_SHARE" ] || owned=$SLOT_SHARE
      lack=$((lack - owned))
    done
    echo "$lack" 2>/dev/null
  }
}

# received_key_count: prints how many migrated keys the primaries have received since they started.
received_key_count() {
  local keys shard given
  keys=0
  for shard in $SHARDS; do
    given=$(field "$(call "$(shard_primary "$shard")" INFO commandstats)" cmdstat_restore-asking | attributes calls)
    keys=$((keys + ${given:-0}))
  done
  echo "$keys" 2>/dev/null
}

# bar DONE TOTAL: prints a progress bar.
bar() {
  local full
  full=$(($1 * 20 / $2))
  printf '[%.*s%.*s]' "$full" '####################' "$((20 - full))" '....................'
}
