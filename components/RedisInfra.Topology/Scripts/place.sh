# shellcheck shell=sh
# Where in the replication stream an append-only file ends. A snapshot says so itself; of a log the server forgets it with a restart, and one that a disk
# cut between two writes looks whole. So its place and size are noted beside it, and the next server's title tells the peers.

NOTED=$DATA_DIR/place # its first line: the log's first file, the size of all, the stream's id, the offset

# note_place NAME VALUE: of each line of "INFO persistence replication", again and again, without a process. LOG_BEGINS is from before the question, so
# that no size is taken for that of a log which was rewritten meanwhile.
note_place() {
  case $1:$2 in
    loading:0) log_steady=yes log_size='' ;;
    loading:1 | aof_rewrite_in_progress:1 | aof_rewrite_scheduled:1 | aof_last_bgrewrite_status:err | master_link_down_since_seconds:-1) log_steady=no ;;
    aof_current_size:*) log_size=$2 ;;
    aof_buffer_length:*) log_lacks=$2 ;;
    master_replid:*) log_stream=$2 ;;
    master_repl_offset:*)
      log_began=$LOG_BEGINS
      find_beginning
      [ "$log_steady/$log_began" != "yes/$LOG_BEGINS" ] || [ -z "$log_size" ] || write_place "$LOG_BEGINS $log_size $log_stream $(($2 - log_lacks))"
      ;;
  esac
}

# Over the last one: a kill leaves no empty file, and a disk that is full has room for it.
write_place() { [ "$1" = "${last_place-}" ] || { echo "$1" 2>/dev/null 1<>"$NOTED" && last_place=$1; } || :; }

# LOG_BEGINS: the first file that the manifest names; each rewrite has another.
find_beginning() { read -r _ LOG_BEGINS _ 2>/dev/null <"$DATA_DIR/appendonlydir/appendonly.aof.manifest" || LOG_BEGINS=''; }

# recount: a server that cut an unfinished write off its log counts that on until the next rewrite, and the log would seem to have lost it.
recount() {
  counted=$(field "$(info "$ME" || :)" aof_current_size)
  find_beginning
  [ -z "$LOG_BEGINS" ] || [ "${counted:-0}" -le "$(size_of_log)" ] || call "$ME" BGREWRITEAOF >/dev/null || :
}

note_place_now() {
  find_beginning
  info "$ME" | while IFS=: read -r name value; do note_place "$name" "${value%"$CR"}"; done
}

# cut_short: whether the log has less than was noted.
# STREAM, the id that was noted last; PLACE, that and the offset at which the log ends, where the note is of this log; CUT, how many bytes
# it has lost. Writes are as long in the log as in the stream. Off by some 90 bytes where a server began with nothing: it doesn't count that base.
cut_short() {
  STREAM='' PLACE=''
  # shellcheck disable=SC2046
  set -- $(sed -n '1{/^[^ ]* [0-9]\{1,18\} [0-9a-f]\{40\} [0-9]\{1,18\}$/p;}' "$NOTED" 2>/dev/null)
  [ $# -eq 4 ] || return 1
  STREAM=$3
  find_beginning
  if [ "$1" != "$LOG_BEGINS" ] || [ "$(held)" != aof ]; then rm -f "$NOTED"; return 1; fi
  CUT=$(($2 - $(size_of_log)))
  PLACE="$3 $(($4 - CUT))"
  [ "$CUT" -gt 0 ]
}

size_of_log() {
  size=0 log=$DATA_DIR/appendonlydir
  # shellcheck disable=SC2046
  while read -r _ file _ _ _ type _; do
    set -- $(ls -ln "$log/$file" 2>/dev/null) # BusyBox' wc would read all of it
    [ "$type" = h ] || size=$((size + ${5:-0}))
  done <"$log/appendonly.aof.manifest"
  echo "$size"
}
