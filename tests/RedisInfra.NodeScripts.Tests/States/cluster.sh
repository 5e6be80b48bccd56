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
