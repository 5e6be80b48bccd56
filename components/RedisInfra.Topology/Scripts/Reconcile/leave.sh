# shellcheck shell=sh disable=SC1091,SC2034,SC2046,SC2086
# Removes a node from the deployment. The node stops, and the other nodes forget it.

# leave: implements the verb. Exits with 4 if the node has data that no remaining node has. Overwrites ME, PEERS and the other variables of load, and sets
# DEADLINE.
leave() {
  local planned peer
  planned=$ME
  use_running_addresses
  # The node is only moving to another address. Resources of an earlier release call leave in that case too.
  [ "$ME" = "$planned" ] || { stop; return; }
  [ ! -f "${DEPLOYMENT_HOME-}/conf/deployment.env" ] || load_remaining_nodes
  # Its files are deleted afterwards, so it is not enough that it saves them.
  (await_server || [ "$CONDITION" = down ] || [ "$NODE_KIND" = sentinel ] || primary_has_data || ! report_condition) || exit 4
  if [ "$FAILOVER" = cluster ]; then leave_cluster; else hand_off_data || refuse_removal "it holds data that no remaining node has" last-copy; fi
  stop
  [ ! -f "${DEPLOYMENT_HOME-}/conf/deployment.env" ] || use_deployment_settings
  DEADLINE=$(($(now) + 15))
  # No later step of the update makes the other nodes forget this one.
  local REQUEST_TIMEOUT="$MAX_REQUEST_TIMEOUT"
  case $FAILOVER in
    sentinel) forget_this_node ;;
    cluster) [ -z "${ID-}" ] || for peer in $PEERS; do call "$peer" CLUSTER FORGET "$ID" >/dev/null || :; done ;;
  esac
}

# load_remaining_nodes: sets ORDER and PEERS to the nodes of the deployment's new plan, because other nodes may be leaving too.
load_remaining_nodes() {
  ORDER=$(. "$DEPLOYMENT_HOME/conf/deployment.env" && echo "$NODES")
  PEERS=$ORDER
}

# use_deployment_settings: loads the deployment's current passwords and TLS setting, which a node that is being removed never receives. Overwrites NODE_HOME
# and every variable of load except ME.
use_deployment_settings() {
  local leaving
  leaving=$ME NODE_HOME=$DEPLOYMENT_HOME
  unset CONF_DIR SECRETS_DIR TLS
  load deployment
  ME=$leaving ORDER=$NODES PEERS=$NODES
}

# refuse_removal REASON CODE: logs why the node is not removed, and exits with 4.
refuse_removal() { log "not removing this node because $1 [$2]" && exit 4; }

# cluster_remains: whether the deployment's new plan is a cluster. Data is not carried over between a cluster and the other topologies.
cluster_remains() { [ "$(. "$DEPLOYMENT_HOME/conf/deployment.env" && echo "$FAILOVER")" = cluster ]; }

# hand_off_data: switches over if this node has the only copy of the data. Fails if the node stays the primary, and no planned node has
# data. Changes the variables of await_server and switch_over.
hand_off_data() {
  [ "$NODE_KIND" = data ] && [ -f "${DEPLOYMENT_HOME-}/conf/deployment.env" ] && ! cluster_remains || return 0
  await_server && ! safe_elsewhere || return 0
  switch_over || :
  ! is_replica "$(own_info)" || return 0
  # The planned nodes' data is from before an operator promoted this node.
  [ -z "$(saved_promotion)" ] || return 1
  (
    use_deployment_settings
    ! all_empty "$PEERS"
  )
}

# forget_this_node: resets each sentinel that knows this node, one at a time.
forget_this_node() {
  local list sentinel
  if [ "$NODE_KIND" = sentinel ]; then list=SENTINELS; else list=REPLICAS; fi
  for sentinel in $SENTINELS; do
    await_new_primary "$sentinel"
    call "$sentinel" SENTINEL "$list" "$MASTER_NAME" | addresses | grep -Fqx "$ME" || continue
    reset_sentinel "$sentinel" "$(($(count $PEERS) - 1))" "$(($(count $SENTINELS) - 1))"
  done
}

# await_new_primary SENTINEL: waits until that sentinel no longer names this node as the primary, or until DEADLINE. After an earlier reset it would keep
# monitoring this node.
await_new_primary() {
  local reply
  while in_time; do
    reply=$(call "$1" SENTINEL MASTER "$MASTER_NAME") || return 0
    [ "$(named_by "$reply")" = "$ME" ] || return 0
    sleep 0.1
  done
}

# leave_cluster: gives this node's slots to a replica, or else to the other primaries, and resets the node. Exits with 4 if slots or keys would be lost. Sets
# ID to the node's ID.
leave_cluster() {
  local mine seed_node
  connect_as_started || :
  if ! mine=$(own_cluster_entry); then
    if is_paused "$ME" && ! primary_has_data; then refuse_removal "it does not say whether it owns slots" no-answer; fi
    return 0
  fi
  ID=${mine%% *}
  switch_over || :
  if ! seed_node=$(another_primary); then
    [ ! -f "${DEPLOYMENT_HOME-}/conf/deployment.env" ] || ! cluster_remains || ! owns_slots || safe_elsewhere || refuse_removal "it owns slots and no other primary is reachable to take them" last-slot-owner
    return 0
  fi
  if owns_slots; then
    log "migrating this node's slots to the other primaries [slots-moving]"
    allow_writes_without_replica "$ME" >/dev/null
    rebalance "${LEAVE_SECONDS:-60}" "$seed_node" "$ID=0" || :
    ! owns_slots || refuse_removal "it still owns slots" slots-remain
  fi
  case $mine in *' myself,master '*'-<-'*) safe_elsewhere || refuse_removal "it has keys of a slot whose migration is unfinished" slot-open ;; esac
  call "$ME" CLUSTER RESET >/dev/null || :
}

# own_cluster_entry: prints this node's line of CLUSTER NODES, or fails. It waits for a late reply.
own_cluster_entry() {
  local REQUEST_TIMEOUT="$MAX_REQUEST_TIMEOUT"
  call "$ME" CLUSTER NODES | grep ' myself,'
}

# another_primary: prints a peer that is a primary with slots, or fails.
another_primary() {
  local peer
  for peer in $PEERS; do
    [ "$(role_of "$peer")" != master ] || [ -z "$(call "$peer" CLUSTER NODES | grep ' myself,' | slots)" ] || { echo "$peer" && return 0; }
  done
  return 1
}

# owns_slots: whether this node owns slots. Also holds if it does not answer three times, because it may own some.
owns_slots() {
  local table
  for _ in 1 2 3; do
    table=$(call "$ME" CLUSTER NODES) || continue
    [ -n "$(echo "$table" | grep ' myself,' | slots)" ] && return || return
  done
}
