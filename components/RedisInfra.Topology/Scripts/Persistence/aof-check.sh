# shellcheck shell=sh
# Checks an AOF while no server is using it, and recovers the readable part of a damaged one.
#
# Valkey 9's checker cannot read its own multi-part AOF, so there each part is checked separately. An AOF that only ends
# in the middle of a write causes no wait, because Redis drops that write by itself.

# aof_damage: prints what is wrong with the AOF, if anything.
aof_damage() {
  local aof report
  aof=$DATA_DIR/appendonlydir/appendonly.aof.manifest
  [ -e "$aof" ] || aof=$DATA_DIR/appendonly.aof
  [ -s "$aof" ] || { echo "$(basename "$aof") is empty" && return; }
  case $aof in
    *.manifest)
      manifest_is_complete "$DATA_DIR/appendonlydir" || { echo "the manifest of the append-only file is damaged" && return; }
      [ -z "$(emptied_increments "$DATA_DIR/appendonlydir")" ] || { echo "an incremental append-only file has lost its contents" && return; }
      ;;
  esac
  [ -z "${LOADS_STRICTLY-}" ] || return 0
  [ -n "$(installed check-aof)" ] || return 0
  report=$(check_aof "$aof" </dev/null 2>&1) && return 0
  if aof_ends_mid_write "$aof" "$report"; then
    echo "the append-only file ends in the middle of a write [aof-truncated]"
  else
    echo "the append-only file is damaged [aof-damaged]"
  fi
}

# check_aof MANIFEST [--fix]: runs the server's AOF checker, and passes on its output and status. --fix may truncate the last file. Valkey 9's checker rejects
# a base file in Valkey's own format (valkey-io/valkey#4739), so there each file is checked separately.
check_aof() (
  local check base increments file
  check=$(installed check-aof) && cd "${1%/*}" || exit 1
  read -r _ base _ <"${1##*/}" || :
  [ "$(head -c 6 "$base" 2>/dev/null)" = VALKEY ] || exec "$check" ${2+"$2"} "${1##*/}"
  "$(installed check-rdb || echo :)" "$base" || exit 1
  increments=$(sed -n 's/^file \([^ ]*\) .* type i.*/\1/p' "${1##*/}")
  for file in $increments; do
    [ "$file" != "${increments##*"$NL"}" ] || exec "$check" ${2+"$2"} "$file"
    "$check" "$file" || exit 1
  done
)

# manifest_is_complete DIRECTORY: whether the manifest has entries, and no later increment with content is missing from it. The server would accept a manifest
# that was cut after a line. Earlier increments do not count, because the server itself leaves those behind.
manifest_is_complete() {
  local last='' keyword file number type
  [ -r "$1/appendonly.aof.manifest" ] || return 1
  while read -r keyword _ _ number _ type _; do
    [ "$keyword" = file ] || continue
    last=${last:-0}
    if [ "$type" = i ] && [ "$number" -gt "$last" ] 2>/dev/null; then last=$number; fi
  done <"$1/appendonly.aof.manifest"
  [ -n "$last" ] || return 1
  for file in "$1"/appendonly.aof.*.incr.aof; do
    number=${file%.incr.aof}
    [ ! -s "$file" ] || [ "${number##*.}" -le "$last" ] || return 1
  done
}

# aof_ends_mid_write FILE REPORT: takes the manifest or a single AOF. Whether the checker's report shows only an incomplete write at the end of the last file.
aof_ends_mid_write() {
  local aof last size reached stopped
  aof=$1
  shift
  last=$(last_manifest_file "$aof")
  case $1 in *"AOF ${last:-$(basename "$aof")} is not valid"*) ;; *) return 1 ;; esac
  # The server refuses to start if bytes cannot be part of a command, however few they are.
  case $1 in *' format error'* | *'Expected prefix '*) return 1 ;; esac
  case $1 in *'Expected to read '*' bytes, got '*' bytes'*) return 0 ;; esac
  size=$(printf '%s\n' "$1" | sed -n 's/.* size=\([0-9]*\), .*/\1/p' | tail -n 1)
  reached=$(printf '%s\n' "$1" | sed -n 's/.* ok_up_to=\([0-9]*\), .*/\1/p' | tail -n 1)
  stopped=$(printf '%s\n' "$1" | sed -n 's/^0x *\([0-9a-f]*\): .*/\1/p' | tail -n 1)
  [ -z "$stopped" ] || reached=$((0x$stopped))
  [ $((size - reached)) -lt 32 ]
}

# recover_readable_aof: copies the AOF to RECOVERED_AOF and truncates it at the damage. Removes the copy if it is still unreadable, or has no more than
# dump.rdb.
recover_readable_aof() {
  rm -rf "$RECOVERED_AOF"
  cp -R "$DATA_DIR/appendonlydir" "$RECOVERED_AOF"
  { manifest_is_complete "$RECOVERED_AOF" && has_manifest_files "$RECOVERED_AOF"; } || write_manifest "$RECOVERED_AOF"
  yes 2>/dev/null | check_aof "$RECOVERED_AOF/appendonly.aof.manifest" --fix >/dev/null 2>&1 || :
  check_aof "$RECOVERED_AOF/appendonly.aof.manifest" </dev/null >/dev/null 2>&1 || rm -rf "$RECOVERED_AOF"
  # A newer snapshot has at least the data of the AOF's base file.
  if snapshot_is_later && [ -z "$(find "$RECOVERED_AOF" -name '*.incr.aof' ! -size 0 2>/dev/null)" ]; then rm -rf "$RECOVERED_AOF"; fi
  # Touch the manifest, so that an increment that is now empty does not count as new damage.
  [ ! -d "$RECOVERED_AOF" ] || touch "$RECOVERED_AOF/appendonly.aof.manifest"
}

# write_manifest DIRECTORY: rebuilds the manifest from the file names. If there are two base files, it uses the earlier one with all increments.
write_manifest() {
  local files
  files=$(cd "$1" && ls)
  {
    printf '%s\n' "$files" | sed -n 's/^appendonly\.aof\.\([0-9]*\)\.base\.[a-z]*$/\1 file & seq \1 type b/p' | sort -n | head -n 1
    printf '%s\n' "$files" | sed -n 's/^appendonly\.aof\.\([0-9]*\)\.incr\.aof$/\1 file & seq \1 type i/p' | sort -n
  } | sed 's/^[0-9]* //' >"$1/appendonly.aof.manifest"
}

# last_manifest_file MANIFEST: prints the name of the last file that the manifest lists.
last_manifest_file() { sed -n 's/^file \([^ ]*\) .*/\1/p' "$1" | tail -n 1; }
