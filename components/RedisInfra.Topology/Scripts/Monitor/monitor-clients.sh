# shellcheck shell=sh
# The part of the monitor loop for a server at maxclients, which only the loop's own connection still reaches.

# on_full_server: asks for the client list once a minute, for log_client_lists. Updates CLIENTS_DUE.
on_full_server() {
  raise_maxclients
  ticks
  [ "$TICKS" -ge "${CLIENTS_DUE:-0}" ] || return 0
  CLIENTS_DUE=$((TICKS + 6000))
  tell_server CLIENT LIST
}

# raise_maxclients: applies a higher planned limit, because a full server accepts no connection on which an update could.
raise_maxclients() {
  local planned
  planned=$(sed -n 's/^maxclients //p' "${LATEST_CONF:-$CONF_DIR/redis.conf}")
  [ "${planned:-0}" -gt "$INFO_MAXCLIENTS" ] || return 0
  log "the server is full; raising maxclients from $INFO_MAXCLIENTS to the planned $planned [maxclients-raised]"
  tell_server CONFIG SET maxclients "$planned"
}

# log_client_lists: reads the replies on the loop's connection, and logs who has the connections of each client list.
log_client_lists() {
  local reply groups
  while read -r reply; do
    case $reply in id=*) ;; *) continue ;; esac
    # The shell reads too slowly for the rest of the list, and the connection waits until it is read.
    groups=$({ printf '%s\n' "$reply" && sed '/^id=/!q'; } | largest_client_groups) || :
    log "the server is full; its clients are: ${groups}[client-groups]" || :
  done
}

# largest_client_groups: reads a client list, and prints "COUNT addr=HOST name=NAME user=USER; " for the five largest
# groups. Names that differ only in a final number form one group.
largest_client_groups() {
  # The first sort takes the whole list at once, which frees the connection.
  sort | sed -n 's/^id=[0-9]* //; s/:[0-9]* laddr=.* name=/ name=/; s/ age=.* user=/ user=/; s/ redir=.*/;/p' |
    sed 's/[0-9][0-9]* user=/* user=/' | sort | uniq -c | sort -rn | sed -n '1,5s/^ *//p' | tr '\n' ' '
}
