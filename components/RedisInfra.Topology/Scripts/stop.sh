# shellcheck shell=sh
# Leaving service without losing what was acknowledged.

# The files may be newer than the server, who then wants to be asked as it was started. Fails where it doesn't serve.
as_it_started() {
  as_it_is_known
  before=$(had tls-port)
  TLS=${before:-${TLS:-no}}
  for file in "$DATA_DIR/operator" "$SECRETS_DIR/operator"; do
    if serves; then return; fi
    [ ! -f "$file" ] || { AUTH=yes && OPERATOR=$(cat "$file"); }
  done
  serves
}

# The others know it by the address that it started with, and it knows them so: of those the planned ones may take over.
as_it_is_known() {
  { read -r former && read -r sentinels; } 2>/dev/null <"$DATA_DIR/address" || former=$(address_in_force) sentinels=$SENTINELS
  [ "$former" != "$ME" ] || return 0
  read -r known 2>/dev/null <"$DATA_DIR/peers" || known=$former
  HEIRS=''
  for peer in $(without "$former" "$known"); do [ -z "$(renamed "$peer")" ] || HEIRS="$HEIRS $peer"; done
  STAYING="$HEIRS $PEERS" # some may have moved already
  ME=$former HOST=${former%:*} PORT=${former##*:} ORDER=$known PEERS=$(without "$former" "$known") SENTINELS=$sentinels
}

# Of a server that an earlier version of this script started.
address_in_force() {
  port=$(sed -n 's/^\(tls-\)\{0,1\}port \([1-9][0-9]*\)$/\2/p' "$DATA_DIR/redis.conf" 2>/dev/null | head -n 1)
  echo "$HOST:${port:-$PORT}"
}

# savable: fails with 4 where the node has what no replica of it has, and can't save it. A primary has to, though replicas would take over: they are
# stopped first where their network goes, and share its disk.
savable() {
  [ "$NODE_KIND" = data ] || return 0
  as_it_started || :
  BEGAN=$(now)
  until heard || absent; do
    waited 10 || { sleep 0.2 && continue; }
    [ "$(held)" != aof ] || return 0
    say "the server does not answer and may hold the only copy of its data. If it does not recover, kill it manually [no-answer]"
    return 4
  done
  alone_has_data || return 0
  case $reply in
    *loading:1*) return 0 ;; # its files have all
    *aof_enabled:1*aof_rewrite_scheduled:0*aof_last_write_status:ok*) unlogged || return 0 ;;
  esac
  save_now "$ME" || return 4
  [ "$KEEPS" != none ] || rm -f "$DATA_DIR/dump.rdb"
}

stop() {
  # Where somebody tends it: who takes the lead back now would stop with it.
  [ -z "${TEND-}" ] || : >"$NODE_HOME/stopping"
  # One that is busy answers in a while. A signal would end it, and have it save nothing where it has no save points.
  BEGAN=$(now)
  until as_it_started; do
    if absent || { runs && grep -qsF node.sh "/proc/$pid/cmdline"; } || loads || waited 10; then
      ! runs || kill "$pid" # it waits for its role, or hangs; to Redis this is a request to shut down
      shut_down
      return
    fi
    sleep 0.2
  done
  if [ "$NODE_KIND" = data ]; then
    # In time matters more than graceful.
    { relieve_dropped_leaders && hand_over; } || say "the switchover failed, stopping anyway [switchover-failed]"
    [ -z "${STAYING-}" ] || [ "$FAILOVER" != sentinel ] || have_sentinels_wait
    note_place_now
  fi
  shut_down
}

# A primary that has just taken writes and that nobody follows yet is back in a moment: who took over meanwhile would lack them. Forming gives the
# sentinels their own patience back.
have_sentinels_wait() {
  [ "$(role_of "$ME")" = master ] || return 0
  for sentinel in $SENTINELS; do call "$sentinel" SENTINEL SET "$MASTER_NAME" down-after-milliseconds 60000 >/dev/null || :; done
}

# Asks until the server is gone: it answers no more and, where the platform keeps its process id, has
# ended. A server that still writes the first AOF after a resynchronization refuses for that long.
shut_down() {
  WITH=$(how_to_shut_down)
  BEGAN=$(now) answered=no requested=no refusal=''
  while { answers && answered=yes; } || ! absent; do
    if [ "$requested" = yes ] && waited "${STOP_SECONDS:-30}"; then
      ! saves || { say "the server is still saving its data and will exit when the save completes [still-saving]" && return 4; }
      case $refusal in *'trying to SHUTDOWN'*) safe_elsewhere || { say "the server cannot save its data, so it keeps running; see the server log [save-failed]" && return 4; } ;; esac
      say "the server is still running after ${STOP_SECONDS:-30} s"
      return 1
    fi
    # shellcheck disable=SC2086
    refusal=$(client "timeout ${STOP_SECONDS:-30}" -h "$HOST" -p "$PORT" SHUTDOWN $WITH 2>&1) || :
    requested=yes
    case $WITH/$refusal in SAVE/*'trying to SHUTDOWN'*) ! safe_elsewhere || WITH=NOSAVE ;; esac
    sleep 0.05
  done
  rm -f "$UNSERVED"
  [ "$NODE_KIND/$answered" != data/yes ] || [ "$WITH" = NOSAVE ] || remember_files
}

# absent: it has ended. One that is busy doesn't answer either, but takes connections. By the loopback device: a published port is taken by a proxy, too, and a
# network may be cut.
absent() { ! runs && case $(plainly "$OWN:$PORT") in *'not connect'*) ;; *) return 1 ;; esac }

# saves: whether a snapshot grows on the disk.
saves() { [ -n "$(find "$DATA_DIR" -name 'temp-*.rdb' -mmin -1 2>/dev/null)" ]; }

loads() { case $(info "$ME" || :) in *loading:1*) ;; *) return 1 ;; esac }

# A replica's primary has its data. Who leads would come back with an old snapshot, or none, and lead on.
alone_has_data() { heard && ! linked "$reply" && holds_data "$reply"; }

# safe_elsewhere: by its own word. One that doesn't answer may have anything.
safe_elsewhere() { heard && { linked "$reply" || ! holds_data "$reply"; }; }

# heard: its REPLY. A server that forks, or runs a long script, takes more than one question.
heard() {
  for _ in 1 2 3; do ! reply=$(info "$ME") || return 0; done
  return 1
}

# A node that doesn't keep its data yet, or that will be started again with them, saves them, whatever its save points.
how_to_shut_down() {
  [ "$NODE_KIND" = data ] && [ "${KEEPS_DATA:-$KEEPS}" != none ] || return 0
  case $(info "$ME" || :) in
    '' | *aof_enabled:0* | *aof_last_write_status:err*) echo SAVE ;;
    *aof_rewrite_scheduled:1*)
      # Its log may never have been complete: then it is the snapshot that counts.
      ! save_now "$ME" || stop_appending "$ME" || :
      echo SAVE
      ;;
    *) ! unlogged || echo SAVE ;;
  esac
}

runs() {
  [ -s "$NODE_HOME/run/pid" ] || return 1
  pid=$(cat "$NODE_HOME/run/pid")
  kill -0 "$pid" 2>/dev/null || return 1
  # A zombie has ended (its command line is empty), and a process id may have been given to another program.
  [ ! -d /proc/self ] || grep -qF -e ":$PORT" -e "$DATA_DIR" -e node.sh "/proc/$pid/cmdline" 2>/dev/null
}
