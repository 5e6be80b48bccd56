# shellcheck shell=sh
# Part of the loop beside a replica. It spaces out full syncs that keep failing, as on a full disk. Redis repeats them at once, and each one forks the primary.
# Redis has no setting for that, so the replica logs in with a wrong user between attempts. A sync that has begun goes on.

# Below the time that `form` waits for progress.
MAX_SYNC_PAUSE_SECONDS=40

# limit_full_syncs PRIMARY: takes a replica that does not stream from its live primary. Begins the pauses after three failed syncs, and allows one attempt
# after each. Keeps this state:
#   SYNCS_BEFORE   the result of failed_syncs_of when the link was first seen down
#   SYNC_PAUSE     the length of the current pause in seconds. It is empty without one
#   SYNC_RETRY_AT  the end of that pause
limit_full_syncs() {
  local failed
  failed=$(failed_syncs_of "$1") || return 0
  SYNCS_BEFORE=${SYNCS_BEFORE:-$failed}
  if [ -z "$SYNC_PAUSE" ]; then
    [ $((failed - SYNCS_BEFORE)) -ge 3 ] || return 0
    log "full syncs from $1 keep failing, so this replica pauses between attempts. The server's log has the cause [sync-backoff]"
    SYNC_PAUSE=5
  else
    [ "$TICKS" -ge "$SYNC_RETRY_AT" ] || return 0
    set_replication_login right || :
    # A replica connects once a second.
    for _ in 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20; do
      sleep 0.1
      [ "$(failed_syncs_of "$1")" = "$failed" ] || break
    done
    SYNC_PAUSE=$((SYNC_PAUSE * 2 > MAX_SYNC_PAUSE_SECONDS ? MAX_SYNC_PAUSE_SECONDS : SYNC_PAUSE * 2))
  fi
  set_replication_login wrong || :
  ticks
  SYNC_RETRY_AT=$((TICKS + SYNC_PAUSE * 100))
}

# end_sync_pauses: undoes limit_full_syncs, and resets its state. If the server does not answer, the next sample tries again.
end_sync_pauses() {
  [ -z "$SYNC_PAUSE" ] || set_replication_login right || return 0
  SYNCS_BEFORE='' SYNC_PAUSE=''
}

# failed_syncs_of PRIMARY: prints a number that grows with each full sync that did not leave a connected replica. Fails if the primary does not answer.
failed_syncs_of() {
  local reply
  reply=$(call "$1" INFO stats replication) || return 1
  echo $(($(field "$reply" sync_full) - $(field "$reply" connected_slaves)))
}

# set_replication_login right|wrong: sets the user with which this server logs in to its primary. Without a password, Redis would not log in at all.
set_replication_login() {
  case $1/$AUTH in
    right/yes) set -- masteruser replication ;;
    right/*) set -- masteruser '' masterauth '' ;;
    wrong/yes) set -- masteruser sync-backoff ;;
    wrong/*) set -- masteruser sync-backoff masterauth none ;;
  esac
  read_operator && call "$LOOPBACK:$PORT" CONFIG SET "$@" >/dev/null
}
