# shellcheck shell=sh disable=SC2086
# Keeps maxmemory within the node's real container. An update can stop after it has changed the configuration but before
# it has changed the container, and another tool can shrink a container.
#
# A platform with containers writes the file "memory" beside the planned redis.conf. MemoryBudget.cs defines its line:
#   LIMIT MAXMEMORY BACKLOG BASE FORK_PERCENT BACKLOG_SHARE OTHER_SHARE...
# The first three are planned values, and the rest is the rule that divides a limit. A share is PERCENT:LEAST:MOST.

CGROUPS=${CGROUPS:-/sys/fs/cgroup}
# Docker rounds a limit down to mebibytes, and the kernel to pages.
LIMIT_ROUNDING=1048576

# memory_directives: prints the directives that make the starting server fit its container, if PLANNED_CONF does not.
# Sets the variables of find_memory_ceiling.
memory_directives() {
  local name value
  find_memory_ceiling || return 0
  printf %s "$PLANNED_CONF" | while read -r name value; do
    case $name in
      maxmemory) lower_directive echo "$name" "$value" "$MAXMEMORY_CEILING" ;;
      repl-backlog-size) lower_directive echo "$name" "$value" "$BACKLOG_CEILING" ;;
    esac
  done
}

# watch_memory: acts on one sample, whatever has changed the server or the container. Starts no process while the server
# fits. Sets the variables of find_memory_ceiling.
watch_memory() {
  find_memory_ceiling || return 0
  # The backlog counts towards maxmemory, so a large one would evict keys.
  lower_directive 'tell_server CONFIG SET' repl-backlog-size "$INFO_BACKLOG" "$BACKLOG_CEILING"
  lower_directive 'tell_server CONFIG SET' maxmemory "$INFO_MAXMEMORY" "$MAXMEMORY_CEILING"
}

# lower_directive COMMAND NAME VALUE CEILING: runs `COMMAND NAME CEILING` and logs it, if the value is higher. The
# ceiling 0 stands for none.
lower_directive() {
  [ "$4" -gt 0 ] && [ "$3" -gt "$4" ] || return 0
  $1 "$2" "$4"
  log "lowering $2 from $3 to $4, because the container's memory limit of $CONTAINER_LIMIT bytes is below" \
    "memory.limit. Finish or revert the update that changes the limit [maxmemory-lowered]"
}

# find_memory_ceiling: fails unless the container is smaller than planned. Sets MAXMEMORY_CEILING and BACKLOG_CEILING
# then. Sets FITTING_PLAN, and the variables of read_container_limit.
find_memory_ceiling() {
  local latest="${LATEST_CONF:-$CONF_DIR/redis.conf}" plan
  read -r plan 2>/dev/null <"${latest%/*}/memory" || return 1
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
  if [ $# -ge 3 ] && fits_container "$1" && [ "$2" -ge "$MAXMEMORY_CEILING" ]; then
    MAXMEMORY_CEILING=$2 BACKLOG_CEILING=$3
  fi
}

# fits_container LIMIT: whether the container has that much memory.
fits_container() { [ "$CONTAINER_LIMIT" -gt $(($1 - LIMIT_ROUNDING)) ]; }

# divide_limit BYTES PLAN...: sets MAXMEMORY_CEILING and BACKLOG_CEILING to what the plan's rule gives for that limit.
divide_limit() {
  local limit="$1" rest=$(($1 - $5)) fork="$6" share least bytes
  shift 6
  BACKLOG_CEILING=''
  for share in "$@"; do
    least=${share#*:} bytes=$((limit * ${share%%:*} / 100))
    [ "$bytes" -ge "${least%:*}" ] || bytes=${least%:*}
    [ "$bytes" -le "${share##*:}" ] || bytes=${share##*:}
    bytes=$((bytes - bytes % 1024))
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
