# shellcheck shell=sh
# Part of the loop beside a cluster node. A primary that cannot write to its disk refuses all writes. Sentinels replace
# such a primary, but a cluster does not, because the node still answers on the cluster bus (redis/redis#12012).
#
# After a failed snapshot, the replica must first prove that it can save one. The pause between attempts doubles from 2
# s up to a minute.

# Redis repeats a failed save after 5 s, which may end the failure.
DISK_FAILURE_SAMPLES=8
# The longest pause between two attempts. Each attempt may make a replica save a snapshot.
DISK_RETRY_SAMPLES=60

# begin_watching_disk: resets the state that watch_disk keeps between samples:
#   DISK_COUNTDOWN, DISK_PAUSE  the number of samples before the next attempt, and after it
#   DISK_SWITCHOVER             the process ID of the attempt that is running
begin_watching_disk() { DISK_COUNTDOWN=$DISK_FAILURE_SAMPLES DISK_PAUSE=2 DISK_SWITCHOVER=''; }

# watch_disk: acts on one sample, and updates that state. An attempt runs in the background, so that the fence goes on.
# It may fail only because a node did not answer, so the first pauses are short.
watch_disk() {
  if [ -n "$DISK_SWITCHOVER" ] && kill -0 "$DISK_SWITCHOVER" 2>/dev/null; then return 0; fi
  DISK_SWITCHOVER=''
  if [ "$FAILOVER/$INFO_ROLE" != cluster/master ] || [ "$INFO_SAVE_FAILED/$INFO_APPEND_FAILED" = no/no ]; then
    begin_watching_disk
    return
  fi
  DISK_COUNTDOWN=$((DISK_COUNTDOWN - 1))
  [ "$DISK_COUNTDOWN" -le 0 ] || return 0
  DISK_COUNTDOWN=$DISK_PAUSE
  DISK_PAUSE=$((DISK_PAUSE * 2))
  [ "$DISK_PAUSE" -le "$DISK_RETRY_SAMPLES" ] || DISK_PAUSE=$DISK_RETRY_SAMPLES
  switch_over_from_failed_disk </dev/null &
  DISK_SWITCHOVER=$!
}

# switch_over_from_failed_disk: switches over to the first replica that can write to its disk, if this primary refuses
# writes. Sets the variables of load and switch_over, and PROMOTABLE.
switch_over_from_failed_disk() {
  local replica
  load node
  diagnose "$ME"
  case $CONDITION/$ANSWER in
    *MISCONF*) ;;
    # The server is configured to accept writes without a disk, or the failure has ended.
    serving/*) return 0 ;;
    *)
      log "this primary cannot write to its disk, and did not say whether it refuses writes. Trying again [no-answer]"
      return 0
      ;;
  esac
  find_streaming_replicas "$(own_info)" || :
  for replica in $REPLICAS; do
    check_replica_disk "$replica" || continue
    log "this primary cannot write to its disk and refuses writes, so $replica takes over [disk-switchover]"
    PROMOTABLE=$replica
    if switch_over; then return 0; fi
  done
  log "this primary cannot write to its disk, and no replica has answered, shown that its disk works and taken over." \
    "Trying again [disk-unwritable]"
}

# check_replica_disk HOST:PORT: fails unless that replica can write what this primary could not. The two may share a
# disk, and a node exits if it cannot record its new role. The shard would then stop serving reads too.
check_replica_disk() {
  # A replica answers late while it forks for the snapshot.
  local REQUEST_TIMEOUT="$MAX_REQUEST_TIMEOUT"
  call "$1" PING >/dev/null || return 1
  if [ "$INFO_SAVE_FAILED" = yes ]; then save_now "$1"; else call "$1" CONFIG REWRITE >/dev/null; fi
}
