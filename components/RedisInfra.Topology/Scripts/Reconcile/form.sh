# shellcheck shell=sh
# Bootstraps or reconciles a deployment. It inspects the nodes, repairs what it can, and inspects them again, so it is safe to interrupt and to repeat. It
# fails after FORM_SECONDS without progress. The unmet_* functions print the differences from the plan.

# form: implements the verb.
form() {
  prepare_queries
  [ -z "${BOTH_PORTS-}" ] || prepare_transport_switch || return 1
  reconcile
}

# reconcile: fails at the deadline, or if a repair sets REFUSED. Sets WAIT_START and SEEN, and the variables of begin_wait and inspect_deployment.
reconcile() {
  local node previous='' pause
  WAIT_START=$(now)
  SEEN=
  inspect_deployment
  while [ -n "$UNMET" ]; do
    note_progress
    if ! keep_waiting "data_progress ${NODES-}"; then
      log "giving up after $FORM_SECONDS s without progress; the deployment still differs from the plan [no-progress]:"
      report_unmet
      report_causes
      return 1
    fi
    case $FAILOVER/$UNMET in
      *'[transport-differs]'*) switch_data_nodes ;;
      *'[sentinel-transport]'*) switch_next_sentinel ;;
      cluster/*) repair_cluster ;;
      *) repair_replication ;;
    esac
    # A repair has logged why it is unsafe, and waiting does not help.
    [ -z "${REFUSED-}" ] || return 1
    restore_persistence_modes
    case $UNMET in *'[link-down]'*) apply_buffer_limits ;; esac
    # Each inspection takes CPU time from the servers, so the pause (in tenths of a second) grows while nothing changes, and is longer on a slow host.
    if [ "$UNMET" != "$previous" ]; then pause=2; elif [ "$pause" -lt 10 ]; then pause=$((pause + 2)); fi
    previous=$UNMET
    # shellcheck disable=SC2031
    sleep "$(((REQUEST_TIMEOUT - 1) / 4 + pause / 10)).$((pause % 10))"
    inspect_deployment
  done
  for node in ${AOF_TURNED_ON-}; do call "$node" CONFIG REWRITE >/dev/null || :; done
  if [ "$FAILOVER" = cluster ] && grep -qs ' migrate=1' "$WORK"/*; then note_migrate || :; fi
  restore_all_settings
}

# note_progress: begins the wait again if UNMET has a value that it never had before. SEEN has the checksums of the earlier values.
note_progress() {
  local state
  state=$(printf %s "$UNMET" | cksum)
  ! within "$state" "$SEEN" || return 0
  SEEN="$SEEN $state"
  begin_wait "$FORM_SECONDS"
}

# formed: logs the differences and fails, unless the deployment and its settings match the plan. Sets WORK and UNMET.
formed() {
  local settings
  prepare_queries
  inspect_deployment
  settings=$(unmet_settings)
  # fence.sh sets min-replicas-to-write up to a second after a role change, so check it again.
  # shellcheck disable=SC2086
  case $UNMET/$settings in /*min-replicas-to-write*) sleep 2 && query_nodes $NODES $SENTINELS && settings=$(unmet_settings) ;; esac
  UNMET=$(printf '%s\n' "$UNMET" "$settings" | grep . || :)
  [ -z "$UNMET" ] || { report_unmet && return 1; }
}

# report_unmet: logs each line of UNMET.
report_unmet() {
  local line
  printf '%s\n' "$UNMET" | while read -r line; do log "$line"; done
}

# report_causes: logs what the servers say about the failure. On local and Docker, the platform adds what their logs say (diagnose.sh).
report_causes() {
  local node answer syncs
  for node in $NODES $SENTINELS; do
    diagnose "$node"
    answer=${ANSWER%%"$NL"*}
    [ "$answer" = PONG ] || log "PING to $node: ${answer:-no reply in time} [ping-failed]"
    [ "${TLS-}" != yes ] || ! is_certificate_error "$ANSWER" ||
      log "$node may still have a certificate that has expired or is from another CA. Restart it, or restore the previous CA [other-ca]"
  done
  case $UNMET in *'[link-down]'* | *'[loading]'*) ;; *) return 0 ;; esac
  for node in $NODES; do
    syncs=$(field "$(call "$node" INFO stats || :)" sync_full)
    # shellcheck disable=SC2086
    [ "${syncs:-0}" -le "$(count $NODES)" ] ||
      log "$node has started $syncs full syncs. If that number keeps rising, writes probably overflow the replica output buffer: raise memory.replicaBuffer [resync-loop]"
  done
}

# apply_buffer_limits: applies the planned output buffer limits once (BUFFERS_APPLIED). Other settings wait until the deployment is healthy, but a replica may
# need a larger buffer to finish its sync.
apply_buffer_limits() {
  local limits node
  [ -z "${BUFFERS_APPLIED-}" ] || return 0
  BUFFERS_APPLIED=yes
  limits=$(sed -n 's/^client-output-buffer-limit //p' "$WORK/data.planned")
  for node in ${limits:+$NODES}; do call "$node" CONFIG SET client-output-buffer-limit "$limits" >/dev/null || BUFFERS_APPLIED=''; done
}

# prepare_queries: sets WORK to a temporary directory for queries and replies, and DATA_QUERIES and SENTINEL_QUERIES. Sets the traps that remove the
# directory.
prepare_queries() {
  WORK=$(mktemp -d)
  trap 'rm -rf "$WORK"' EXIT
  trap 'exit 143' TERM INT
  if [ "$FAILOVER" = cluster ]; then
    printf '%s\n' 'INFO replication persistence memory' 'CLUSTER INFO' 'CLUSTER NODES' 'CONFIG GET proc-title-template'
  else
    echo 'INFO replication persistence keyspace'
  fi >"$WORK/data.questions"
  echo "SENTINEL MASTER $MASTER_NAME" >"$WORK/sentinel.questions"
  prepare_setting_queries
  DATA_QUERIES=$(cat "$WORK/data.questions") SENTINEL_QUERIES=$(cat "$WORK/sentinel.questions")
}

# inspect_deployment: queries every node and runs the surveys. Sets UNMET to one line for each difference from the plan. Repairs match the lines' [codes],
# never their words.
inspect_deployment() {
  measure_request_timeout
  # shellcheck disable=SC2086
  query_nodes $NODES $SENTINELS
  case $FAILOVER in
    cluster) survey_cluster && UNMET=$(unmet_transport && unmet_cluster) ;;
    *) survey_replication && UNMET=$(unmet_transport && unmet_replication) ;;
  esac
}

# query_nodes HOST:PORT...: writes each node's reply to $WORK/HOST:PORT. One client queries the nodes that are new or answered last time, and a reply counts only
# if it is enclosed in its node's two marks. Every other node gets a client of its own.
query_nodes() {
  local node responsive='' split='' others=''
  for node in "$@"; do
    if [ ! -e "$WORK/$node" ] || { [ -s "$WORK/$node" ] && [ ! -s "$WORK/$node.late" ]; }; then
      responsive="$responsive $node"
      split="$split/^end=$node\$/{${NL}g${NL}s/^begin=$node\\n//w $WORK/$node$NL}$NL"
    fi
    : >"$WORK/$node"
    : >"$WORK/$node.late"
  done
  # shellcheck disable=SC2086
  [ -z "$responsive" ] || call_in_turn marked_queries $responsive | sed -n -e '/^begin=/{h;d;}' -e '/^end=/!{H;d;}' -e "$split" || :
  for node in "$@"; do has_reply "$node" || others="$others $node"; done
  # shellcheck disable=SC2086
  query_in_parallel $others
}

# marked_queries HOST:PORT: prints the node's queries between two commands that return its marks.
marked_queries() {
  echo "PING begin=$1"
  queries_of "$1"
  echo "PING end=$1"
}

# queries_of HOST:PORT: prints the queries for that kind of node.
queries_of() { if within "$1" "$SENTINELS"; then printf '%s\n' "$SENTINEL_QUERIES"; else printf '%s\n' "$DATA_QUERIES"; fi; }

# has_reply HOST:PORT: whether $WORK/HOST:PORT starts with an answer to the first query.
has_reply() {
  local line=''
  read -r line <"$WORK/$1" || :
  # That is INFO or SENTINEL MASTER. A server that starts meanwhile answers only later queries, because the client reconnects.
  case $line in '#'* | name) ;; *) return 1 ;; esac
}

# query_in_parallel HOST:PORT...: queries the nodes in parallel, so that a hung node costs no more than REQUEST_TIMEOUT. On a busy host that many clients may time
# out. Those nodes are queried again, as long as each round gets at least one more answer.
query_in_parallel() {
  local node asked
  for node in "$@"; do
    query_node "$node" &
  done
  wait
  asked=$#
  # shellcheck disable=SC2046
  set -- $(for node in "$@"; do [ ! -s "$WORK/$node.late" ] || echo "$node"; done)
  [ $# -eq 0 ] || [ $# -eq "$asked" ] || query_in_parallel "$@"
}

# query_node HOST:PORT: sends all queries on one connection. Writes the reply to $WORK/HOST:PORT, which is left empty if the first query is refused.
# $WORK/HOST:PORT.late is not empty after a timeout.
query_node() {
  local status=0
  queries_of "$1" 2>/dev/null | call "$1" >"$WORK/$1" || status=$?
  if [ "$status" -ge 124 ]; then echo late; fi >"$WORK/$1.late"
  has_reply "$1" || : >"$WORK/$1"
}

# unmet_data NODE INFO: prints a line if the node is loading or is not in the planned persistence mode. A node that started in another mode converts itself.
unmet_data() {
  if is_loading "$2"; then
    echo "$1 is loading its data [loading]"
  elif [ "$PLANNED_FILES" = aof ]; then
    aof_is_complete "$2" || echo "$1 has not written its append-only file yet"
  elif has_field "$2" aof_enabled:1; then
    echo "$1 still has the append-only file enabled"
  fi
}

# restore_persistence_modes: reverts manual changes of the persistence mode, which a running node does not undo itself. Adds the nodes whose AOF it turns on
# to AOF_TURNED_ON.
restore_persistence_modes() {
  local node enabled
  waited "$SETTLE_SECONDS" || return 0
  for node in $NODES; do
    enabled=$(field "$(last_reply "$node")" aof_enabled)
    switch_persistence_mode "$node" "$enabled" || :
    # `form` rewrites these nodes' configuration once their AOF is complete.
    [ "$PLANNED_FILES/$enabled" != aof/0 ] || AOF_TURNED_ON="${AOF_TURNED_ON-} $node"
  done
}

# last_reply HOST:PORT: prints the node's reply from the last inspection, or nothing if it gave none.
last_reply() { cat "$WORK/$1"; }
