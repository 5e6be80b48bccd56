# shellcheck shell=sh disable=SC2034,SC2317
# Tests of the predicates of the fast failover and of the fence.

# orphan NODE OFFSET [FIELD]: makes the node a replica that has lost its primary.
orphan() { reports "$1" role:slave master_link_status:down "slave_repl_offset:$2" "${3:-slave_priority:100}"; }

state_may_take_over() {
  replica() { fields role:slave master_host:a master_port:1 "$@"; }
  holds may_take_over "$(replica master_link_status:up slave_priority:100)" a:1
  holds may_take_over "$(replica "$DOWN:1" slave_priority:100)" a:1
  fails may_take_over "$(replica "$DOWN:1" slave_priority:100)" b:1
  fails may_take_over "$(replica "$DOWN:1" slave_priority:0)" a:1
  fails may_take_over "$(replica "$DOWN:10" slave_priority:100)" a:1
  fails may_take_over "$(replica "$DOWN:-1" slave_priority:100)" a:1
  fails may_take_over "$(fields role:master)" a:1
}

state_is_best_replica() {
  orphan a:1 5; orphan b:1 5; holds is_best_replica a:1 a:1 b:1; fails is_best_replica b:1 a:1 b:1
  orphan b:1 6; fails is_best_replica a:1 a:1 b:1; holds is_best_replica b:1 a:1 b:1
  orphan a:1 5 slave_priority:1; fails is_best_replica b:1 a:1 b:1
  reports a:1 role:slave master_link_status:up slave_repl_offset:5; fails is_best_replica b:1 a:1 b:1
  reports a:1 role:master master_repl_offset:5; fails is_best_replica b:1 a:1 b:1
  rm "$WORK/a:1"; fails is_best_replica b:1 a:1 b:1
}

state_most_primaries_lost() {
  table=$(member "$A" a:1 master - 0-1; member "$B" b:1 master - 2-3; member "$C" c:1 master - 4-5)
  tells b:1 direction to node "$A" events r direction from node "$C" events r
  fails most_primaries_lost "$A" "$table"
  tells c:1 direction from node "$B" events r; holds most_primaries_lost "$A" "$table"
  tells c:1 direction from node "$A" events r; fails most_primaries_lost "$A" "$table"
}

# sentinel_client ID IDLE: prints a line of CLIENT LIST.
sentinel_client() { sed -n "s/^/ /; s/idle=[0-9]*/idle=$2/; s/name=sentinel-[0-9a-f]*-cmd/name=sentinel-$1-cmd/p" "$REPLIES/clients.txt"; }

state_hears_most_sentinels() {
  holds hears_most_sentinels "$(sentinel_client a 0; sentinel_client b 2)"
  fails hears_most_sentinels "$(sentinel_client a 0; sentinel_client b 3; sentinel_client c 10)"
  fails hears_most_sentinels "$(sentinel_client a 0; sentinel_client a 1)"
}

state_hears_most_primaries() {
  view() { lines 100 0 "$A a:1@2 myself,master - 0 0 1 connected 0-1" "$B b:1@2 master - $1 1 connected 2-3" "$C c:1@2 master - 98000 97000 1 connected 4-5"; }
  holds hears_most_primaries "$(view '0 90000')"
  holds hears_most_primaries "$(view '100000 98000')"
  fails hears_most_primaries "$(view '99000 97000')"
}

state_is_isolated() {
  FAILOVER=sentinel
  fails is_isolated
  reports "$LOOPBACK:$PORT" role:master "$(recorded_entry state=online lag=2)"; holds is_isolated
  FAILOVER=manual; fails is_isolated
  FAILOVER=sentinel
  reports "$LOOPBACK:$PORT" role:master "$(recorded_entry state=online lag=1)"; fails is_isolated
  tells "$LOOPBACK:$PORT" "$(sentinel_client a 0)" "$(sentinel_client b 0)" "$(recorded lone-primary)"; fails is_isolated
  reports "$LOOPBACK:$PORT" role:slave; fails is_isolated
  reports "$LOOPBACK:$PORT" role:master "$(recorded_entry state=online lag=2)" "$(recorded_entry state=wait_bgsave | sed s/slave0/slave1/)"; holds is_isolated
}

state_is_in_contact() {
  FAILOVER=sentinel
  fails is_in_contact
  reports "$LOOPBACK:$PORT" role:master "$(recorded_entry state=online lag=2)"; fails is_in_contact
  FAILOVER=manual; holds is_in_contact
  FAILOVER=sentinel
  reports "$LOOPBACK:$PORT" role:master "$(recorded_entry state=online lag=1)"; holds is_in_contact
}

state_is_superseded() {
  FAILOVER=sentinel
  fails is_superseded
  tells s:1 "$HOST" "$PORT" "$(recorded_pairs sentinel-master flags master config-epoch 1)"; fails is_superseded
  tells t:1 a 1 "$(recorded_pairs sentinel-master flags master config-epoch 0)"; fails is_superseded
  tells t:1 a 1 "$(recorded_pairs sentinel-master flags master config-epoch 2)"; holds is_superseded
  tells t:1 "$HOST" "$PORT" "$(recorded_pairs sentinel-master flags master,failover_in_progress config-epoch 1)"; holds is_superseded
  FAILOVER=cluster; fails is_superseded
}
