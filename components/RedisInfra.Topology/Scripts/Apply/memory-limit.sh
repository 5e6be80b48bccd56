# shellcheck shell=sh disable=SC2086
# Keeps the settings that follow from memory.limit within the node's real container. An update can stop after it has
# changed the configuration but before it has changed the container, and another tool can shrink a container.
#
# A platform with containers writes the file "memory" beside the planned redis.conf. MemoryBudget.cs defines line 1:
#   LIMIT MAXMEMORY BACKLOG BASE FORK_PERCENT BACKLOG_SHARE OTHER_SHARE...
# The first three are planned values, and the rest is the rule that divides a limit. A share is PERCENT:LEAST:MOST.
# ClientLimits.cs defines line 2. It names the limits on clients that follow from the limit, and so may be lowered.
#
# Limits on clients and replicas that the user has set stay. With `updateStrategy: onDelete`, a pod that waits for its
# larger container already has the new limits on clients.

CGROUPS=${CGROUPS:-/sys/fs/cgroup}
# Docker rounds a limit down to mebibytes, and the kernel to pages.
LIMIT_ROUNDING=1048576
CLIENT_LIMIT_SAMPLES=5

# memory_directives: prints the directives that make the starting server fit its container, if PLANNED_CONF does not.
# Sets the variables of find_memory_ceiling.
memory_directives() {
  local name value
  find_memory_ceiling || return 0
  printf %s "$PLANNED_CONF" | while read -r name value; do
    case $name in
      maxmemory) lower_directive echo "$name" "$value" "$MAXMEMORY_CEILING" ;;
      repl-backlog-size) lower_directive echo "$name" "$value" "$BACKLOG_CEILING" ;;
      *) lower_client_limit echo "$name" "$value" ;;
    esac
  done
}

# watch_memory: acts on one sample, whatever has changed the server or the container. Starts no process while the server
# fits. Counts SMALL_SAMPLES, and sets the variables of find_memory_ceiling.
watch_memory() {
  find_memory_ceiling || return 0
  # The backlog counts towards maxmemory, so a large one would evict keys.
  lower_directive 'tell_server CONFIG SET' repl-backlog-size "$INFO_BACKLOG" "$BACKLOG_CEILING"
  lower_directive 'tell_server CONFIG SET' maxmemory "$INFO_MAXMEMORY" "$MAXMEMORY_CEILING"
  # INFO lacks the limits on clients, and the loop must not wait for another reply.
  SMALL_SAMPLES=$((${SMALL_SAMPLES:-0} + 1))
  if [ $((SMALL_SAMPLES % CLIENT_LIMIT_SAMPLES)) = 1 ]; then lower_running_client_limits </dev/null >/dev/null & fi
}

# lower_running_client_limits: reads the server's limits on clients, and lowers those that are too high.
lower_running_client_limits() {
  local name
  for name in maxmemory-clients client-output-buffer-limit; do
    lower_client_limit "call $LOOPBACK:$PORT CONFIG SET" "$name" "$(setting "$LOOPBACK:$PORT" "$name")"
  done
}

# lower_client_limit COMMAND NAME VALUE: calls lower_directive for each part of the directive that is in DERIVED_LIMITS.
# The value 0 stays, because a restore and a resharding lift maxmemory-clients on purpose.
lower_client_limit() {
  local command="$1" name="$2" total=$((MAXMEMORY_CEILING / 2)) replica="$REPLICA_BUFFER_CEILING"
  [ "$total" -ge "$LEAST_CLIENT_MEMORY" ] || total=$LEAST_CLIENT_MEMORY
  case $name/$3 in
    maxmemory-clients/ | maxmemory-clients/*[!0-9]*) ;;
    maxmemory-clients/*) ! within "$name" "$DERIVED_LIMITS" || lower_directive "$command" "$name" "$3" "$total" ;;
    client-output-buffer-limit/normal*)
      # normal HARD SOFT SECONDS slave HARD SOFT SECONDS ...
      set -- $3
      ! within normal "$DERIVED_LIMITS" || lower_directive "$command" "$name" "$2" $((total / 2)) "normal $((total / 2)) 0 0"
      ! within replica "$DERIVED_LIMITS" || lower_directive "$command" "$name" "$6" "$replica" "$5 $replica $((replica / 2)) $8"
      ;;
  esac
}

# lower_directive COMMAND NAME VALUE CEILING [TEXT]: runs `COMMAND NAME TEXT` and logs it, if the value is above the
# ceiling. TEXT defaults to the ceiling. The ceiling 0 stands for none.
lower_directive() {
  [ "$4" -gt 0 ] && [ "$3" -gt "$4" ] || return 0
  $1 "$2" "${5:-$4}"
  log "lowering $2 from $3 to ${5:-$4}, because the container's memory limit of $CONTAINER_LIMIT bytes is below" \
    "memory.limit. Finish or revert the update that changes the limit [maxmemory-lowered]"
}

# find_memory_ceiling: fails unless the container is smaller than planned. Sets the variables of divide_limit then.
# Sets FITTING_PLAN, DERIVED_LIMITS, and the variables of read_container_limit.
find_memory_ceiling() {
  local latest="${LATEST_CONF:-$CONF_DIR/redis.conf}" plan
  { read -r plan && { read -r DERIVED_LIMITS || :; }; } 2>/dev/null <"${latest%/*}/memory" || return 1
  read_container_limit || return 1
  if fits_container $plan; then
    [ "$plan" = "${FITTING_PLAN-}" ] || echo "$plan" 2>/dev/null >"$DATA_DIR/memory" || :
    FITTING_PLAN=$plan
    return 1
  fi
  divide_limit "$CONTAINER_LIMIT" $plan
  # The last plan for this container may have allowed more, and the data may use that. This is the usual state of a
  # node that waits for its turn in a rollout, which must not evict a key.
  read -r plan 2>/dev/null <"$DATA_DIR/memory" || return 0
  set -- $plan
  [ $# -ge 3 ] && fits_container "$1" || return 0
  [ "$2" -lt "$MAXMEMORY_CEILING" ] || MAXMEMORY_CEILING=$2 BACKLOG_CEILING=$3
  # If the user restarts the pods, the update applies the new limits on clients first, and would fail without them.
  ! within before-restart "$DERIVED_LIMITS" || DERIVED_LIMITS=''
}

# fits_container LIMIT: whether the container has that much memory.
fits_container() { [ "$CONTAINER_LIMIT" -gt $(($1 - LIMIT_ROUNDING)) ]; }

# divide_limit BYTES PLAN...: sets MAXMEMORY_CEILING, BACKLOG_CEILING and REPLICA_BUFFER_CEILING to what the plan's rule
# gives for that limit.
divide_limit() {
  local limit="$1" rest=$(($1 - $5)) fork="$6" share least bytes
  shift 6
  BACKLOG_CEILING='' REPLICA_BUFFER_CEILING=''
  for share in "$@"; do
    least=${share#*:} bytes=$((limit * ${share%%:*} / 100))
    [ "$bytes" -ge "${least%:*}" ] || bytes=${least%:*}
    [ "$bytes" -le "${share##*:}" ] || bytes=${share##*:}
    bytes=$((bytes - bytes % 1024))
    # The replica's buffer is the second share. A node without replicas has none, and never uses this value.
    [ -z "$BACKLOG_CEILING" ] || REPLICA_BUFFER_CEILING=${REPLICA_BUFFER_CEILING:-$bytes}
    rest=$((rest - bytes)) BACKLOG_CEILING=${BACKLOG_CEILING:-$bytes}
  done
  bytes=$((rest * 100 / (100 + fork)))
  # The server would take 0 for no limit.
  MAXMEMORY_CEILING=$((bytes < LEAST_MAXMEMORY ? LEAST_MAXMEMORY : bytes - bytes % 1024))
}

# read_container_limit: sets CONTAINER_LIMIT in bytes, or fails and logs that once (LIMIT_UNKNOWN). Sets LIMIT_FILE.
read_container_limit() {
  [ -n "${LIMIT_FILE-}" ] || find_limit_file
  read -r CONTAINER_LIMIT 2>/dev/null <"$LIMIT_FILE" || CONTAINER_LIMIT=''
  [ "$CONTAINER_LIMIT" != max ] || CONTAINER_LIMIT=$((1 << 62))
  case $CONTAINER_LIMIT in '' | *[!0-9]*) ;; *) return 0 ;; esac
  [ -n "${LIMIT_UNKNOWN-}" ] || log "cannot read the container's memory limit in $CGROUPS, so maxmemory is not" \
    "checked against it [memory-limit-unknown]"
  LIMIT_UNKNOWN=yes
  return 1
}

# find_limit_file: sets LIMIT_FILE to the file of cgroup v1 or v2. Most containers see their own cgroup at the root of
# the hierarchy, whatever its path. A privileged one sees the host's hierarchy.
find_limit_file() {
  local controllers path v1='' v2=''
  while IFS=: read -r _ controllers path; do
    case ,$controllers, in *,memory,*) v1=$path ;; ,,) v2=$path ;; esac
  done 2>/dev/null </proc/self/cgroup || :
  for LIMIT_FILE in "$CGROUPS/memory$v1/memory.limit_in_bytes" "$CGROUPS/memory/memory.limit_in_bytes" \
    "$CGROUPS$v2/memory.max" "$CGROUPS/memory.max"; do
    [ ! -r "$LIMIT_FILE" ] || return 0
  done
}
