# shellcheck shell=sh
# How data is kept. What the data directory holds decides how a server starts; the plan, what a running one is led to: the new
# form is complete before the old one is given up, and a kill in between leaves one of the two whole.

# A node without a dataset file is empty, whatever its configuration says.
empty() {
  [ ! -e "$DATA_DIR/dump.rdb" ] && [ ! -e "$DATA_DIR/appendonlydir" ] && [ ! -e "$DATA_DIR/appendonly.aof" ]
}

# What Redis appends to until the first rewrite is complete after it took all from its primary.
UNLOGGED=appendonlydir/temp-appendonly.aof.incr

# unlogged: whether a node died meanwhile, and has an older log.
unlogged() { [ -e "$DATA_DIR/$UNLOGGED" ] && [ -z "$(find "$DATA_DIR/appendonlydir" -name 'appendonly.aof.*.incr.aof' -newer "$DATA_DIR/$UNLOGGED")" ]; }

# hollow: whether the append-only file is the one that a server begins with.
hollow() {
  log=$DATA_DIR/appendonlydir
  [ -e "$log/appendonly.aof.manifest" ] && [ -z "$(emptied "$log")" ] && has_all_named "$log" && keyless "$log"
}

# has_all_named DIRECTORY: the files that its manifest names, a line each: "file NAME seq NUMBER type LETTER".
has_all_named() { while read -r _ file _; do [ -e "$1/$file" ] || return 1; done <"$1/appendonly.aof.manifest"; }

# emptied DIRECTORY: increments that lost what was appended to them: to the server they are whole. The manifest is written once they are there, so later
# ones were written to.
emptied() {
  # shellcheck disable=SC2094,SC3013
  while read -r _ file _; do
    case $file in *.incr.aof) [ -s "$1/$file" ] || ! [ "$1/$file" -nt "$1/appendonly.aof.manifest" ] || echo "$file" ;; esac
  done <"$1/appendonly.aof.manifest"
}

# keyless DIRECTORY: whether an append-only file has no key at all.
keyless() {
  check=$(installed check-rdb) || return 1
  [ -z "$(find "$1" -name 'appendonly.aof.*.incr.aof' ! -size 0 -o -name 'appendonly.aof.*.base.*' -size +1)" ] || return 1
  for base in "$1"/appendonly.aof.*.base.rdb; do
    "$check" "$base" 2>/dev/null | grep -q ' 0 keys read' || return 1
  done
}

# held: the form of the data, aof or rdb. Where both lie there, the append-only file is the older one only when the snapshot is later, and the file has
# nothing, was about to be replaced, or is off by Redis' own configuration.
held() {
  aof=$DATA_DIR/appendonlydir/appendonly.aof.manifest
  [ -e "$aof" ] || aof=$DATA_DIR/appendonly.aof # as Redis 6 wrote it
  if [ ! -e "$aof" ]; then
    [ ! -e "$DATA_DIR/dump.rdb" ] || echo rdb
  elif snapshot_is_later && { grep -qs '^appendonly no' "$DATA_DIR/redis.conf" || unlogged || hollow; }; then
    echo rdb
  else
    echo aof
  fi
}

# snapshot_is_later: than the beginning of the append-only file, or than its end where a node died that was about to replace it: to stop appending Redis 8
# writes the manifest anew.
snapshot_is_later() {
  since=appendonly.aof.manifest
  ! unlogged || since='appendonly.aof.*.incr.aof'
  [ -e "$DATA_DIR/dump.rdb" ] && [ -z "$(find "$DATA_DIR/appendonlydir" "$DATA_DIR/appendonly.aof" \( -name "$since" -o -name appendonly.aof \) -newer "$DATA_DIR/dump.rdb" 2>/dev/null)" ]
}

# end_of_snapshot: the replication stream's id, where it was replicated, and the place in it; they stand at the beginning.
end_of_snapshot() {
  check=$(installed check-rdb) || check=false
  # shellcheck disable=SC2046
  set -- $(head -c 1000 "$DATA_DIR/dump.rdb" | "$check" /dev/stdin 2>/dev/null | sed -n "s/.* AUX FIELD repl-\(id\|offset\) = '\(.*\)'/\2/p")
  if [ $# -eq 2 ]; then echo "$1 $2"; else echo "nowhere 0"; fi
}

# followed_to_the_end INFO: whether a peer has all that the files here have: it leads or streams from who does, or lost its link to this node after the
# last write to them.
followed_to_the_end() {
  down=$(field "$1" master_link_down_since_seconds)
  [ -n "$down" ] || return 0
  # shellcheck disable=SC2012
  latest=$(cd "$DATA_DIR" && ls -t dump.rdb appendonly.aof appendonlydir/*.incr.aof 2>/dev/null | head -n 1)
  [ "$down" -ge 0 ] && [ "$down" -le $(($(date +%s) - $(date -r "$DATA_DIR/$latest" +%s) + 2)) ]
}

# keep PID: beside a server that starts: once it has its data, it is led to the planned form.
keep() {
  until case $(info "$ME") in *"${NL}loading:0"*) ;; *) false ;; esac; do
    kill -0 "$1" 2>/dev/null || return 0
    sleep 0.2
  done
  rm -f "$UNSERVED"
  remember_format
  as_loaded
  ! drops_databases || call "$ME" BGREWRITEAOF >/dev/null || : # for the next start: see write_conf
  if ! keep_as_planned; then keep_trying "$1" & fi
}

# as_loaded: an unfinished write that the server cut off may have been all that its last increment had: that is no damage to the next start.
as_loaded() {
  log=$DATA_DIR/appendonlydir
  if [ -e "$log/appendonly.aof.manifest" ] && [ -n "$(emptied "$log")" ]; then
    case $(info "$ME") in *aof_enabled:1*) touch "$log/appendonly.aof.manifest" ;; esac
  fi
}

# keep_trying PID: a disk that is full may have room later, and what else a server needs doesn't wait for that.
keep_trying() {
  until sleep 5 && read_operator && keep_as_planned; do kill -0 "$1" 2>/dev/null || return 0; done
}

# keep_as_planned: the server here.
keep_as_planned() {
  reply=$(info "$ME") || return 1
  turn_to_planned_form "$ME" "$(field "$reply" aof_enabled)" || return 1
  [ "$PLANNED_FORM" != aof ] || log_appends || return 1
  drop_leftovers
}

# turn_to_planned_form HOST:PORT ENABLED: begins with the append-only file, or ends with it.
turn_to_planned_form() {
  case $PLANNED_FORM/$2 in
    aof/0) call "$1" CONFIG SET appendonly yes >/dev/null ;;
    rdb/1) save_now "$1" && stop_appending "$1" ;;
    /1) stop_appending "$1" ;;
  esac
}

# Redis logs to disk what it holds, and only when that is complete the file counts: until then the other form does. One that began so needs no
# further word.
log_appends() {
  # The manifest comes last; what the server says of a rewrite may be of one from before it last stopped appending.
  until logged "$reply" && [ -e "$DATA_DIR/appendonlydir/appendonly.aof.manifest" ]; do
    sleep 0.1
    reply=$(info "$ME") && [ "$(field "$reply" aof_enabled)" = 1 ] || return 1
    case $reply in *aof_rewrite_in_progress:0*aof_last_bgrewrite_status:err*) say "cannot write the append-only file; see the server log for the cause" && return 1 ;; esac
  done
  ! grep -q '^appendonly no' "$DATA_DIR/redis.conf" || call "$ME" CONFIG REWRITE >/dev/null
}

# logged INFO: whether the first rewrite since the server started has ended, if there was one to do.
logged() {
  case $1 in *aof_enabled:1*) ;; *) return 1 ;; esac
  case $1 in *aof_last_bgrewrite_status:ok*) ;; *) return 1 ;; esac
  case $1 in
    *aof_last_rewrite_time_sec:[0-9]*) ;;
    *aof_rewrite_in_progress:1* | *aof_rewrite_scheduled:1*) return 1 ;;
  esac
}

# stop_appending HOST:PORT: turns the AOF off and records that in one transaction, so that a crash keeps both or neither.
stop_appending() {
  case $(printf '%s\n' MULTI 'CONFIG SET appendonly no' 'CONFIG REWRITE' EXEC | call "$1") in *QUEUED*QUEUED*) return 0 ;; esac
  # A server that is out of memory rejects transactions.
  call "$1" CONFIG SET appendonly no >/dev/null || return 1
  call "$1" CONFIG REWRITE >/dev/null || :
}

# save_now HOST:PORT: a snapshot that began after this was called, and succeeded. Redis counts one as soon as it begins.
save_now() {
  while reply=$(info "$1") || return 1; do
    saves=$(field "$reply" rdb_saves)
    ! call "$1" BGSAVE SCHEDULE >/dev/null || break
    [ "$(field "$reply" rdb_bgsave_in_progress)" = 1 ] || { say "cannot save a snapshot; see the server log for the cause [save-failed]" && return 1; }
    sleep 0.1
  done
  until [ "$(field "$reply" rdb_saves)" -gt "$saves" ] && [ "$(field "$reply" rdb_bgsave_in_progress)" = 0 ]; do
    sleep 0.1
    reply=$(info "$1") || return 1
  done
  [ "$(field "$reply" rdb_last_bgsave_status)" = ok ] || { say "cannot save a snapshot; see the server log for the cause [save-failed]" && return 1; }
}

# What an earlier form left behind would pass for the data one day.
drop_leftovers() {
  [ "$KEEPS" != none ] || rm -f "$DATA_DIR/dump.rdb"
  [ "$PLANNED_FORM" = aof ] || rm -rf "$DATA_DIR/appendonlydir" "$DATA_DIR/appendonly.aof"
  # Who leads with an older log, since nobody had more, begins anew from there.
  [ ! -e "$DATA_DIR/$UNLOGGED" ] || [ "$(role_of "$ME")" != master ] || rm -f "$DATA_DIR/$UNLOGGED"
}
