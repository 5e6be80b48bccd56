# shellcheck shell=sh disable=SC2034,SC2317
# States of a cluster.

leads_a_shard() { { member "$A" "$ME" myself,master - 0-99 && member "$B" a:1 slave "$A"; } >"$IDENTITY"; }

# sees NODE FLAGS FLAGS: three primaries; this node is the first.
sees() { tells "$1" "$(member "$A" "$ME" "$2" - 0)" "$(member "$B" b:1 "$3" - 1)" "$(member "$C" a:1 myself,master - 2)"; }

state_unreached() {
  for flags in master,fail 'slave,fail?' master,fail,nofailover master,noaddr; do holds unreached "$(member "$A" a:1 "$flags" -)"; done
  fails unreached "$(member "$A" a:1 master,nofailover -)"
  fails unreached "$A a:1@2,failover-shard-0-0 master - 0 1 1 connected"
}

state_lost() {
  fails lost "$(member "$A" a:1 master,nofailover -)"
  fails lost "$(member "$A" a:1 master -)"
  fails lost "$A a:1@2 myself,master - 0 0 1 connected"
  for seen in 'master,fail - 0 1 1 connected' 'master - 0 0 1 connected' 'master - 0 1 1 disconnected'; do holds lost "$A a:1@2 $seen"; done
}

state_seems_well() {
  table=$(member "$A" a:1 master -); fails seems_well
  table=$table$NL$(member "$B" b:1 master -); holds seems_well
  table=$table$NL$(member "$C" c:1 'master,fail?' -); fails seems_well
}

state_foreign() {
  leads_a_shard; stranger=$(member "$C" a:1 myself,master -)
  tells a:1 "$stranger"; fails foreign
  tells a:1 "$stranger" "$(member ffff c:1 master -)"; holds foreign
  sees b:1 master master; fails foreign
}

state_has_successor() {
  member "$A" "$ME" myself,master - 0-99 >"$IDENTITY"; fails has_successor
  leads_a_shard; holds has_successor
}

state_majority_votes() {
  sees a:1 master,fail master,nofailover; holds majority_votes a:1
  sees a:1 master,fail master; holds majority_votes a:1
  sees a:1 master,fail 'master,fail?'; fails majority_votes a:1
}

state_held_for_dead() {
  FORMER=$A
  sees a:1 master,fail master; hear; holds held_for_dead
  sees a:1 'master,fail?' master; hear; fails held_for_dead
  sees a:1 master,fail master,fail; hear; fails held_for_dead
}

state_trusted() {
  FORMER=$A; reports "$ME" cluster_state:ok; fails trusted
  sees a:1 'master,fail?' master; fails trusted
  sees a:1 master master; holds trusted
  reports "$ME" cluster_state:fail; fails trusted
}

state_nobody_has_more() {
  leads_a_shard; followers='' EMPTY=yes; fails nobody_has_more
  CLOCK=60; holds nobody_has_more
  reports a:1 role:slave slave_repl_offset:5 "$KEYS"; fails nobody_has_more
  reports a:1 role:master "$KEYS"; holds nobody_has_more
}

state_all_alone() {
  OWNERS=''; reports a:1 cluster_known_nodes:1; reports b:1 cluster_known_nodes:2; fails all_alone
  reports b:1 cluster_known_nodes:1; holds all_alone
  OWNERS=a:1; fails all_alone
}

state_knows() {
  IDS="b:1=$B"
  tells a:1 "$(member "$C" b:1 master -)"; fails knows a:1 b:1
  tells a:1 "$(member "$B" b:1 master,fail -)"; holds knows a:1 b:1
  tells a:1 "$(member "$B" former:1 master,fail -)"; fails knows a:1 b:1
}

state_scattered() {
  sees a:1 master master; fails scattered
  tells b:1 "$A a:1@2 master - 0 1 1 disconnected"; holds scattered
}

state_agree() {
  tells a:1 "$(member "$A" a:1 myself,master - "0-99 [5->-$B]")"
  tells b:1 "$(member "$A" a:1 master - 0-99)"; holds agree
  tells b:1 "$(member "$A" a:1 master - 0-98)"; fails agree
}

state_serves_a_stranger() {
  ALL_IDS=$C replica=$(member "$B" b:1 slave "$A")
  tells a:1 "$(member "$A" c:1 master -)"; fails serves_a_stranger "$replica"
  tells a:1 "$(member "$A" c:1 master - 7)"; holds serves_a_stranger "$replica"
  ALL_IDS=$A; fails serves_a_stranger "$replica"
}

state_in_gap() { GAPS=$(lines '0 9' '20 29'); holds in_gap 20 29; fails in_gap 5 25; fails in_gap 20 30; }

state_has_its_part() { PART=100 OWNED='a:1=95 b:1=94'; holds has_its_part a:1; fails has_its_part b:1; fails has_its_part c:1; }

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
  COMPLETE=yes MOVING='' SHARDS='0 1 2' PART=5461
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
  SHARDS=0 NODE_SHARDS='0 0' HEADS=0=a:1 OWNERS=a:1 IDS="a:1=$A" LEADERS="a:1=- b:1=$A"
  reports b:1 role:slave master_link_status:down; fails replicas_in_sync
  reports b:1 role:slave master_link_status:up; holds replicas_in_sync
  LEADERS="a:1=- b:1=$C"; fails replicas_in_sync
}

state_small_enough() { KEY_LIMIT=100 MOST_BULK=200 MIGRATE_MS=1; holds small_enough a:1 key 100; fails small_enough a:1 key 101; }

state_has_room() {
  memory() { fields used_memory:60 "maxmemory:$1" "maxmemory_policy:$2" mem_not_counted_for_evict:10; }
  incoming='a:1=20 b:1=45 a:1=26' most_percent=95
  holds has_room b:1 "$(memory 100 noeviction)"
  for policy in noeviction volatile-lru; do fails has_room a:1 "$(memory 100 "$policy")"; done
  holds has_room a:1 "$(memory 100 allkeys-lru)"
  holds has_room a:1 "$(memory 0 noeviction)"
}
