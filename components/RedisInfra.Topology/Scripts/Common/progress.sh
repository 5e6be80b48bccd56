# shellcheck shell=sh
# The meters for wait.sh. They count what is loaded, synchronized and saved. Clients' writes never count, because a stuck deployment may still take them.
#
# If a sync or a load keeps starting over, only its first three attempts count, so that the wait then times out.

# data_progress HOST:PORT...: prints the counters of these servers, and of the data files on this host.
data_progress() {
  local node
  for node in "$@"; do
    server_progress "$node" &
  done
  file_progress
  wait
}

# server_progress HOST:PORT: prints the counters in the server's INFO, or nothing if it does not answer.
server_progress() {
  local reply
  reply=$(info "$1") || return 0
  print_counter "$1 bytes-loaded" "$reply" loading_loaded_bytes loading_total_bytes
  print_counter "$1 bytes-synchronized" "$reply" master_sync_read_bytes master_sync_total_bytes
  print_counter "$1 keys-saved" "$reply" current_save_keys_processed current_save_keys_total
}

# print_counter LABEL INFO VALUE_FIELD TOTAL_FIELD: prints a meter's line, if that work has begun.
print_counter() {
  local value
  value=$(field "$2" "$3")
  [ "${value:-0}" = 0 ] || echo "$1 $value $(field "$2" "$4")"
}

# file_progress: prints how far processes have read the data files, or written new ones, under METERED_DIR or else DATA_DIR. This shows the work that no
# server reports: the check of the files before a start, the save at a shutdown, and a single large key.
file_progress() {
  local root line file unit descriptor position
  root=$(cd "${METERED_DIR:-${DATA_DIR:-/dev/null}}" 2>/dev/null && pwd -P) || return 0
  # shellcheck disable=SC2010 # one process reads all the links
  QUOTING_STYLE=literal ls -l /proc/[0-9]*/fd/* 2>/dev/null | grep -F " -> $root/" | while read -r line; do
    file=${line#*" -> $root/"}
    case ${line%% *}/${file##*/} in
      lr-*.rdb | lr-*.aof) unit='bytes-read' ;;
      */temp-*.rdb | */temp-rewriteaof-*.aof) unit='bytes-written' ;;
      # The checker opens an AOF for reading and writing. A server only appends to it.
      lrw*.aof) unit='bytes-read' ;;
      *) continue ;;
    esac
    descriptor=/proc/${line#* /proc/}
    descriptor=${descriptor%% *}
    read -r _ position 2>/dev/null <"${descriptor%/fd/*}/fdinfo/${descriptor##*/}" || continue
    # The numbers in a file's name change with every attempt, and would hide a loop.
    echo "${file%"${file##*/}"}$(echo "${file##*/}" | sed 's/[-.][0-9][0-9]*//g') $unit $position"
  done | sort -k 1,2 -k 3,3nr | sort -s -u -k 1,2
}
