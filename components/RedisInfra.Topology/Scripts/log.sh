# shellcheck shell=sh
# An append-only file without its server: whether it is whole, and what can be read of one that isn't.

damaged_log() {
  log=$DATA_DIR/appendonlydir/appendonly.aof.manifest
  [ -e "$log" ] || log=$DATA_DIR/appendonly.aof
  [ -s "$log" ] || { echo "$(basename "$log") is empty" && return; }
  case $log in
    *.manifest)
      names_all "$DATA_DIR/appendonlydir" || { echo "the manifest of the append-only file is damaged" && return; }
      [ -z "$(emptied "$DATA_DIR/appendonlydir")" ] || { echo "an incremental append-only file has lost its contents" && return; }
      ;;
  esac
  [ -n "$(installed check-aof)" ] || return 0
  report=$(check_log "$log" </dev/null 2>&1) && return 0
  if unfinished "$report"; then
    echo "the append-only file ends in the middle of a write [aof-truncated]"
  else
    echo "the append-only file is damaged [aof-damaged]"
  fi
}

# check_log MANIFEST [--fix]: what the server's checker says of it; it may cut the last file short. Valkey 9's takes a base in its own form for
# damaged (valkey-io/valkey#4739), so there each file is checked by itself.
check_log() (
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

# names_all DIRECTORY: whether its manifest has lines, and no increment with content comes after those that it names: to the server one that is
# cut after a line is whole. Earlier ones it leaves behind itself.
names_all() {
  grep -qs '^file ' "$1/appendonly.aof.manifest" || return 1
  last=$(sed -n 's/^file .* seq \([0-9]*\) type i.*/\1/p' "$1/appendonly.aof.manifest" | sort -n | tail -n 1)
  for file in "$1"/appendonly.aof.*.incr.aof; do
    number=${file%.incr.aof}
    [ ! -s "$file" ] || [ "${number##*.}" -le "${last:-0}" ] || return 1
  done
}

# unfinished REPORT: whether the last file merely ends too early: the checker stopped where the file does.
unfinished() {
  last=$(sed -n 's/^file \([^ ]*\) .*/\1/p' "$log" | tail -n 1)
  case $1 in *"AOF ${last:-$(basename "$log")} is not valid"*) ;; *) return 1 ;; esac
  case $1 in *'Expected to read '*' bytes, got '*' bytes'*) return 0 ;; esac
  size=$(printf '%s\n' "$1" | sed -n 's/.* size=\([0-9]*\), .*/\1/p' | tail -n 1)
  reached=$(printf '%s\n' "$1" | sed -n 's/.* ok_up_to=\([0-9]*\), .*/\1/p' | tail -n 1)
  stopped=$(printf '%s\n' "$1" | sed -n 's/^0x *\([0-9a-f]*\): .*/\1/p' | tail -n 1)
  [ -z "$stopped" ] || reached=$((0x$stopped))
  [ $((size - reached)) -lt 32 ]
}

read_to_the_damage() {
  rm -rf "$READABLE"
  cp -R "$DATA_DIR/appendonlydir" "$READABLE"
  { names_all "$READABLE" && has_all_named "$READABLE"; } || write_manifest "$READABLE"
  yes 2>/dev/null | check_log "$READABLE/appendonly.aof.manifest" --fix >/dev/null 2>&1 || :
  check_log "$READABLE/appendonly.aof.manifest" </dev/null >/dev/null 2>&1 || rm -rf "$READABLE"
  # A snapshot from after its beginning has no less than what it began with.
  if snapshot_is_later && [ -z "$(find "$READABLE" -name '*.incr.aof' ! -size 0 2>/dev/null)" ]; then rm -rf "$READABLE"; fi
  [ ! -d "$READABLE" ] || touch "$READABLE/appendonly.aof.manifest" # what is empty in it is no new damage
}

# write_manifest DIRECTORY: as the names of its files have it. Of two bases the earlier goes with all increments that are there.
write_manifest() {
  files=$(cd "$1" && ls)
  {
    printf '%s\n' "$files" | sed -n 's/^appendonly\.aof\.\([0-9]*\)\.base\.[a-z]*$/\1 file & seq \1 type b/p' | sort -n | head -n 1
    printf '%s\n' "$files" | sed -n 's/^appendonly\.aof\.\([0-9]*\)\.incr\.aof$/\1 file & seq \1 type i/p' | sort -n
  } | sed 's/^[0-9]* //' >"$1/appendonly.aof.manifest"
}
