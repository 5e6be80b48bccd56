# shellcheck shell=sh disable=SC2034,SC2317
# Tests of the predicates about a cluster.

# owns_a_shard: writes a nodes.conf in which this node is a primary with slots and a replica.
owns_a_shard() { { member "$A" "$ME" myself,master - 0-99 && member "$B" a:1 slave "$A"; } >"$IDENTITY"; }

# sees NODE FLAGS FLAGS: makes NODE report three primaries. The first is this node, and the first two have these flags.
sees() { tells "$1" "$(member "$A" "$ME" "$2" - 0)" "$(member "$B" b:1 "$3" - 1)" "$(member "$C" a:1 myself,master - 2)"; }

state_is_unreachable() {
  for flags in master,fail 'slave,fail?' master,fail,nofailover master,noaddr; do holds is_unreachable "$(member "$A" a:1 "$flags" -)"; done
  fails is_unreachable "$(member "$A" a:1 master,nofailover -)"
  fails is_unreachable "$A a:1@2,failover-shard-0-0 master - 0 1 1 connected"
}

state_is_lost_node() {
  fails is_lost_node "$(member "$A" a:1 master,nofailover -)"
  fails is_lost_node "$(member "$A" a:1 master -)"
  fails is_lost_node "$A a:1@2 myself,master - 0 0 1 connected"
  for seen in 'master,fail - 0 1 1 connected' 'master - 0 0 1 connected' 'master - 0 1 1 disconnected'; do holds is_lost_node "$A a:1@2 $seen"; done
}

state_cluster_seems_healthy() {
  table=$(member "$A" a:1 master -); fails cluster_seems_healthy "$table"
  table=$table$NL$(member "$B" b:1 master -); holds cluster_seems_healthy "$table"
  table=$table$NL$(member "$C" c:1 'master,fail?' -); fails cluster_seems_healthy "$table"
}

state_identity_is_foreign() {
  owns_a_shard; stranger=$(member "$C" a:1 myself,master -)
  tells a:1 "$stranger"; fails identity_is_foreign
  tells a:1 "$stranger" "$(member ffff c:1 master -)"; holds identity_is_foreign
  sees b:1 master master; fails identity_is_foreign
}

state_had_slots_and_replica() {
  member "$A" "$ME" myself,master - 0-99 >"$IDENTITY"; fails had_slots_and_replica
  owns_a_shard; holds had_slots_and_replica
}

state_has_voting_majority() {
  sees a:1 master,fail master,nofailover; holds has_voting_majority a:1
  sees a:1 master,fail master; holds has_voting_majority a:1
  sees a:1 master,fail 'master,fail?'; fails has_voting_majority a:1
}

state_is_marked_failed() {
  FORMER_ID=$A
  sees a:1 master,fail master; read_peer_view; holds is_marked_failed
  sees a:1 'master,fail?' master; read_peer_view; fails is_marked_failed
  sees a:1 master,fail master,fail; read_peer_view; fails is_marked_failed
}

state_cluster_confirms_self() {
  owns_a_shard; reports "$ME" cluster_state:ok; fails cluster_confirms_self
  sees a:1 'master,fail?' master; fails cluster_confirms_self
  sees a:1 master master; holds cluster_confirms_self
  tells a:1 "$(member "$A" "$ME" master,fail - 0)" "$(member "$B" a:1 myself,slave,nofailover "$A")"; holds cluster_confirms_self
  reports "$ME" cluster_state:fail; fails cluster_confirms_self
}

state_replicas_are_excluded() {
  FORMER_ID=$A; fails replicas_are_excluded
  owns_a_shard; fails replicas_are_excluded
  tells a:1 "$(member "$B" a:1 myself,slave "$A")"; fails replicas_are_excluded
  tells a:1 "$(member "$B" a:1 myself,slave,nofailover "$C")"; fails replicas_are_excluded
  tells a:1 "$(member "$B" a:1 myself,slave,nofailover "$A")"; holds replicas_are_excluded
  member "$C" b:1 slave "$A" >>"$IDENTITY"; fails replicas_are_excluded
}

state_settle_shard_primary() {
  may_set ABSENT WAITS_FOR PEERS REACHABLE MISSING PRIMARIES AHEAD LOADING FOLLOWERS UNPLANNED_PRIMARY WAIT_START ELECTION_HELD_FOR STREAMING STANDINGS TIMEOUT_MEASURED_AT TICKS
  owns_a_shard; UNLISTED_REPLICAS='' EMPTY=yes; fails settle_shard_primary
  CLOCK=86400; fails settle_shard_primary
  EMPTY=no DATA_END="$A 5"; holds settle_shard_primary
  EMPTY=yes PERSISTENCE_MODE=none CLOCK=59; fails settle_shard_primary
  CLOCK=60; holds settle_shard_primary
  reports a:1 role:slave slave_repl_offset:5 "$KEYS"; fails settle_shard_primary
  reports a:1 role:master loading:1; fails settle_shard_primary
  tells a:1 "$(fields role:master "$KEYS")" "$(member "$B" a:1 myself,slave "$A")"; fails settle_shard_primary
  tells a:1 "$(fields role:master "$KEYS")" "$(member "$B" a:1 myself,master - 0-99)"; holds settle_shard_primary
}

state_has_taken_over() {
  AHEAD=''; fails has_taken_over a:1
  tells a:1 "$(member "$B" a:1 myself,master - 0-99)"; holds has_taken_over a:1
  tells a:1 "$(member "$B" a:1 myself,master -)" "$(member "$C" b:1 master - 0-99)"; fails has_taken_over a:1
  AHEAD=a:1; holds has_taken_over a:1
  tells a:1 "$(member "$B" a:1 myself,slave "$A")"; fails has_taken_over a:1
}

state_is_new_cluster() {
  OWNERS=''; reports a:1 cluster_known_nodes:1; reports b:1 cluster_known_nodes:2; fails is_new_cluster
  reports b:1 cluster_known_nodes:1; holds is_new_cluster
  OWNERS=a:1; fails is_new_cluster
}

state_knows_peer() {
  IDS="b:1=$B"
  tells a:1 "$(member "$C" b:1 master -)"; fails knows_peer a:1 b:1
  tells a:1 "$(member "$B" b:1 master,fail -)"; holds knows_peer a:1 b:1
  tells a:1 "$(member "$B" former:1 master,fail -)"; fails knows_peer a:1 b:1
}

state_has_disconnected_links() {
  sees a:1 master master; fails has_disconnected_links
  tells b:1 "$A a:1@2 master - 0 1 1 disconnected"; holds has_disconnected_links
}

state_slot_maps_agree() {
  tells a:1 "$(member "$A" a:1 myself,master - "0-99 [5->-$B]")"
  tells b:1 "$(member "$A" a:1 master - 0-99)"; holds slot_maps_agree
  tells b:1 "$(member "$A" a:1 master - 0-98)"; fails slot_maps_agree
}

state_replicates_dropped_owner() {
  ALL_IDS=$C replica=$(member "$B" b:1 slave "$A")
  tells a:1 "$(member "$A" c:1 master -)"; fails replicates_dropped_owner "$replica"
  tells a:1 "$(member "$A" c:1 master - 7)"; holds replicates_dropped_owner "$replica"
  ALL_IDS=$A; fails replicates_dropped_owner "$replica"
}

state_in_gap() { GAPS=$(lines '0 9' '20 29'); holds in_gap 20 29; fails in_gap 5 25; fails in_gap 20 30; }

state_has_its_share() { SLOT_SHARE=100 OWNED='a:1=95 b:1=94'; holds has_its_share a:1; fails has_its_share b:1; fails has_its_share c:1; }

state_owns_slots() {
  holds owns_slots
  tells "$ME" "$(member "$A" "$ME" myself,master - 7)"; holds owns_slots
  tells "$ME" "$(member "$A" "$ME" myself,master -)" "$(member "$B" b:1 master - 7)"; fails owns_slots
}

state_cluster_remains() {
  echo FAILOVER=cluster >"$DEPLOYMENT_HOME/conf/deployment.env"; holds cluster_remains
  FAILOVER=cluster; echo FAILOVER=manual >"$DEPLOYMENT_HOME/conf/deployment.env"; fails cluster_remains
}

state_fully_balanced() {
  COMPLETE=yes MOVING='' SHARDS='0 1 2' SLOT_SHARE=5461
  OWNED='a:1=5461 b:1=5461 c:1=5461'; fails fully_balanced
  OWNED='a:1=5460 b:1=5462 c:1=5462'; fails fully_balanced
  OWNED='a:1=5461 b:1=5461 c:1=5462'; holds fully_balanced
  MOVING=' a:1'; fails fully_balanced
  MOVING='' COMPLETE=no; fails fully_balanced
}

state_in_ranges() {
  for slot in 0 9 12; do holds in_ranges "$slot" "0-9 12 [10-<-$A]"; done
  for slot in 10 13; do fails in_ranges "$slot" "0-9 12 [10-<-$A]"; done
  fails in_ranges 0 ''
}

state_move_is_running() {
  CLAIMS="a:1 $A , 0-9${NL}b:1 $B , 10-16383$NL"
  tells b:1 'id=1 idle=0 db=0 cmd=get user=default' 'id=2 idle=60 db=0 cmd=migrate user=operator'; fails move_is_running
  tells b:1 'id=1 idle=0 db=0 cmd=cluster|setslot user=operator'; holds move_is_running
}

state_replicas_in_sync() {
  SHARDS=0 NODE_SHARDS='0 0' SHARD_PRIMARIES=0=a:1 OWNERS=a:1 IDS="a:1=$A" PRIMARY_IDS="a:1=- b:1=$A"
  reports b:1 role:slave master_link_status:down; fails replicas_in_sync
  reports b:1 role:slave master_link_status:up; holds replicas_in_sync
  PRIMARY_IDS="a:1=- b:1=$C"; fails replicas_in_sync
}

state_small_enough() { KEY_LIMIT=100 MAX_BULK=200 MAX_QUERY=200 MIGRATE_MS=1; holds small_enough a:1 key 100; fails small_enough a:1 key 101; }

state_has_room() {
  memory() { fields used_memory:60 "maxmemory:$1" "maxmemory_policy:$2" mem_not_counted_for_evict:10; }
  INCOMING='a:1=20 b:1=45 a:1=26' MAX_FILL_PERCENT=95
  holds has_room b:1 "$(memory 100 noeviction)"
  for policy in noeviction volatile-lru; do fails has_room a:1 "$(memory 100 "$policy")"; done
  holds has_room a:1 "$(memory 100 allkeys-lru)"
  holds has_room a:1 "$(memory 0 noeviction)"
  backlog() { lines repl_backlog_active:1 repl_backlog_size:10 "repl_backlog_histlen:$1" && memory 100 noeviction; }
  holds has_room b:1 "$(backlog 10)"
  fails has_room b:1 "$(backlog 0)"
}

state_is_being_removed() {
  holds is_being_removed "$(member "$A" c:1 master,fail -)"
  fails is_being_removed "$(member "$A" a:1 master,fail -)"
  fails is_being_removed "$(member "$A" :0 master,fail,noaddr -)"
  fails is_being_removed "$A 10.0.0.5:1@2,b master,fail - 0 1 1 connected"
}
