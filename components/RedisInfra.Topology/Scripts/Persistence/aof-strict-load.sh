# shellcheck shell=sh
# Lets the server itself check a crashed primary's large AOF or snapshot. The checker would read the data a second time
# while clients wait, and the voters would elect a replica that lacks writes. A loading server answers them. With
# `aof-load-truncated no`, it exits on damage without changing a file, and the next start runs the checker.
#
# This applies from 16 MiB on, unless the AOF visibly ends in the middle of a line.

LARGE_DATA_BYTES=16777216

# should_load_strictly: whether this start leaves the check of the files' contents to the server.
should_load_strictly() {
  case $(persistence_on_disk) in
    aof) is_large_whole_aof ;;
    *) [ -n "$(find "$DATA_DIR/dump.rdb" -size +$((LARGE_DATA_BYTES - 1))c 2>/dev/null)" ] ;;
  esac || return 1
  ! has_unfinished_strict_load && ! was_replica "$DATA_DIR"
}

# is_large_whole_aof: whether the AOF is large, and shows no damage at a glance.
is_large_whole_aof() {
  manifest_is_complete "$DATA_DIR/appendonlydir" || return 1
  [ "$(aof_size)" -ge "$LARGE_DATA_BYTES" ] && ! aof_ends_mid_line
}

# has_unfinished_strict_load: whether the last server began a strict load, and end_strict_load has not run since.
has_unfinished_strict_load() { grep -qsx 'aof-load-truncated no' "$DATA_DIR/redis.conf"; }

# aof_ends_mid_line: whether the last write is plainly incomplete, so that a strict load would fail.
aof_ends_mid_line() {
  local directory="$DATA_DIR/appendonlydir" last
  last=$(last_manifest_file "$directory/appendonly.aof.manifest")
  [ -s "$directory/$last" ] && [ "$(tail -c 2 "$directory/$last")" != "$CR" ]
}

# end_strict_load: gives the loaded server the planned value of aof-load-truncated.
end_strict_load() {
  has_unfinished_strict_load || return 0
  ! grep -qi '^aof-load-truncated .*no' "$CONF_DIR/redis.conf" || return 0
  printf '%s\n' 'CONFIG SET aof-load-truncated yes' 'CONFIG REWRITE' | call_within 3 "$LOOPBACK:$PORT" >/dev/null || :
}
