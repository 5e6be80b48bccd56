# shellcheck shell=sh
# Keeps a copy of a former primary's data before a repair replaces it with that of another primary.
#
# With `replication`, a former primary that starts beside another primary keeps a copy unless that one has all its
# writes: in replaced-TIME/ if the other was its replica, and otherwise in damaged-TIME/, of which verification warns.
# With `sentinel`, it keeps its files if the new primary has another replication history.

# keep_copy PREFIX FILE...: copies these data files to the new directory PREFIX-TIME. Hard links take no time, and they
# keep the data, because a full sync replaces a server's files instead of overwriting them.
keep_copy() (
  local directory file
  directory=$1-$(date -u +%Y%m%dT%H%M%SZ)
  shift
  cd "$DATA_DIR" && mkdir "$directory" || exit 1
  for file in "$@"; do
    [ -e "$file" ] || continue
    cp -Rl "$file" "$directory/" 2>/dev/null || cp -R "$file" "$directory/" || { rm -r "$directory"; exit 1; }
  done
  log "kept this node's data in $DATA_DIR/$directory [copy-kept]"
)

# keep_data_files PREFIX [FILE]: runs keep_copy on the files that the server would load, and on that one.
keep_data_files() {
  case $(persistence_on_disk) in
    aof) keep_copy "$@" appendonlydir appendonly.aof ;;
    rdb) keep_copy "$@" dump.rdb ;;
  esac
}

# keep_unreplicated_files: keeps the files of a node that starts as a replica of SUCCESSOR or ROLE, if they may have
# writes that this primary lacks. Fails if it cannot keep them.
keep_unreplicated_files() {
  local primary="${SUCCESSOR:-$ROLE}" end successor since
  if [ "$LAST" = "$primary" ] || [ "$EMPTY" = yes ] || [ "$DATA_END" = nothing ]; then return 0; fi
  successor=$(info "$primary") || successor=''
  if is_primary "$successor" && since=$(outdated_note_of "$primary"); then
    [ "$LAST" = primary ] || [ "$(last_write_time)" -gt "$since" ] || return 0
    keep_lost_writes "$since"
    return
  fi
  [ "$LAST" = primary ] && [ "$FAILOVER" != cluster ] || return 0
  end=$(end_of_files)
  # A copy after each automatic failover would fill the volume.
  [ "$FAILOVER" = manual ] || is_unrelated_primary "$successor" "$end" || return 0
  has_field "$successor" "master_replid2:${end% *}" || { keep_lost_writes 0; return; }
  if [ "${end#* }" != unknown ] && [ "${end#* }" -lt "$(field "$successor" second_repl_offset)" ]; then return 0; fi
  # Any failover can leave a few writes behind, so nothing warns of this copy.
  keep_data_files replaced
}

# is_unrelated_primary INFO END: whether that is a primary whose data is known not to continue this starting node's
# files, which have that end_of_files. A snapshot from before this node's promotion has an earlier primary's history.
is_unrelated_primary() {
  case $2 in *' unknown' | 'nowhere '*) return 1 ;; esac
  [ -n "$AOF_END" ] || has_saved_in_last_role || return 1
  is_primary "$1" && ! has_history "$1" "${2% *}"
}

# end_of_files: prints "REPLICATION_ID OFFSET" of the end of a starting node's files. Either can be "unknown".
end_of_files() {
  if [ "$(persistence_on_disk)" = rdb ]; then end_of_snapshot; else echo "${AOF_END:-${AOF_REPLID:-unknown} unknown}"; fi
}

# request_copy PRIMARY: makes that running node keep a new snapshot, or fails. Its gate must be closed. `form` cannot
# reach a node's volume, so it leaves the snapshot's number in a note for the node's loop.
request_copy() {
  local saves status=0 REQUEST_TIMEOUT="$MAX_REQUEST_TIMEOUT"
  saves=$(field "$(info "$1")" rdb_saves)
  [ -n "$saves" ] || return 1
  replace_note "$1" keep-save "keep-save=$((saves + 1))" || return 1
  save_now "$1" && wait_until "$FORM_SECONDS" : is_copy_settled "$1" || status=1
  replace_note "$1" keep-save || :
  return "$status"
}

# is_copy_settled PRIMARY: whether that node's loop has kept the snapshot, or the sentinels have demoted the node.
is_copy_settled() { [ "$(note_of "$1" keep-save)" = 0 ] || [ "$(role_of "$1")" = slave ]; }

# watch_saves: in the loop, looks for a request after each new snapshot (SAVES_SEEN) of a primary whose gate is in use.
watch_saves() {
  [ "$INFO_SAVING" = 0 ] && [ "$INFO_SAVES" != "${SAVES_SEEN:-0}" ] || return 0
  SAVES_SEEN=$INFO_SAVES
  [ "$INFO_ROLE/$INFO_ASKS/$INFO_SAVE_FAILED" = master/yes/no ] || return 0
  # The fence must not wait for this.
  keep_requested_snapshot </dev/null &
}

# keep_requested_snapshot: keeps dump.rdb if request_copy has asked for it, and then removes the request.
keep_requested_snapshot() {
  local wanted REQUEST_TIMEOUT="$MAX_REQUEST_TIMEOUT"
  wanted=$(note_of "$LOOPBACK:$PORT" keep-save) || return 0
  [ "$wanted" != 0 ] && [ "$INFO_SAVES" -ge "$wanted" ] && [ -e "$DATA_DIR/dump.rdb" ] || return 0
  keep_copy damaged dump.rdb || return 0
  replace_note "$LOOPBACK:$PORT" keep-save 'beside damaged files'
}
