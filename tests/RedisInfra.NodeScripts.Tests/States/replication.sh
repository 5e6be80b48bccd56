# shellcheck shell=sh disable=SC2034,SC2317
# States of a primary, its replicas and its sentinels.

OLD=$(fields connected_slaves:2 "master_replid:$A" master_replid2:0 master_repl_offset:99)

promoted_at() { fields connected_slaves:0 "master_replid:$B" "master_replid2:$A" "second_repl_offset:$1"; }

state_succeeds() { holds succeeds "$(promoted_at 1)" "$OLD"; fails succeeds "$OLD" "$(promoted_at 1)"; }

state_took_nothing_alone() { holds took_nothing_alone "$OLD" "$(promoted_at 100)"; fails took_nothing_alone "$OLD" "$(promoted_at 99)"; }

state_leads_rather() {
  holds leads_rather "$(promoted_at 1)" "$OLD"
  fails leads_rather "$OLD" "$(promoted_at 1)"
  holds leads_rather "$OLD" "$(fields connected_slaves:1 "master_replid:$C" master_replid2:0)"
}

state_has_more() {
  live=$(fields role:slave slave_repl_offset:100 "$DOWN:9" "master_replid:$A" "$KEYS")
  anew=$(fields role:slave slave_repl_offset:1 "$DOWN:-1" "master_replid:$C" "$KEYS")
  tells a:1 proc-title-template "{title} from $A 100 on host"
  fails has_more a:1 "$live"
  STREAM=$A REACHED="$A 99"; holds has_more a:1 "$live"; holds has_more a:1 "$anew"
  REACHED="$A 100"; fails has_more a:1 "$live"; fails has_more a:1 "$anew"; holds has_more a:1 loading:1
  STREAM=$B REACHED="$B 5"; fails has_more a:1 "$anew"
  EMPTY=yes; holds has_more a:1 "$anew"; fails has_more a:1 role:slave
}

state_must_wait_for() {
  fails must_wait_for a:1
  for word in 'BUSY Redis is busy' 'ERR max number of clients reached'; do tells a:1 "$word"; holds must_wait_for a:1; done
  AWAITED=a:1; holds must_wait_for a:1
}

state_may_ignore_missing() {
  MISSING=''; holds may_ignore_missing 10
  MISSING=$PEERS; fails may_ignore_missing 10
  CLOCK=10; holds may_ignore_missing 10
  for word in 'BUSY Redis is busy' 'ERR max number of clients reached' PONG; do tells b:1 "$word"; fails may_ignore_missing 10; done
  tells b:1 'Could not connect'; holds may_ignore_missing 10
}

state_may_be_outdone() {
  LOADING='' MISSING=b:1
  reports a:1 "$DOWN:1"; fails may_be_outdone a:1
  reports a:1 "$DOWN:-1"; holds may_be_outdone a:1
  CLOCK=10; fails may_be_outdone a:1
  LOADING=b:1; holds may_be_outdone a:1
}

state_all_empty() { reports a:1 role:master; holds all_empty "$PEERS"; reports b:1 "$KEYS"; fails all_empty "$PEERS"; }

state_set_back() { holds set_back -3600000; fails set_back -3; fails set_back 900; fails set_back ''; }

state_holds_writes() {
  ROLE=primary; fails holds_writes
  FAILOVER=sentinel; holds holds_writes
  EMPTY=yes; fails holds_writes
}

state_stands_back() {
  FAILOVER=sentinel ROLE=a:1 NAMED=a:1 AHEAD=''; holds stands_back
  reports a:1 "$KEYS"; fails stands_back
  EMPTY=yes; holds stands_back
  reports a:1 role:master; fails stands_back
  ROLE=dropped:1; holds stands_back
  EMPTY=no; fails stands_back
  ROLE=b:1 EMPTY=yes NAMED=''; fails stands_back
  AHEAD=a:1; holds stands_back
  AHEAD=''; touch redis.conf; holds stands_back
}

state_best_that_is_left() {
  KEEPS=aof; fails best_that_is_left
  CLOCK=$COMEBACK_SECONDS; holds best_that_is_left
  EMPTY=yes; fails best_that_is_left
  KEEPS=none; holds best_that_is_left
  tells b:1 ''; fails best_that_is_left
  reports b:1 "$KEYS"; fails best_that_is_left
  call() { false; }; cli() { echo 'BUSY Redis is busy'; }; fails best_that_is_left
}

state_may_be_replaced() {
  FAILOVER=sentinel led='' had=yes alone=1 looks=0
  holds may_be_replaced master/yes/no
  fails may_be_replaced master/yes/yes
  alone=11; fails may_be_replaced master/yes/no
  led=0; holds may_be_replaced master/yes/yes
  FAILOVER=manual; fails may_be_replaced master/yes/yes
}

state_streaming() {
  online=slave0:ip=a,port=1,state=online,lag=0; fails streaming "$online"
  tells a:1 PONG; holds streaming "$online"; fails streaming slave0:ip=a,port=1,state=wait_bgsave,lag=0
  HEIRS=b:1; fails streaming "$online"
}

state_expected() {
  fails expected; tells a:1 PONG; holds expected
  FAILOVER=cluster; fails expected
  tells "$ME" "$(member "$A" "$ME" myself,master - 0)" "$B a:1@2,failover-0 slave $A 0 1 1 connected"; tells failover-0:1 PONG; holds expected
  HEIRS=''; fails expected
}

state_failed_over() {
  ENDS=3
  reports "$ME" role:slave master_failover_state:no-failover; holds failed_over
  reports "$ME" role:slave master_failover_state:failover-in-progress; fails failed_over
  reports "$ME" role:master master_failover_state:no-failover; fails failed_over
}

state_outlived() {
  hand_over() { false; }
  as_it_started() { :; }
  as_the_others() { :; }
  echo FAILOVER=manual >"$DEPLOYMENT_HOME/conf/deployment.env"
  reports "$ME" role:master "$KEYS"; reports a:1 role:master; fails outlived
  reports b:1 "$KEYS"; holds outlived
}

state_content() {
  AGREED=$ME failing_over=no doubted=no; holds content
  doubted=yes; fails content
  doubted=no failing_over=yes; fails content
  failing_over=no AGREED=a:1; fails content
}

state_agreed() {
  watches s:1 "$ME" master; holds agreed
  watches t:1 a:1 master; fails agreed
  watches t:1 "$ME" master,failover_in_progress; fails agreed
}

state_failover_under_way() {
  for each in $SENTINELS; do watches "$each" a:1 master,s_down; done; fails failover_under_way
  watches u:1 a:1 master,failover_in_progress; holds failover_under_way
}

state_unanimous() {
  UNMET='sentinel s:1 counts replicas 1, not 2'; holds unanimous
  UNMET='s:1 [sentinel-disagrees]'; fails unanimous
  UNMET='s:1 [clock-set-back]'; fails unanimous
}

state_resigned() {
  PRIMARIES=b:1; for each in $SENTINELS; do watches "$each" a:1 master; done
  reports a:1 role:slave master_host:b master_port:1; holds resigned
  reports a:1 role:slave master_host:c master_port:1; fails resigned
}
