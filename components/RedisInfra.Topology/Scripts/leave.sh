# shellcheck shell=sh disable=SC1091,SC2034,SC2046,SC2086
# Leaving for good: the node stops, and the others forget it.

leave() {
  planned=$ME
  as_it_is_known
  [ "$ME" = "$planned" ] || { stop; return; } # it is planned at another address: who was started by an earlier version asks for this all the same
  [ ! -f "${DEPLOYMENT_HOME-}/conf/deployment.env" ] || count_who_remains
  # Its files are deleted afterwards, so it is not enough that it saves them.
  (await_server || [ "$CONDITION" = down ] || [ "$NODE_KIND" = sentinel ] || primary_has_data || ! report_condition) || exit 4
  if [ "$FAILOVER" = cluster ]; then leave_cluster; else outlived || stay "it holds data that no remaining node has" last-copy; fi
  stop
  [ ! -f "${DEPLOYMENT_HOME-}/conf/deployment.env" ] || as_the_others
  ENDS=$(($(now) + 15))
  case $FAILOVER in
    sentinel) forget_this_node ;;
    cluster) [ -z "${ID-}" ] || for peer in $PEERS; do call "$peer" CLUSTER FORGET "$ID" >/dev/null || :; done ;;
  esac
}

# Others may leave along with this node: only those of the deployment's new plan are to be found again.
count_who_remains() {
  ORDER=$(. "$DEPLOYMENT_HOME/conf/deployment.env" && echo "$NODES")
  PEERS=$ORDER
}

# Nobody tells a node that is dropped of new passwords, or that the others encrypt: but the deployment's home has what is in force now.
as_the_others() {
  leaver=$ME NODE_HOME=$DEPLOYMENT_HOME
  unset CONF_DIR SECRETS_DIR TLS
  load deployment
  ME=$leaver ORDER=$NODES PEERS=$NODES
}

# stay WHY CODE
stay() { say "not removing this node because $1 [$2]" && exit 4; }

# Whether what remains is a cluster: the other kinds begin anew beside one, and it beside them.
cluster_remains() { [ "$(. "$DEPLOYMENT_HOME/conf/deployment.env" && echo "$FAILOVER")" = cluster ]; }

# outlived: whether a planned node has data, where this one has and nobody takes its lead.
outlived() {
  [ "$NODE_KIND" = data ] && [ -f "${DEPLOYMENT_HOME-}/conf/deployment.env" ] && ! cluster_remains || return 0
  as_it_started && ! safe_elsewhere || return 0
  hand_over || :
  [ "$(role_of "$ME")" = master ] || return 0
  (
    as_the_others
    ! all_empty "$PEERS"
  )
}

# One sentinel after the other, and only those that know this node.
forget_this_node() {
  if [ "$NODE_KIND" = sentinel ]; then list=SENTINELS; else list=REPLICAS; fi
  for sentinel in $SENTINELS; do
    wait_for_successor "$sentinel"
    call "$sentinel" SENTINEL "$list" "$MASTER_NAME" | addresses | grep -Fqx "$ME" || continue
    reset_sentinel "$sentinel" "$(($(count $PEERS) - 1))" "$(($(count $SENTINELS) - 1))"
  done
}

# Until a sentinel has switched to the new primary, a reset would make it watch this node on.
wait_for_successor() {
  while in_time; do
    reply=$(call "$1" SENTINEL MASTER "$MASTER_NAME") || return 0
    [ "$(named_by "$reply")" = "$ME" ] || return 0
    sleep 0.1
  done
}

# A primary leaves its slots to a replica, or else to the other primaries.
leave_cluster() {
  as_it_started || :
  mine=$(call "$ME" CLUSTER NODES | grep ' myself,') || return 0
  ID=${mine%% *}
  hand_over || :
  ENDS=$(($(now) + ${LEAVE_SECONDS:-60}))
  if ! hub=$(another_primary); then
    [ ! -f "${DEPLOYMENT_HOME-}/conf/deployment.env" ] || ! cluster_remains || ! owns_slots || safe_elsewhere || stay "it owns slots and no other primary is reachable to take them" last-slot-owner
    return 0
  fi
  if owns_slots; then
    say "migrating this node's slots to the other primaries [slots-moving]"
    relax "$ME" >/dev/null
    rebalance "$hub" "$ID=0" || :
    ! owns_slots || stay "it still owns slots" slots-remain
  fi
  case $mine in *' myself,master '*'-<-'*) ! holds_data "$(info "$ME")" || stay "it has keys of a slot whose migration is unfinished" slot-open ;; esac
  call "$ME" CLUSTER RESET >/dev/null || :
}

another_primary() {
  for peer in $PEERS; do
    [ "$(role_of "$peer")" != master ] || [ -z "$(call "$peer" CLUSTER NODES | grep ' myself,' | slots)" ] || { echo "$peer" && return 0; }
  done
  return 1
}

# Silence may hide some.
owns_slots() {
  for _ in 1 2 3; do
    table=$(call "$ME" CLUSTER NODES) || continue
    [ -n "$(echo "$table" | grep ' myself,' | slots)" ] && return || return
  done
}
