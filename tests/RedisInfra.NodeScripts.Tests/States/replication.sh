# shellcheck shell=sh disable=SC2034,SC2317
# Tests of the predicates about a primary, its replicas and its sentinels.

OLD=$(fields connected_slaves:2 "master_replid:$A" master_replid2:0 master_repl_offset:99)

promoted_at() { fields connected_slaves:0 "master_replid:$B" "master_replid2:$A" "second_repl_offset:$1"; }

state_was_promoted_from() { holds was_promoted_from "$(promoted_at 1)" "$OLD"; fails was_promoted_from "$OLD" "$(promoted_at 1)"; }

state_has_no_divergent_writes() { holds has_no_divergent_writes "$OLD" "$(promoted_at 100)"; fails has_no_divergent_writes "$OLD" "$(promoted_at 99)"; }

state_is_better_primary() {
  holds is_better_primary "$(promoted_at 1)" "$OLD"
  fails is_better_primary "$OLD" "$(promoted_at 1)"
  holds is_better_primary "$OLD" "$(fields connected_slaves:1 "master_replid:$C" master_replid2:0)"
}

state_has_more() {
  live=$(fields role:slave slave_repl_offset:100 "$DOWN:9" "master_replid:$A" "$KEYS")
  restarted=$(fields role:slave slave_repl_offset:1 "$DOWN:-1" "master_replid:$C" "$KEYS")
  tells a:1 proc-title-template "{title} from $A 100 on host"
  fails has_more a:1 "$live"
  AOF_REPLID=$A DATA_END="$A 99"; holds has_more a:1 "$live"; holds has_more a:1 "$restarted"
  DATA_END="$A 100"; fails has_more a:1 "$live"; fails has_more a:1 "$restarted"; holds has_more a:1 loading:1
  AOF_REPLID=$B DATA_END="$B 5"; fails has_more a:1 "$restarted"
  EMPTY=yes; holds has_more a:1 "$restarted"; fails has_more a:1 role:slave
}

state_report_overloaded_peer() {
  may_set ANSWER CONDITION AWAITED
  fails report_overloaded_peer a:1
  for word in 'BUSY Redis is busy' 'ERR max number of clients reached'; do tells a:1 "$word"; holds report_overloaded_peer a:1; done
  AWAITED=a:1; holds report_overloaded_peer a:1
}

state_give_up_on_missing() {
  may_set AWAITED
  MISSING=''; holds give_up_on_missing 10
  MISSING=$PEERS; fails give_up_on_missing 10
  CLOCK=10; holds give_up_on_missing 10
  for word in 'BUSY Redis is busy' 'ERR max number of clients reached' PONG; do tells b:1 "$word"; fails give_up_on_missing 10; done
  tells b:1 'Could not connect'; holds give_up_on_missing 10
}

state_hold_for_better_replica() {
  LOADING='' MISSING=b:1
  reports a:1 "$DOWN:1"; fails hold_for_better_replica a:1
  reports a:1 "$DOWN:-1"; holds hold_for_better_replica a:1
  CLOCK=10; fails hold_for_better_replica a:1
  LOADING=b:1; holds hold_for_better_replica a:1
}

state_all_empty() { reports a:1 role:master; holds all_empty "$PEERS"; reports b:1 "$KEYS"; fails all_empty "$PEERS"; }

state_clock_was_set_back() { holds clock_was_set_back -3600000; fails clock_was_set_back -3; fails clock_was_set_back 900; fails clock_was_set_back ''; }

state_must_block_writes() {
  ROLE=primary; fails must_block_writes
  FAILOVER=sentinel; holds must_block_writes
  EMPTY=yes; fails must_block_writes
}

state_must_start_ineligible() {
  FAILOVER=sentinel ROLE=a:1 NAMED=a:1 AHEAD=''; holds must_start_ineligible
  reports a:1 "$KEYS"; fails must_start_ineligible
  EMPTY=yes; holds must_start_ineligible
  reports a:1 role:master; fails must_start_ineligible
  ROLE=dropped:1; holds must_start_ineligible
  EMPTY=no; fails must_start_ineligible
  ROLE=b:1 EMPTY=yes NAMED=''; fails must_start_ineligible
  AHEAD=a:1; holds must_start_ineligible
  AHEAD=''; touch redis.conf; holds must_start_ineligible
}

state_is_best_remaining() {
  PERSISTENCE_MODE=aof; fails is_best_remaining
  CLOCK=$COMEBACK_SECONDS; holds is_best_remaining
  EMPTY=yes; fails is_best_remaining
  PERSISTENCE_MODE=none; holds is_best_remaining
  tells b:1 ''; fails is_best_remaining
  reports b:1 "$KEYS"; fails is_best_remaining
  call() { false; }; cli() { echo 'BUSY Redis is busy'; }; fails is_best_remaining
}

state_may_be_replaced() {
  FAILOVER=sentinel STARTUP_CHECKS='' HAD_REPLICA=yes SAMPLES_ALONE=1 SAMPLE_COUNT=0
  holds may_be_replaced master/yes/no
  fails may_be_replaced master/yes/yes
  SAMPLES_ALONE=11; fails may_be_replaced master/yes/no
  STARTUP_CHECKS=0; holds may_be_replaced master/yes/yes
  FAILOVER=manual; fails may_be_replaced master/yes/yes
}

state_find_streaming_replicas() {
  may_set REPLICAS
  online="$(recorded_entry ip=a port=1 state=online lag=0)"; fails find_streaming_replicas "$online"
  tells a:1 PONG; holds find_streaming_replicas "$online"; fails find_streaming_replicas "$(recorded_entry ip=a port=1 state=wait_bgsave lag=0)"
  PROMOTABLE=b:1; fails find_streaming_replicas "$online"
}

state_expects_replicas() {
  fails expects_replicas; tells a:1 PONG; holds expects_replicas
  FAILOVER=cluster; fails expects_replicas
  tells "$ME" "$(member "$A" "$ME" myself,master - 0)" "$B a:1@2,failover-0 slave $A 0 1 1 connected"; tells failover-0:1 PONG; holds expects_replicas
  PROMOTABLE=''; fails expects_replicas
}

state_await_demotion() {
  DEADLINE=3
  reports "$ME" role:slave master_failover_state:no-failover; holds await_demotion
  reports "$ME" role:slave master_failover_state:failover-in-progress; fails await_demotion
  reports "$ME" role:master master_failover_state:no-failover; fails await_demotion
}

state_hand_off_data() {
  switch_over() { false; }
  connect_as_started() { :; }
  use_deployment_settings() { :; }
  echo FAILOVER=manual >"$DEPLOYMENT_HOME/conf/deployment.env"
  reports "$ME" role:master "$KEYS"; reports a:1 role:master; fails hand_off_data
  reports b:1 "$KEYS"; holds hand_off_data
}

state_sentinels_confirm_self() {
  AGREED=$ME FAILING_OVER=no PRIMARY_DOUBTED=no; holds sentinels_confirm_self
  PRIMARY_DOUBTED=yes; fails sentinels_confirm_self
  PRIMARY_DOUBTED=no FAILING_OVER=yes; fails sentinels_confirm_self
  FAILING_OVER=no AGREED=a:1; fails sentinels_confirm_self
}

state_may_race_fast_failover() {
  MISSING='' LOADING='' AGREED=$ME; holds may_race_fast_failover
  FAST_FAILOVER=no; fails may_race_fast_failover
  FAST_FAILOVER='' MISSING=b:1; fails may_race_fast_failover
  MISSING='' LOADING=b:1; fails may_race_fast_failover
  LOADING='' AGREED=''; fails may_race_fast_failover
  AGREED=$ME CLOCK=5; fails may_race_fast_failover
}

state_all_sentinels_name_self() {
  tells 127.0.0.1:0 "$HOST" "$PORT" "$HOST" "$PORT" "$HOST" "$PORT"; holds all_sentinels_name_self
  tells 127.0.0.1:0 "$HOST" "$PORT" a 1 "$HOST" "$PORT"; fails all_sentinels_name_self
  tells 127.0.0.1:0 "$HOST" "$PORT" "$HOST" "$PORT"; fails all_sentinels_name_self
}

state_sentinels_agree_on_self() {
  watches s:1 "$ME" master; holds sentinels_agree_on_self "$(poll_sentinels)"
  watches t:1 a:1 master; fails sentinels_agree_on_self "$(poll_sentinels)"
  watches t:1 "$ME" master,failover_in_progress; fails sentinels_agree_on_self "$(poll_sentinels)"
}

state_failover_under_way() {
  for each in $SENTINELS; do watches "$each" a:1 master,s_down; done; fails failover_under_way
  watches u:1 a:1 master,failover_in_progress; holds failover_under_way
}

state_sentinels_are_consistent() {
  UNMET='sentinel s:1 counts replicas 1, not 2'; holds sentinels_are_consistent
  UNMET='s:1 [sentinel-disagrees]'; fails sentinels_are_consistent
  UNMET='s:1 [clock-set-back]'; fails sentinels_are_consistent
}

state_named_primary_is_demoted() {
  PRIMARIES=b:1; for each in $SENTINELS; do watches "$each" a:1 master; done
  reports a:1 role:slave master_host:b master_port:1; holds named_primary_is_demoted
  reports a:1 role:slave master_host:c master_port:1; fails named_primary_is_demoted
}
