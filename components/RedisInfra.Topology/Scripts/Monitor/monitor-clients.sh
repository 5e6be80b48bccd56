# shellcheck shell=sh
# The part of the monitor loop for a server at maxclients, which only the loop's own connection still reaches.

# on_full_server: asks for the client list once a minute, for log_clients. Also applies a higher planned limit, because a
# full server accepts no connection on which an update could. Updates LIST_DUE.
on_full_server() {
  local planned
  ticks
  if [ "$TICKS" -ge "${LIST_DUE:-0}" ]; then
    LIST_DUE=$((TICKS + 6000))
    tell_server CLIENT LIST
  fi
  planned=$(sed -n 's/^maxclients //p' "${LATEST_CONF:-$CONF_DIR/redis.conf}")
  [ "${planned:-0}" -gt "$INFO_MAXCLIENTS" ] || return 0
  log "raising maxclients from $INFO_MAXCLIENTS to the planned $planned [maxclients-raised]"
  tell_server CONFIG SET maxclients "$planned"
}

# log_clients: reads a client list after its first line, and logs the five largest groups as
# "COUNT addr=HOST name=NAME user=USER;". Names that differ only in a final number form one group.
log_clients() {
  local line
  # The shell would read the list too slowly, and hold up the connection. The first sort takes it at once.
  line=$(sed '/^id=/!q' | sort |
    sed -n 's/^[^ ]*//;s/:[0-9]* laddr=.* name=/ name=/;s/[0-9][0-9]* age=/* age=/;s/ age=.* user=/ user=/;s/ redir=.*/;/p' |
    sort | uniq -c | sort -rn | sed 5q | tr -s ' \n' ' ') || :
  log "clients at maxclients:${line}[client-groups]"
}
