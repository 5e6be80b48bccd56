# shellcheck shell=sh
# Deletes what crashes leave on a volume. Each file can be as large as the data, and the server never removes it.
# These functions run only before the server starts.
#
# A node never deletes quarantined files, except for an AOF that merely ended in the middle of a write while a peer had
# all its writes. Every crash of a busy server can leave such a file, so the node keeps only the latest one.

# drop_temporary_files: deletes unfinished snapshots, syncs and rewrites, and all core dumps but the newest.
drop_temporary_files() (
  local file
  cd "$DATA_DIR" || exit 0
  for file in temp-[0-9]*.rdb temp-rewriteaof-*.aof nodes.conf.tmp-*; do
    drop_leftover_file "$file"
  done
  set -- core.[0-9]*
  [ $# -gt 1 ] || exit 0
  # shellcheck disable=SC2012
  for file in $(ls -dt "$@" 2>/dev/null | sed 1d); do
    drop_leftover_file "$file"
  done
)

# drop_replaced_aof_parts: deletes the parts of an intact AOF that its manifest does not list, and that are older than
# its base file.
drop_replaced_aof_parts() (
  local base file
  cd "$DATA_DIR/appendonlydir" 2>/dev/null || exit 0
  base=$(sed -n 's/^file \([^ ]*\) .* type b.*/\1/p' appendonly.aof.manifest 2>/dev/null) || exit 0
  [ -f "$base" ] || exit 0
  for file in appendonly.aof.*.base.rdb appendonly.aof.*.base.aof appendonly.aof.*.incr.aof; do
    [ -f "$file" ] || continue
    # shellcheck disable=SC3013
    [ "$base" -nt "$file" ] || continue
    case $(cat appendonly.aof.manifest) in '' | *"file $file "*) continue ;; esac
    drop_leftover_file "$file"
  done
)

# drop_leftover_file FILE: deletes the file if it exists, and logs that.
drop_leftover_file() {
  [ -f "$1" ] || return 0
  if rm -f "$1"; then log "deleted $1, which an earlier server left behind [leftover-deleted]"; fi
}

# Marks a quarantine whose AOF only ended in the middle of a write, while a peer had all its writes.
REDUNDANT_MARK=redundant

# keep_only_redundant_copy DIRECTORY: marks that quarantine as redundant, and deletes the earlier ones with that mark.
# Any crash of a busy server can add one.
keep_only_redundant_copy() {
  local earlier
  for earlier in "$DATA_DIR"/damaged-*; do
    if [ "$earlier" = "$1" ] || [ ! -e "$earlier/$REDUNDANT_MARK" ]; then continue; fi
    if rm -rf "$earlier"; then log "deleted $earlier, whose writes a peer had too [leftover-deleted]"; fi
  done
  touch "$1/$REDUNDANT_MARK" || :
}
