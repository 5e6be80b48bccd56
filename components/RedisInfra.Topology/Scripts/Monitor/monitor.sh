# shellcheck shell=sh
# The monitor loop beside every server. It takes one sample a second, and passes it to the parts that protect a primary, a replica or a sentinel.
#
# It names its connection, which the check `protection` looks for. That connection stays open, so that the loop can
# fence a server that is saturated or accepts no more clients.

# monitor_server PID: runs the loop until that process exits. Descriptor 7 leads to the loop's own connection.
monitor_server() {
  print_events "$1" | watch_samples 7>&1 >/dev/null | hold_connection | log_replies || :
}

# print_events PID: prints the samples of that server until it exits, and for a data node also the ticks.
print_events() {
  local ticker
  if [ "$NODE_KIND" = sentinel ]; then
    sample_server "$1" INFO sentinel | watched_fields
    return
  fi
  print_ticks "$1" &
  ticker=$!
  sample_server "$1" INFO clients memory persistence replication cluster | watched_fields || :
  kill "$ticker" 2>/dev/null || :
}

# hold_connection: sends the commands on standard input to the server, over a connection that clients cannot use up. After a "quit", the next line opens a
# new one with the current password and certificate.
hold_connection() {
  while read -r _; do read_operator || :; client '' -h "$LOOPBACK" -p "$PORT" || :; done 2>/dev/null
}

# log_replies: reads the replies on that connection, in a process of its own so that the fence does not wait for it.
log_replies() {
  local line
  while read -r line; do
    line=${line%"$CR"}
    case $line in id=*) log_clients ;; *) add_counter "${line%%:*}" "${line#*:}" ;; esac || :
  done
}

# tell_server COMMAND...: in the loop, sends a command over that connection without waiting for the reply.
tell_server() { [ -z "${IN_LOOP-}" ] || echo "$*" >&7; }

# watch_samples: reads the output of print_events, and acts on each sample. Sets IN_LOOP, and the state of each part.
watch_samples() {
  local name value
  IN_LOOP=yes RESUMED=no REPORTS=0 WATCHER='' WATCHED_PRIMARY='' SENTINEL_SAMPLES=0 DOWN_SAMPLES=0 TIED_SAMPLES=0
  begin_guarding
  begin_watching_link
  begin_watching_disk
  read_aof_base_name
  begin_sample
  while IFS=: read -r name value; do
    case $name in
      sampler_started) REPORTS=0 AWAITED_SINCE='' && tell_server PING && begin_sample ;;
      sampler_ended) tell_server quit ;;
      tick) on_tick "$value" || : ;;
      master0) on_sentinel_sample "$value" || :; report_alive armed ;;
      # The client prints nothing between two replies. Every other field comes once between two of these, whatever their order.
      cluster_enabled) end_waiting; on_sample || :; log_pause; begin_sample ;;
      *) add_to_sample "$name" "${value%"$CR"}" ;;
    esac
  done
  stop_watching_primary
}

# on_sample: acts on the sample in the INFO_* variables. The fence comes first. Updates OPERATOR, FAILOVER and WAS_FULL.
on_sample() {
  check_sample || { report_alive unreadable && return; }
  read_operator
  [ "$RESUMED" = yes ] || resume_from_settings
  guard_writes
  watch_transport
  read_failover 2>/dev/null <"$CONF_DIR/node.env"
  [ "$FAILOVER" != manual ] || persist_promotion
  expire_promotion
  WAS_FULL=no
  [ "$INFO_CONNECTIONS" -lt "$INFO_MAXCLIENTS" ] || { WAS_FULL=yes && on_full_server; }
  watch_primary "$INFO_ROLE" "$INFO_LINK" "$INFO_HOST:$INFO_PORT" "$INFO_REPLID"
  watch_replica_links
  watch_own_link
  watch_memory
  watch_disk
  watch_saves
  mark_migrated_keys
  if [ "$INFO_MIGRATION_FORK" = 1 ]; then end_stuck_fork </dev/null & fi
  record_aof_offset
  watch_history
  expire_outdated_note
  watch_lost_writes
  watch_link "$INFO_ROLE" "$INFO_LINK" "$INFO_REPLICA_OFFSET" "$INFO_PRIORITY" "$INFO_HOST:$INFO_PORT $INFO_SILENT $INFO_REPLID"
  watch_failback
  report_alive armed
}

# resume_from_settings: takes over what the start or an earlier loop has blocked, so that this loop lifts it when that is due. Sets RESUMED once it has.
resume_from_settings() {
  local settings REQUEST_TIMEOUT="$MAX_REQUEST_TIMEOUT"
  settings=$(call "$LOOPBACK:$PORT" CONFIG GET min-replicas-to-write masteruser replica-priority cluster-replica-no-failover) || return 0
  RESUMED=yes
  resume_guarding "$(pair "$settings" min-replicas-to-write)"
  if [ "$(pair "$settings" masteruser)" = sync-backoff ]; then SYNC_PAUSE=5; fi
  if [ "$(pair "$settings" replica-priority)" = 0 ] || [ "$(pair "$settings" cluster-replica-no-failover)" = yes ]; then STALE=restarted; fi
}

# report_alive STATE: tells the supervisor that the loop has finished a sample. Verification reads the connection's name, and the alert counts CLIENT GETREDIR.
# Updates REPORTS.
report_alive() {
  local wildcard=''
  # Any other process that has that ID by now ignores this signal.
  kill -URG "$SUPERVISOR" 2>/dev/null || set -- unsupervised
  # A saturated server answers one command per sample. More would queue up ahead of the one that closes the gate.
  REPORTS=$((REPORTS + 1))
  case $((REPORTS % 3)) in
    1)
      # On Kubernetes, dns.sh writes this file.
      read -r wildcard 2>/dev/null <"$NODE_HOME/wildcard" || :
      ask_for_counters || tell_server CLIENT SETNAME "redisinfra-monitor:$MONITOR_REVISION:$1${wildcard:+:wildcard:$wildcard}"
      ;;
    2) [ "$1" != armed ] || tell_server CLIENT GETREDIR ;;
  esac
}

# read_failover: reads node.env from standard input, and sets FAILOVER. Replicas and sentinels can be added and removed while a server runs. Other variables,
# such as the port, apply only from its next start.
read_failover() {
  local fact planned
  while IFS="'" read -r fact planned _; do
    [ "$fact" != FAILOVER= ] || { FAILOVER=$planned && return; }
  done
}

# persist_promotion: rewrites a new primary's configuration, which still names its old primary after a manual promotion. Sets SAVED_REPLID once that is done.
persist_promotion() {
  local old
  [ "$INFO_ROLE" = master ] && [ "${SAVED_REPLID-}" != "$INFO_REPLID" ] || return 0
  if old=$(grep '^replicaof ' "$DATA_DIR/redis.conf"); then
    note_promotion_by_hand "$(echo "${old#* }" | tr ' ' :)"
    call "$LOOPBACK:$PORT" CONFIG REWRITE >/dev/null || return 0
  fi
  SAVED_REPLID=$INFO_REPLID
}
