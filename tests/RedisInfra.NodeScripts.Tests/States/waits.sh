# shellcheck shell=sh disable=SC2034,SC2317
# Tests of the wait that is bounded by progress.

clock_reads() { [ "$CLOCK" -ge "$1" ]; }
advancing() { echo "a:1 bytes-loaded $CLOCK"; }
stalling() { echo "a:1 bytes-loaded $((CLOCK < 20 ? CLOCK : 20))"; }
looping() { echo "a:1 bytes-loaded $((CLOCK % 15 + 1))"; }
answering_late() { [ "$REQUEST_TIMEOUT" = 1 ] || advancing; }

state_wait_until() {
  holds wait_until 10 advancing clock_reads 60
  holds wait_until 10 answering_late clock_reads 30
  holds wait_until 10 stalling clock_reads 30
  fails wait_until 10 stalling clock_reads 31
  holds wait_until 10 looping clock_reads 45
  fails wait_until 10 looping clock_reads 60
  fails wait_until 10 false clock_reads 11
  same "$(lines 0.1 0.5)" "$(sleep() { echo "$1" && CLOCK=$((CLOCK + 1)); } && wait_until 10 advancing clock_reads 60 | uniq)"
}

state_keep_waiting() {
  may_set DEADLINE COUNTERS METERED_AT
  begin_wait 10
  CLOCK=10
  for name in loading_loaded_bytes master_sync_read_bytes current_save_keys_processed; do
    reports a:1 "$name:5"
    holds keep_waiting 'data_progress b:1 a:1'
  done
  tells a:1 "$(recorded primary)"
  exec 7>>appendonly.aof.1.incr.aof
  echo write >&7
  fails keep_waiting 'data_progress a:1'
  exec 7>temp-12.rdb 8<appendonly.aof.1.incr.aof
  echo key >&7
  read -r _ <&8
  same "$(lines 'appendonly.aof.incr.aof bytes-read 6' 'temp.rdb bytes-written 4')" "$(file_progress)"
}

state_pause_for_save() {
  may_set METERED_AT
  begin_wait 10
  holds pause_for_save a:1
  CLOCK=10
  fails pause_for_save a:1
}

state_record_counter() {
  may_set COUNTERS
  COUNTERS=' ab=9/1 a=5/1 b=7/3'
  for value in 6 4; do holds record_counter a $value; done
  for value in 5 0 -1 ''; do fails record_counter a "$value"; done
  holds record_counter b 8
  fails record_counter b 6
}
