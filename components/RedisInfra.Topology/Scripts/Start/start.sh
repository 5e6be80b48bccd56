# shellcheck shell=sh
# Starts a node. It checks the data files, chooses the role, writes the server's configuration and runs the server.

# start: implements the verb, and replaces this shell with the server. Sets SERVER, SUCCESSOR, HOLDS_WRITES and IS_FIRST_LOOP.
start() {
  umask 077
  mkdir -p "$DATA_DIR"
  rm -f "$STOPPING" "$FAILING_BACK" "$NODE_HOME/sample" "$NODE_HOME/ready" "$NODE_HOME/named" "$LOADED_TLS.key"
  end_start_wait
  trap 'exit 143' TERM INT # as process 1 of a container the shell would ignore them while it waits
  SERVER=$(installed server) || { log "redis-server (or valkey-server) is not installed"; exit 127; }
  adopt_transport "$PEERS"
  [ -z "${IN_POD-}" ] || [ -n "${BOTH_PORTS-}" ] || wait_for_old_transport_peers
  [ -z "${IN_POD-}" ] || wait_for_peers_of_other_ca
  drop_temporary_files
  discard_incomplete_copy
  remember_address
  [ "$NODE_KIND" != sentinel ] || start_sentinel
  [ "$FAILOVER" != cluster ] || [ "${PEERS_MAY_KNOW_ID-}" = no ] || ensure_cluster_identity
  handle_too_new_data
  check_data_files
  if [ "$FAILOVER" = cluster ]; then
    promote_better_replica_first
    await_replacement
    SUCCESSOR=$(find_successor)
    forget_peer_at_own_address
  fi
  choose_role
  [ "$ROLE" = primary ] || can_read_rdb_version "$(rdb_version_of "$ROLE")" || wait_for_another_version
  log "starting as $(describe_role)"
  ! has_no_data_files || record_empty_start
  HOLDS_WRITES=$(! must_block_writes || echo yes)
  write_conf
  end_start_wait
  back_off_after_failed_starts
  replace_aof_with_snapshot
  protect_aof_transactions
  IS_FIRST_LOOP=yes
  start_supervisor $$
  exec "$SERVER" "$DATA_DIR/redis.conf"
}

# describe_role: prints ROLE for the log. In a cluster, nodes.conf decides instead.
describe_role() { if [ "$FAILOVER" = cluster ]; then echo "a cluster node"; elif [ "$ROLE" = primary ]; then echo primary; else echo "replica of $ROLE"; fi; }

# record_empty_start: records that the node starts without data files, and whether a peer can supply the data ("peer") or not ("alone"). Verification reads
# the record from the process title, and so detects a shard that lost all its copies. "again" marks a cluster's primary that had slots before, so its shard is
# not new.
record_empty_start() {
  local supplier
  supplier=peer
  if [ "$ROLE" = primary ] && all_empty "$(shard_peers)"; then supplier=${FORMER_ID:+again-}alone; fi
  echo "$(date -u +%Y%m%dT%H%M%SZ)-$$-$supplier" >"$DATA_DIR/empty-start"
}

# back_off_after_failed_starts: counts this start in FAILED_STARTS. After three failed starts in a row with the same files, it waits before the next attempt,
# longer each time.
back_off_after_failed_starts() {
  local files failures pause
  files=$({ data_files && cat "$CONF_DIR"/*; } | cksum)
  failures=0
  [ "$(sed 1d "$FAILED_STARTS" 2>/dev/null)" != "$files" ] || failures=$(sed 1q "$FAILED_STARTS")
  printf '%s\n%s\n' "$((failures + 1))" "$files" >"$FAILED_STARTS"
  [ "$failures" -ge 3 ] || return 0
  pause=$(((failures - 2) * 30))
  [ "$pause" -le 300 ] || pause=300
  log "the server exited during startup $failures times in a row; the cause is logged above. Retrying in $pause s. To retry now, stop and start the node [crash-loop]"
  trap 'rm -f "$FAILED_STARTS"; exit 143' TERM INT
  # The sleep must not hold the node's log or lock, so that a killed node is gone at once.
  sleep "$pause" >/dev/null 2>&1 9>&- &
  wait "$!"
  trap 'exit 143' TERM INT
}

# write_conf: writes the server's own copy of the configuration: the plan, the persistence mode of the files on disk, paths, secrets and the role.
# Redis rewrites this copy, so the role survives a restart.
write_conf() {
  local files appendonly title kept empty_start promoted outdated LOST_WRITES
  outdated=$(outdated_since)
  files=$(choose_files_to_load)
  check_configuration # again, because the files may have been replaced while the node waited for its role
  {
    case ${files:-$PLANNED_FILES} in aof) appendonly=yes ;; *) appendonly=no ;; esac
    printf %s "$PLANNED_CONF" | sed "s/^appendonly .*/appendonly $appendonly/; /^$END_LINE\$/d"
    if aof_uses_dropped_database; then
      log "keeping the previous number of databases until the next start, because the append-only file refers to a database that is being removed"
      echo "databases $(databases_of "$DATA_DIR/redis.conf")"
    fi
    [ -z "${LOADS_STRICTLY-}" ] || echo "aof-load-truncated no"
    memory_directives
    path_directive dir "$DATA_DIR"
    if [ "$AUTH" = yes ]; then
      acl_directive
      echo "masteruser replication"
      echo "masterauth \"$(cat "$SECRETS_DIR/replication")\""
    fi
    tls_directives
    [ "$FAILOVER" != cluster ] || [ "${TLS-}/${BOTH_PORTS-}" = yes/ ] || allow_plain_bus
    # SIGTERM is the only way to stop a server that does not accept commands.
    [ "$PERSISTENCE_MODE/${SAVES_ON_STOP-}" != none/yes ] || echo "shutdown-on-sigterm save"
    [ -z "${ANNOUNCE_IP-}" ] || [ "$FAILOVER" != cluster ] || echo "cluster-announce-ip $ANNOUNCE_IP"
    # The title's words are a protocol, not a message: PersistenceCheck, EmptyStartReader, ReplacedWrites, observe.sh and monitor-pod.sh read them, across versions too.
    title=''
    for kept in "$DATA_DIR"/damaged-*; do [ ! -d "$kept" ] || title=' beside damaged files'; done
    ! read -r empty_start 2>/dev/null <"$DATA_DIR/empty-start" || title="$title empty-start=$empty_start"
    promoted=$([ "$EMPTY" = yes ] || saved_promotion)
    [ ! -e "$CONSENT_RECORD" ] || promoted=$(date +%s)
    [ "$FAILOVER/$ROLE" != manual/primary ] || title="$title${promoted:+ promoted=$promoted}"
    read_lost_writes
    title="$title${outdated:+ outdated=$outdated}${LOST_WRITES:+ $LOST_WRITES}"
    [ -z "$AOF_END" ] || title="$title from $AOF_END"
    [ -z "$title${NODE_HOST-}" ] || echo "proc-title-template \"{title} {listen-addr} {server-mode} {config-file}$title${NODE_HOST:+ on $NODE_HOST}\""
    [ "$ROLE" = primary ] || echo "replicaof ${ROLE%:*} ${ROLE##*:}"
    if starts_without_requirement; then echo "min-replicas-to-write 0"; fi
    [ -z "$HOLDS_WRITES" ] || echo "min-replicas-to-write $CLOSED_GATE"
    if must_start_ineligible; then echo "replica-priority 0"; fi
    echo "$END_LINE"
  } >"$DATA_DIR/redis.conf.new"
  mv "$DATA_DIR/redis.conf.new" "$DATA_DIR/redis.conf"
  rm -f "$SWITCHOVER_RECORD"
  remember_secrets
  remember_peers
}

# must_block_writes: whether this primary must reject writes until fence.sh has confirmed its role. A failover may be replacing it, and writes that it
# accepted meanwhile would be lost.
must_block_writes() {
  case $FAILOVER/$ROLE/$EMPTY in
    sentinel/primary/no) ;;
    cluster/primary/no) had_slots_and_replica ;;
    *) return 1 ;;
  esac
}

# must_start_ineligible: whether this replica must start with replica-priority 0. Sentinel would promote it even in its first sync, and nodes with
# more data would then replicate from it. A primary that does not answer may have any data, unless the deployment is new.
must_start_ineligible() {
  local reply
  [ "$FAILOVER" = sentinel ] && [ "$ROLE" != primary ] || return 1
  if reply=$(info "$ROLE"); then
    holds_data "$reply"
  else
    { [ -n "$NAMED$AHEAD" ] || [ -f "$DATA_DIR/redis.conf" ]; } && { [ "$EMPTY" = yes ] || within "$ROLE" "$PEERS"; }
  fi
}

# tls_directives: prints the directives that name the TLS files, and the transport_directives.
tls_directives() {
  has_certificates || return 0
  transport_directives
  mark_authorities
  path_directive tls-cert-file "$SECRETS_DIR/tls.crt"
  path_directive tls-key-file "$SECRETS_DIR/tls.key"
  path_directive tls-ca-cert-file "${AUTHORITIES:-$SECRETS_DIR/ca.crt}"
}

# allow_plain_bus: prints the directive that a newer Redis needs to start a cluster without TLS (redis/redis#15722). A
# server that lacks the directive would not start with it, and patch releases added it, so the server is asked.
allow_plain_bus() {
  local directive=cluster-bus-port-protected-mode
  case $("$SERVER" "--$directive" probe --end-of-file 2>&1 </dev/null) in
    *"must be 'yes' or 'no'"*) echo "$directive no" ;;
  esac
}

# remember_secrets: records checksums of the users and certificates that the server starts with, so that apply can detect changes.
remember_secrets() {
  [ "$AUTH" != yes ] || remember_users
  ! has_certificates || { certificate_sum >"$DATA_DIR/tls.sum" && copy_loaded_certificate; }
}
