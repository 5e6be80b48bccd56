# shellcheck shell=sh disable=SC2086
# Moves the connections between the nodes to their TLS ports, or back, while both ports are open. Data nodes switch while
# they run. Sentinels cannot, so they restart one at a time.
#
# Before the switch, `form` reconciles the deployment with the transport that it has. It skips that if a sentinel
# already announces the planned port, because the update then reverts a switch that did not finish.

# prepare_transport_switch: if no data node has switched yet, reconciles the deployment with the transport that it has.
# Fails unless every node then answers on its planned port, because the switch would cut that node off.
prepare_transport_switch() {
  local node current=''
  for node in $NODES; do
    current=$current$(replicates_with_tls "$node")
  done
  case $current in '' | *"${TLS:-no}"*) return 0 ;; esac
  has_switched_sentinel || (adopt_transport "$NODES" && reconcile) || return 1
  for node in $NODES $SENTINELS; do
    [ "$(call_within 5 "$node" PING)" != PONG ] || continue
    log "$node does not answer, so the nodes keep their transport. Restart that node if it still has earlier" \
      "settings, and run the update again [port-not-open]"
    return 1
  done
}

# has_switched_sentinel: whether a sentinel announces the planned port. The update then reverts a switch that did not finish.
has_switched_sentinel() {
  local sentinel
  for sentinel in $SENTINELS; do [ "$(announced_port_of "$sentinel")" != "${sentinel##*:}" ] || return 0; done
  return 1
}

# announced_port_of SENTINEL: prints nothing if it does not answer.
announced_port_of() { pair "$(call "$1" SENTINEL CONFIG GET announce-port)" announce-port; }

# unmet_transport: prints a line for each node that answered in the last inspection, and does not use the planned ports.
unmet_transport() {
  local node reply planned="${TLS:-no}" actual
  [ -n "${BOTH_PORTS-}" ] || return 0
  for node in $NODES; do
    reply=$(last_reply "$node")
    [ -n "$reply" ] || continue
    actual=$(replicates_with_tls "$node")
    [ "$actual" = "$planned" ] && is_used_port "$(field "$reply" master_port)" ||
      echo "$node does not replicate on the planned port yet [transport-differs]"
  done
  for node in $SENTINELS; do
    ! has_other_transport "$node" || echo "sentinel $node does not announce the planned ports [sentinel-transport]"
  done
}

# is_used_port PORT: whether that is not a node's other port.
is_used_port() {
  local USED_PORT
  find_used_port "$1"
  [ "$USED_PORT" = "$1" ]
}

# has_other_transport SENTINEL: whether it answered in the last inspection, and names itself or the primary by the other port.
has_other_transport() {
  local reply
  reply=$(last_reply "$1")
  [ -n "$reply" ] || return 1
  is_used_port "$(pair "$reply" port)" || return 0
  ! is_used_port "$(announced_port_of "$1")"
}

# switch_data_nodes: gives all data nodes the planned transport. Their loops then reconnect the replicas. Sets REFUSED if
# a node cannot save it.
switch_data_nodes() {
  local node
  # One client is quickest. Until the last node of a cluster has switched, the nodes confuse each other's two ports.
  call_in_turn transport_command $NODES >/dev/null || :
  for node in $NODES; do
    [ "$(replicates_with_tls "$node")" = "${TLS:-no}" ] || { transport_command | call "$node" >/dev/null; } || continue
    [ "$FAILOVER" != cluster ] || refresh_own_port "$node"
    ! call_within 5 "$node" CONFIG REWRITE >/dev/null || continue
    log "$node cannot save its configuration. Free disk space, and run the update again [config-not-saved]"
    REFUSED=yes
  done
  [ "$FAILOVER" != cluster ] || for node in $NODES; do promote_unmovable_replica "$node"; done
}

# refresh_own_port HOST:PORT: makes a cluster node of Redis 7.0 list itself by its new port. It does that only when a
# directive for its announced ports changes, and 0 stands for the same bus port.
refresh_own_port() {
  local bus
  bus=$(setting "$1" cluster-port)
  [ -z "$bus" ] || printf 'CONFIG SET cluster-announce-bus-port %s\n' 0 "$bus" | call "$1" >/dev/null || :
}

# promote_unmovable_replica HOST:PORT: switches over to a cluster replica of Valkey that still uses its primary's other
# port. Valkey ignores the command to follow the same primary again, but the demoted primary connects anew.
promote_unmovable_replica() {
  local reply table primary
  reply=$(call "$1" INFO server replication) || return 0
  [ -n "$(field "$reply" valkey_version)" ] && ! is_used_port "$(field "$reply" master_port)" || return 0
  table=$(call "$1" CLUSTER NODES) || return 0
  primary=$(echo "$table" | grep "^$(primary_id_of "$table") " | cut -d ' ' -f 2 | by_name)
  PROMOTABLE=$1 sh "$SCRIPTS/node.sh" handover "$primary" || :
}

# transport_command: prints the command that gives a data node the planned transport.
transport_command() {
  local directives="tls-replication ${TLS:-no}"
  [ "$FAILOVER" != cluster ] || directives="$directives tls-cluster ${TLS:-no}"
  echo "CONFIG SET $directives"
}

# switch_next_sentinel: restarts one sentinel, which then adopts the data nodes' transport. It waits while another is
# down or is failing over. RESTARTER is the script of a platform that does not start a node again by itself.
switch_next_sentinel() {
  local sentinel reply next=''
  for sentinel in $SENTINELS; do
    reply=$(last_reply "$sentinel")
    [ -n "$reply" ] && ! has_flag "$(pair "$reply" flags)" failover_in_progress || return 0
    [ -n "$next" ] || ! has_other_transport "$sentinel" || next=$sentinel
  done
  [ -n "$next" ] || return 0
  log "restarting sentinel $next, so that it announces the planned ports"
  if [ -n "${RESTARTER-}" ]; then sh "$RESTARTER" restart-at "$NODE_HOME" "$next"; else call "$next" SHUTDOWN; fi >/dev/null || :
}
