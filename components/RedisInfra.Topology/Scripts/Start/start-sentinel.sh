# shellcheck shell=sh
# Starts a sentinel.
#
# A sentinel that lost its state asks the other sentinels for the primary, and then asks the data nodes. If two nodes
# claim to be the primary, and one of them used to be the other's replica, the sentinel picks the former replica. That
# node has the writes since the failover.

# start_sentinel: finds the primary, writes the configuration, starts the background loops, and replaces this shell with the sentinel. Sets STATE to the
# configuration's path, and PRIMARY.
start_sentinel() {
  STATE=$DATA_DIR/sentinel.conf
  PRIMARY=$(state "s/^sentinel monitor $MASTER_NAME \([^ ]*\) \([0-9]*\) .*/\1:\2/p")
  [ -z "$PRIMARY" ] || update_primary_address
  [ -n "$PRIMARY" ] || find_primary
  log "monitoring the primary $PRIMARY [monitoring]"
  write_sentinel_conf
  start_supervisor $$
  exec "$SERVER" "$STATE" --sentinel
}

# update_primary_address: if the primary's planned address has changed, updates PRIMARY. Also removes the known replicas from STATE, because their addresses
# changed too.
update_primary_address() {
  local moved
  PRIMARY=$(on_used_ports "$PRIMARY")
  moved=$(current_address "$PRIMARY")
  [ -n "$moved" ] && [ "$moved" != "$PRIMARY" ] || return 0
  PRIMARY=$moved
  sed '/^sentinel known-replica /d' "$STATE" >"$STATE.new" && mv "$STATE.new" "$STATE"
}

# state SED_SCRIPT: prints what the script selects from STATE, the configuration that the sentinel last wrote.
state() {
  [ ! -f "$STATE" ] || sed -n "$1" "$STATE"
}

# find_primary: for a sentinel without state, sets PRIMARY to the primary that other nodes know, or else to the planned one. Sets WAIT_START.
# It waits briefly for the primary and its replicas. Sentinel would mark a starting primary as down at once, and notice a late replica only 10 s later. It
# waits longer while no node has data, because there is nothing to fail over.
find_primary() {
  local logged reply
  WAIT_START=$(now) logged=
  while :; do
    PRIMARY=$(known_primary)
    if [ -n "$PRIMARY" ]; then
      reply=$(info "$PRIMARY") || reply=
      # shellcheck disable=SC2046
      [ -n "$reply" ] && [ "$(count_replicas "$reply")" -lt $(($(count $(data_nodes)) - 1)) ] || return 0
    fi
    if waited $((5 * REQUEST_TIMEOUT)); then # the primary's host may be as slow
      if waited "$FIRST_START_SECONDS" || ! all_empty "$(data_nodes)"; then break; fi
      [ -n "$logged" ] || log "waiting for the primary and its replicas to start [awaiting-primary]"
      logged=yes
    fi
    # Each round sends about five queries, which compete with the starting servers.
    sleep 0.3
  done
  PRIMARY=${PRIMARY:-$FIRST}
}

FIRST_START_SECONDS=45

# known_primary: prints the primary that another sentinel names, or else the best data node that is a primary. Prints nothing if there is none.
known_primary() {
  local reply best best_reply node
  observe_sentinels
  [ -z "$NAMED" ] || { echo "$NAMED" && return; }
  best='' best_reply=''
  for node in $(data_nodes); do
    reply=$(info "$node") || continue
    is_primary "$reply" || continue
    if [ -z "$best" ] || is_better_primary "$reply" "$best_reply"; then best=$node best_reply=$reply; fi
  done
  echo "$best"
}

# is_better_primary INFO OTHER_INFO: whether the first of two primaries is the better one. A node that was promoted from the other's replica wins, because it
# has the writes since that failover. Otherwise the node with more replicas wins.
is_better_primary() {
  ! was_promoted_from "$2" "$1" || return 1
  was_promoted_from "$1" "$2" || [ "$(count_replicas "$1")" -gt "$(count_replicas "$2")" ]
}

# data_nodes: prints all data nodes, starting with the planned primary.
data_nodes() { echo "$FIRST $(without "$FIRST" "$PEERS")"; }

# known_instances: prints the lines of STATE for the replicas and the other sentinels. A sentinel that saw the switch to
# TLS knows a replica by both its ports, and would not start with the same address twice.
known_instances() {
  local kind name host port id USED_PORT
  state '/^sentinel known-\(replica\|sentinel\) /p' | while read -r _ kind name host port id; do
    find_used_port "$port"
    echo "sentinel $kind $name $host $USED_PORT${id:+ $id}"
  done | sort -u
}

# write_sentinel_conf: writes the sentinel's own copy of the configuration: the plan, and the state from its previous copy.
write_sentinel_conf() {
  local password
  check_configuration # again, because the files may have been replaced while the sentinel waited for a primary
  {
    printf %s "$PLANNED_CONF" | grep -v -e '^sentinel ' -e "^$END_LINE\$"
    path_directive dir "$DATA_DIR"
    [ "$AUTH" != yes ] || acl_directive
    tls_directives
    state '/^sentinel myid /p'
    echo "sentinel monitor $MASTER_NAME ${PRIMARY%:*} ${PRIMARY##*:} $QUORUM"
    if [ "$AUTH" = yes ]; then
      password=$(cat "$SECRETS_DIR/replication")
      echo "sentinel auth-user $MASTER_NAME replication"
      echo "sentinel auth-pass $MASTER_NAME $password"
      echo "sentinel sentinel-user replication"
      echo "sentinel sentinel-pass $password"
    fi
    printf %s "$PLANNED_CONF" | grep '^sentinel ' || :
    [ -z "${BOTH_PORTS-}" ] || echo "sentinel announce-port $PORT"
    state '/^sentinel \(config-epoch\|leader-epoch\|current-epoch\) /p'
    known_instances
    echo "$END_LINE"
  } >"$STATE.new"
  mv "$STATE.new" "$STATE"
  remember_secrets
  remember_peers
}
