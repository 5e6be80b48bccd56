# shellcheck shell=sh disable=SC2034,SC2317
# Tests of the predicates about one server, and about timeouts.

state_within() { holds within a:1 'b:1 a:1'; fails within a:1 'a:10 ba:1'; fails within '' 'a  b'; }

state_waited() { CLOCK=5; holds waited 5; fails waited 6; }

state_in_time() { DEADLINE=10 CLOCK=9; holds in_time; CLOCK=10; fails in_time; }

state_answers() { fails answers; tells "$ME" NOAUTH; holds answers; }

state_own_info() { fails own_info; reports "$ME" role:master; holds own_info; }

state_check_serving() {
  may_set ANSWER CONDITION
  for word in PONG 'MISCONF a full disk'; do tells "$ME" "$word"; holds check_serving; done
  for word in NOAUTH LOADING ''; do tells "$ME" "$word"; fails check_serving; done
}

state_check_ready() {
  may_set LINK
  reports "$ME" role:slave "$DOWN:3"; holds check_ready
  reports "$ME" role:slave "$DOWN:-1"; fails check_ready
  reports "$ME" role:master loading:0; holds check_ready
  reports "$ME" role:master loading:1; fails check_ready
  NODE_KIND=sentinel; tells "$ME" PONG; holds check_ready
  tells "$ME" NOAUTH; fails check_ready
}

state_server_pid() {
  fails server_pid
  echo $$ >"$NODE_HOME/run/pid"; holds server_pid # its command line has the port
  PORT=65999; fails server_pid
}

state_server_is_gone() { holds server_is_gone; tells "$ME" ''; fails server_is_gone; }

state_has_reply() {
  reports a:1 role:master; holds has_reply a:1
  tells s:1 "$(recorded_pairs sentinel-master)"; holds has_reply s:1
  tells a:1 NOAUTH; fails has_reply a:1
  tells s:1 'user default on nopass' PONG; fails has_reply s:1
  tells a:1 maxmemory 0 PONG; fails has_reply a:1
  tells a:1; fails has_reply a:1
}

state_has_server() {
  fails has_server a:1
  tells a:1 'Protocol error, got "H" as reply type byte'; fails has_server a:1
  tells a:1 NOAUTH; holds has_server a:1
}

state_listens() { fails listens; tells "$ME" ''; holds listens; }

state_is_overload() {
  for condition in busy full; do holds is_overload "$condition"; done
  for condition in serving loading denied refused silent; do fails is_overload "$condition"; done
}

state_is_overloaded() {
  for word in 'BUSY Redis is busy' 'ERR max number of clients reached'; do tells a:1 "$word"; holds is_overloaded a:1; done
  for word in PONG NOAUTH ''; do tells a:1 "$word"; fails is_overloaded a:1; done
}

state_is_paused() {
  fails is_paused a:1
  tells a:1 NOAUTH; fails is_paused a:1
  tells a:1 ''; holds is_paused a:1
  CLI=false; fails is_paused a:1 # a lost host
}

state_primary_has_data() {
  reports a:1 role:slave "$KEYS"; fails primary_has_data
  reports a:1 role:master "$KEYS"; fails primary_has_data # without failover it did not replace this node
  FAILOVER=sentinel; holds primary_has_data
  reports a:1 role:master; fails primary_has_data
  echo 'replicaof a 1' >redis.conf; holds primary_has_data
  FAILOVER=cluster; member "$A" "$ME" myself,master - 0-5 >nodes.conf; fails primary_has_data
  member "$A" "$ME" myself,master - >nodes.conf; holds primary_has_data
}

state_may_kill() {
  for CONDITION in down loading; do holds may_kill; done
  for CONDITION in busy full silent denied refused; do fails may_kill; done
  NODE_KIND=sentinel; holds may_kill
}

state_may_signal() {
  CONDITION=denied; fails may_signal
  echo 'save 60 1' >redis.conf; holds may_signal
  for CONDITION in busy full silent; do fails may_signal; done
}

state_saves_on_sigterm() {
  echo 'save ""' >redis.conf; fails saves_on_sigterm
  echo 'shutdown-on-sigterm save' >redis.conf; holds saves_on_sigterm
}

state_has_current_aof() {
  echo 'appendonly yes' >redis.conf; fails has_current_aof
  touch appendonly.aof; holds has_current_aof
  echo 'appendonly no' >redis.conf; fails has_current_aof
}

state_is_complete() {
  fails is_complete file
  : >file; fails is_complete file 'port '
  lines 'port 1' >file; holds is_complete file 'port '
  printf 'port 1\nbind 127' >file; fails is_complete file 'port '
  lines "$FIRST_LINE" 'port 1' >file; fails is_complete file 'port '
  lines "$FIRST_LINE" 'port 1' "$END_LINE" 'hz 5' >file; holds is_complete file 'port '
}

state_holds_data() { holds holds_data "$(fields db12:keys=1)"; holds holds_data loading:1; fails holds_data "$(fields loading:0)"; }

state_link_is_up() { holds link_is_up master_link_status:up; fails link_is_up master_link_status:down; }

state_never_linked() { holds never_linked "$DOWN:-1"; fails never_linked "$DOWN:1"; fails never_linked role:master; }

state_aof_is_complete() {
  holds aof_is_complete "$(fields aof_enabled:1 aof_last_rewrite_time_sec:-1 aof_last_bgrewrite_status:ok)"
  holds aof_is_complete "$(fields aof_enabled:1 aof_rewrite_in_progress:1 aof_last_rewrite_time_sec:2 aof_last_bgrewrite_status:ok)"
  fails aof_is_complete "$(fields aof_enabled:1 aof_rewrite_in_progress:1 aof_last_rewrite_time_sec:-1 aof_last_bgrewrite_status:ok)"
  fails aof_is_complete "$(fields aof_enabled:1 aof_last_bgrewrite_status:err)"
  fails aof_is_complete "$(fields aof_enabled:0 aof_last_bgrewrite_status:ok)"
}

state_alone_has_data() {
  fails alone_has_data "$(fields role:master)"
  holds alone_has_data "$(fields role:master "$KEYS")"
  fails alone_has_data "$(fields master_link_status:up "$KEYS")"
}

state_safe_elsewhere() {
  fails safe_elsewhere
  reports "$ME" role:master; holds safe_elsewhere
  reports "$ME" master_link_status:down "$KEYS"; fails safe_elsewhere
  reports "$ME" master_link_status:up "$KEYS"; holds safe_elsewhere
}

state_log_in_as_planned() { tells "$ME" default; holds log_in_as_planned; AUTH=yes; fails log_in_as_planned; }

state_accepts_current_login() {
  tells a:1 default; holds accepts_current_login a:1
  AUTH=yes; fails accepts_current_login a:1
  tells a:1 operator; holds accepts_current_login a:1
}

state_log_in_as_operator() {
  may_set OPERATOR
  call() { [ "$OPERATOR" = former ] && echo operator; }
  OPERATOR=planned; fails log_in_as_operator
  echo former >operator; holds log_in_as_operator
}

state_keeps_password() {
  old=$(printf '#%064d' 1 | tr 0 a) new=$(printf '#%064d' 2 | tr 0 a) end=#$(printf %064d 0)
  fails keeps_password shop "shop$old shop$end" "shop$new shop$end"
  holds keeps_password shop "$(password_pairs "user other on $new${NL}user shop on $old ~*")" "$(password_pairs "user shop on $new $old")"
  fails keeps_password shop "$(password_pairs "user shop on $old${NL}user shop2 on $old")" "$(password_pairs "user shop on $new${NL}user shop2 on $old")"
  holds keeps_password monitor "monitor$old" "monitor$new"
}

state_is_replaced_line() { ADDED='maxmemory-policy noeviction'; holds is_replaced_line 'maxmemory-policy allkeys-lru' 1; fails is_replaced_line 'maxmemory 5' 1; }

state_has_old_transport() {
  OLD_TLS=no OLD_AUTH=yes; fails has_old_transport a:1
  tells a:1 NOAUTH; holds has_old_transport a:1
  OLD_AUTH=no; fails has_old_transport a:1
  tells a:1 NOPERM; fails has_old_transport a:1
  tells a:1 default; holds has_old_transport a:1
  OLD_TLS=yes; fails has_old_transport a:1
  tells a:1 'Connection reset by peer'; holds has_old_transport a:1
}
