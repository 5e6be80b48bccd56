# shellcheck shell=sh
# Bringing a deployment into its planned shape, by looking, repairing what can be repaired now, and
# looking again: so it may be interrupted anywhere, and repeated. It ends when nothing has got on for FORM_SECONDS.

form() {
  BEGAN=$(now)
  ENDS=$BEGAN SEEN=
  begin
  look
  while [ -n "$UNMET" ]; do
    note_progress
    if [ "$(now)" -ge "$ENDS" ]; then
      say "giving up after $FORM_SECONDS s without progress; the deployment still differs from the plan [no-progress]:"
      tell_unmet
      report_causes
      return 1
    fi
    case $FAILOVER in
      cluster) repair_cluster ;;
      *) repair_replication ;;
    esac
    [ -z "${REFUSED-}" ] || return 1 # a repair has said why it is unsafe, and waiting does not help
    keep_all_as_planned
    case $UNMET in *'[link-down]'*) apply_buffer_limits ;; esac
    # On a slow host a look costs the servers that it looks at what they need to get on.
    # shellcheck disable=SC2031
    sleep "$(((PATIENCE - 1) / 4)).2"
    look
  done
  for node in ${TURNED-}; do call "$node" CONFIG REWRITE >/dev/null || :; done
  put_settings_in_force
}

# What is unmet now, and never was like this before, has got on.
note_progress() {
  state=$(printf %s "$UNMET" | cksum)
  ! within "$state" "$SEEN" || return 0
  SEEN="$SEEN $state"
  ENDS=$(($(now) + FORM_SECONDS))
}

formed() {
  begin
  look
  settings=$(unmet_settings)
  # What follows from a role is set within a second of a new one: see guard.sh.
  # shellcheck disable=SC2086
  case $UNMET/$settings in /*min-replicas-to-write*) sleep 2 && ask $NODES $SENTINELS && settings=$(unmet_settings) ;; esac
  UNMET=$(printf '%s\n' "$UNMET" "$settings" | grep . || :)
  [ -z "$UNMET" ] || { tell_unmet && return 1; }
}

tell_unmet() {
  printf '%s\n' "$UNMET" | while read -r line; do say "$line"; done
}

# Reports what the servers say about the failure. On local and Docker, the platform adds what their logs say (diagnose.sh).
report_causes() {
  for node in $NODES $SENTINELS; do
    diagnose "$node"
    answer=${ANSWER%%"$NL"*}
    [ "$answer" = PONG ] || say "PING to $node: ${answer:-no reply in time} [ping-failed]"
  done
  case $UNMET in *'[link-down]'* | *'[loading]'*) ;; *) return 0 ;; esac
  for node in $NODES; do
    syncs=$(field "$(call "$node" INFO stats || :)" sync_full)
    # shellcheck disable=SC2086
    [ "${syncs:-0}" -le "$(count $NODES)" ] ||
      say "$node has started $syncs full syncs. If that number keeps rising, writes probably overflow the replica output buffer: raise memory.replicaBuffer [resync-loop]"
  done
}

# Other settings are applied once the deployment is healthy, but a replica may need a larger output buffer to finish its sync.
apply_buffer_limits() {
  [ -z "${BUFFERS_APPLIED-}" ] || return 0
  BUFFERS_APPLIED=yes
  limits=$(sed -n 's/^client-output-buffer-limit //p' "$WORK/data.planned")
  for node in ${limits:+$NODES}; do call "$node" CONFIG SET client-output-buffer-limit "$limits" >/dev/null || BUFFERS_APPLIED=''; done
}

# begin: a place for questions and answers.
begin() {
  WORK=$(mktemp -d)
  trap 'rm -rf "$WORK"' EXIT
  trap 'exit 143' TERM INT
  if [ "$FAILOVER" = cluster ]; then
    printf '%s\n' 'INFO replication persistence memory' 'CLUSTER INFO' 'CLUSTER NODES'
  else
    echo 'INFO replication persistence keyspace'
  fi >"$WORK/data.questions"
  echo "SENTINEL MASTER $MASTER_NAME" >"$WORK/sentinel.questions"
  note_settings
}

# look: asks everybody, and notes in UNMET, a line each, what isn't as planned. Repairs match the lines' [codes], never their words.
look() {
  measure_patience
  # shellcheck disable=SC2086
  ask $NODES $SENTINELS
  case $FAILOVER in
    cluster) survey_cluster && UNMET=$(unmet_cluster) ;;
    *) survey_replication && UNMET=$(unmet_replication) ;;
  esac
}

# ask HOST:PORT...: all at once, so that one that hangs costs no more than PATIENCE. So many clients at a time may take longer than that on a
# busy host: who was cut short is asked again with fewer, as long as that has somebody answer.
ask() {
  for node in "$@"; do
    answer_of "$node" &
  done
  wait
  asked=$#
  # shellcheck disable=SC2046
  set -- $(for node in "$@"; do [ ! -s "$WORK/$node.late" ] || echo "$node"; done)
  [ $# -eq 0 ] || [ $# -eq "$asked" ] || ask "$@"
}

# answer_of HOST:PORT: on one connection, for what costs is the program that asks. Who refuses the first question gives no answer.
answer_of() {
  if within "$1" "$SENTINELS"; then kind=sentinel; else kind=data; fi
  status=0 line=''
  call "$1" <"$WORK/$kind.questions" >"$WORK/$1" || status=$?
  if [ "$status" -ge 124 ]; then echo late; fi >"$WORK/$1.late"
  read -r line <"$WORK/$1" || :
  case $line in '#'* | name*) ;; *) : >"$WORK/$1" ;; esac
}

# unmet_data NODE INFO: of its data. A node that started with another form than the planned one leads itself there.
unmet_data() {
  case $PLANNED_FORM/$2 in
    *loading:1*) echo "$1 is loading its data [loading]" ;;
    aof/*) logged "$2" || echo "$1 has not written its append-only file yet" ;;
    *aof_enabled:1*) echo "$1 still has the append-only file enabled" ;;
  esac
}

# Nor does it where somebody told a running one otherwise.
keep_all_as_planned() {
  waited "$SETTLE_SECONDS" || return 0
  for node in $NODES; do
    enabled=$(field "$(said "$node")" aof_enabled)
    turn_to_planned_form "$node" "$enabled" || :
    [ "$PLANNED_FORM/$enabled" != aof/0 ] || TURNED="${TURNED-} $node" # whose configuration says so once its file is whole
  done
}

# said HOST:PORT: its reply at the last look; empty when it gave none.
said() { cat "$WORK/$1"; }
