# shellcheck shell=sh
# The monitor loop beside a data node. It sets min-replicas-to-write to match the role. A newly promoted primary accepts writes at once, and requires a
# replica only after its first replica has connected. A node that starts or resumes as a primary requires one from the start. The loop also demotes a primary
# that was replaced while it hung or was isolated.

COMEBACK_SECONDS=20
# As min-replicas-to-write, it makes a primary refuse all writes.
UNREACHABLE_REPLICA_COUNT=1000

# comeback_seconds: prints how long a restarted primary may take to be reachable again. In a pod that includes the time for which DNS has its old address.
comeback_seconds() { echo $((COMEBACK_SECONDS + ${DNS_SECONDS:-0})); }

# enable_writes_when_confirmed PID: lifts the write block of a server that started as a primary, once the sentinels or the cluster confirm its role, or after
# a timeout. Demotes the server if it was replaced. Sets WAIT_START, and the variables of observe_sentinels.
enable_writes_when_confirmed() {
  local unreachable=0 approved own
  WAIT_START=$(now)
  # Sentinels that still resolve this node's old address may replace it.
  if [ "$FAILOVER" = sentinel ]; then approved=sentinels_confirm_self unreachable=${DNS_SECONDS:-0}; else approved=cluster_confirms_self && read_former_id; fi
  while kill -0 "$1" 2>/dev/null; do
    own=$(info "$LOOPBACK:$PORT") || own=''
    ! is_replica "$own" || break
    # A server that is loading cannot become a replica yet, so the timeout starts after the load.
    ! is_loading "$own" || WAIT_START=$(now)
    [ "$FAILOVER" != sentinel ] || observe_sentinels
    # shellcheck disable=SC2031
    if "$approved" || waited $((10 * REQUEST_TIMEOUT + unreachable)); then
      ! set_min_replicas "$LEAST_REPLICAS" || return 0
    fi
    [ "$FAILOVER" != sentinel ] || [ "$AGREED" = "$ME" ] || demote_if_replaced || :
    sleep 0.2
  done
  # The node is a replica now, and may be promoted again before the next sample.
  set_min_replicas 0 || :
}

# restore_priority_when_eligible PID: makes a restarted replica eligible for promotion once it has synchronized, or no node with more data has returned. Sets
# WAIT_START.
restore_priority_when_eligible() {
  WAIT_START=$(now)
  until link_is_up "$(info "$ME" || :)" || is_best_remaining; do
    kill -0 "$1" 2>/dev/null || return 0
    sleep 1
    read_operator || :
  done
  until restore_priority; do
    kill -0 "$1" 2>/dev/null || return 0
    sleep 1
  done
}

# is_best_remaining: whether this replica has waited long enough since WAIT_START to be eligible without synchronizing. An empty replica is eligible only
# without persistence, and only if no peer has data or may have some.
is_best_remaining() {
  local peer
  waited "$(comeback_seconds)" || return 1
  [ "$EMPTY" = yes ] || return 0
  [ "$PERSISTENCE_MODE" = none ] && all_empty "$PEERS" || return 1
  for peer in $PEERS; do ! is_overloaded "$peer" && ! is_paused "$peer" || return 1; done
}

# monitor_server PID: samples the server and acts on each sample, until that process exits. Sets STARTUP_CHECKS.
monitor_server() {
  # STARTUP_CHECKS counts how often a node that started as a primary has asked the sentinels. It is empty for other nodes, because not all sentinels know a
  # newly promoted primary yet.
  STARTUP_CHECKS=''
  if [ "${STARTS_AS-}/$FAILOVER" = primary/sentinel ]; then
    STARTUP_CHECKS=0
  else
    # On a slow host, leave the CPU to the starting server. Nothing needs monitoring this early.
    # shellcheck disable=SC2031
    [ "$REQUEST_TIMEOUT" = 1 ] || sleep "$(((REQUEST_TIMEOUT - 1) * 10))"
  fi
  [ -z "${DAMAGE-}" ] || correct_aof_size
  sample_server "$1" INFO clients persistence replication cluster | watched_fields | watch_samples || :
}

# watch_samples: reads the output of sample_server, and acts on each sample. Resets ASKER, and the state of watch_isolation and watch_primary.
watch_samples() {
  local name value sampler=''
  FENCED='' UNACKNOWLEDGED='' ASKER='' WATCHER='' WATCHED_PRIMARY=''
  begin_connection
  begin_watching_link
  while IFS=: read -r name value; do
    case $name in
      sampler_pid) sampler=$value && begin_connection ;;
      sampler_ended) STARTUP_CHECKS='' ;;
      # The client prints nothing between two replies. Every other field comes once between two of these, whatever their order.
      cluster_enabled) on_sample "$sampler" || :; begin_sample ;;
      *) add_to_sample "$name" "${value%"$CR"}" ;;
    esac
  done
  stop_watching_primary
}

# on_sample SAMPLER_PID: acts on the sample in the INFO_* variables. The fence comes first.
on_sample() {
  check_sample || return 0
  watch_isolation "$INFO_ROLE" "$INFO_ACKNOWLEDGED"
  on_role_sample "$INFO_ROLE/$INFO_ASKS/$INFO_ONLINE"
  [ "$INFO_CONNECTIONS" != "$INFO_MAXCLIENTS" ] || raise_maxclients "$INFO_MAXCLIENTS" "$1"
  watch_primary "$INFO_ROLE" "$INFO_LINK" "$INFO_HOST:$INFO_PORT" "$INFO_REPLID"
  record_aof_offset
  watch_link "$INFO_ROLE" "$INFO_LINK" "$INFO_REPLICA_OFFSET" "$INFO_PRIORITY" "$INFO_HOST:$INFO_PORT $INFO_SILENT $INFO_REPLID"
}

# begin_connection: resets the state that on_role_sample derived from the previous connection's samples. Sets AOF_BASE and SAMPLED_AT.
begin_connection() {
  # The time without a connection is no pause of the server.
  ticks
  SAMPLED_AT=$TICKS
  NEEDS_NO_REPLICA='' HAD_REPLICA='' SAMPLES_ALONE=0 SAMPLE_COUNT=0 PROMOTION_SAVED=''
  read_aof_base_name
  begin_sample
}

# raise_maxclients LIMIT SAMPLER_PID: a full server accepts no connection on which to raise its limit. If the plan has a higher one, the sampler gives up its
# connection for that.
raise_maxclients() {
  local planned
  planned=$(sed -n 's/^maxclients //p' "${LATEST_CONF:-$CONF_DIR/redis.conf}")
  [ "${planned:-0}" -gt "$1" ] || return 0
  log "the server is full; raising maxclients from $1 to the planned $planned [maxclients-raised]"
  read_operator
  kill "$2"
  call "$LOOPBACK:$PORT" CONFIG SET maxclients "$planned" >/dev/null
}

# on_role_sample ROLE/ASKS/ONLINE: acts on one sample. ASKS is "yes" if min-replicas-to-write is on, and ONLINE is "yes" if a replica is online. Updates
# FAILOVER, STARTUP_CHECKS, and:
#   SAMPLE_COUNT      the number of samples on this connection
#   SAMPLES_ALONE     the number of consecutive samples as a primary without a replica
#   HAD_REPLICA       "yes" if this primary has had a replica
#   NEEDS_NO_REPLICA  "yes" if the plan requires no replica for writes
#   ASKER             the ID of the process that last asked the sentinels
on_role_sample() {
  local least
  case $1 in
    master/*/no) SAMPLES_ALONE=$((SAMPLES_ALONE + 1)) ;;
    master/*) HAD_REPLICA=yes SAMPLES_ALONE=0 ;;
    *) HAD_REPLICA='' SAMPLES_ALONE=0 STARTUP_CHECKS='' ;;
  esac
  read_failover 2>/dev/null <"$CONF_DIR/node.env" || :
  [ "$FAILOVER" != manual ] || persist_promotion "$1"
  SAMPLE_COUNT=$((SAMPLE_COUNT + 1))
  if may_be_replaced "$1" && { [ -z "$ASKER" ] || ! kill -0 "$ASKER" 2>/dev/null; }; then
    case $STARTUP_CHECKS in [0-9]) STARTUP_CHECKS=$((STARTUP_CHECKS + 1)) ;; esac
    # A primary that has its replicas is seldom replaced, so a cheaper question comes first. Both run in the background, because in a partition their timeouts
    # would delay the fence.
    { { [ "${1##*/}" = yes ] && all_sentinels_name_self; } || (load node && demote_if_replaced) || :; } &
    ASKER=$!
  fi
  case $1 in
    slave/yes/*) set_min_replicas 0 ;;
    master/no/yes)
      [ "$NEEDS_NO_REPLICA" != yes ] || return 0
      # Read node.env again, because replicas may have been added or removed since the loop started.
      # shellcheck disable=SC1091
      least=$(. "$CONF_DIR/node.env" && echo "$LEAST_REPLICAS")
      if [ "$least" = 0 ]; then NEEDS_NO_REPLICA=yes; else set_min_replicas "$least"; fi
      return
      ;;
  esac
  NEEDS_NO_REPLICA=
}

# read_failover: reads node.env from standard input, and sets FAILOVER. Replicas and sentinels can be added and removed while a server runs. Other variables,
# such as the port, apply only from its next start.
read_failover() {
  local fact planned
  while IFS="'" read -r fact planned _; do
    [ "$fact" != FAILOVER= ] || { FAILOVER=$planned && return; }
  done
}

# persist_promotion ROLE/ASKS/ONLINE: rewrites a new primary's configuration, which still names its old primary after a manual promotion. Sets PROMOTION_SAVED
# once that is done.
persist_promotion() {
  case $1/$PROMOTION_SAVED in
    master/*/yes) ;;
    master/*) ! grep -q '^replicaof ' "$DATA_DIR/redis.conf" || { read_operator && call "$LOOPBACK:$PORT" CONFIG REWRITE >/dev/null; } && PROMOTION_SAVED=yes ;;
    *) PROMOTION_SAVED='' ;;
  esac
}

# may_be_replaced ROLE/ASKS/ONLINE: whether to ask the sentinels now if this primary was replaced.
may_be_replaced() {
  [ "$FAILOVER" = sentinel ] || return 1
  case $1/$STARTUP_CHECKS in
    # A primary may restart during its own failover, and still get replicas that asked the sentinels just before. So it asks ten times. Each query starts
    # several processes, so they are further apart on a slow host.
    master/*/[0-9]) [ $((SAMPLE_COUNT % REQUEST_TIMEOUT)) -eq 0 ] ;;
    # A primary that lost its replicas asks every second at first, then every ten seconds, because they may be down for long.
    master/*/no/*) [ "$HAD_REPLICA" = yes ] && { [ "$SAMPLES_ALONE" -le 10 ] || [ $((SAMPLES_ALONE % 10)) -eq 0 ]; } ;;
    *) return 1 ;;
  esac
}

# all_sentinels_name_self: whether every sentinel answers, and names this node as the primary. Starts one client.
all_sentinels_name_self() {
  local sentinel expected=''
  for sentinel in $SENTINELS; do expected="$expected$HOST$NL$PORT$NL"; done
  # shellcheck disable=SC2086
  [ "$(read_operator && call_in_turn primary_query $SENTINELS)$NL" = "$expected" ]
}

# primary_query: prints the command that asks a sentinel for the primary's address.
primary_query() { echo "SENTINEL GET-MASTER-ADDR-BY-NAME $MASTER_NAME"; }

# set_min_replicas NUMBER: sets min-replicas-to-write on this node's server.
set_min_replicas() { read_operator && call "$LOOPBACK:$PORT" CONFIG SET min-replicas-to-write "$1" >/dev/null; }

# demote_if_replaced: makes this node a replica if a majority of the sentinels names another live primary, and logs any lost keys. The sentinels would do that
# only after several seconds, during which clients still use this node (redis/redis#6062). Sets the variables of observe_sentinels.
demote_if_replaced() {
  local successor
  observe_sentinels
  within "$AGREED" "$PEERS" || return 0
  successor=$(info "$AGREED") || return 0
  is_primary "$successor" || return 0
  has_no_divergent_writes "$(info "$ME")" "$successor" || report_divergent_keys
  log "becoming a replica of $AGREED, which the sentinels report as the primary [demoted]"
  demote "$ME" "$AGREED"
}

# has_no_divergent_writes INFO NEW_PRIMARY_INFO: whether all this node's writes are part of the new primary's history.
has_no_divergent_writes() {
  was_promoted_from "$2" "$1" &&
    [ "$(field "$1" master_repl_offset)" -lt "$(field "$2" second_repl_offset)" ]
}

# report_divergent_keys: logs how many of this node's keys the primary AGREED lacks. Sets WORK.
report_divergent_keys() {
  WORK=$DATA_DIR/settling
  mkdir -p "$WORK"
  report_lost_keys "$ME" "$AGREED"
  rm -rf "$WORK"
}
