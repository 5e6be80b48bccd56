# shellcheck shell=sh disable=SC2034,SC2317
# States of a node's files.

LOG=appendonlydir/appendonly.aof

long_ago() { touch -t 200001010000 "$@"; }

# A log as a server begins it.
new_log() {
  mkdir appendonlydir
  printf 'REDIS0009\377\0\0\0\0\0\0\0\0' >$LOG.1.base.rdb
  : >$LOG.1.incr.aof
  lines 'file appendonly.aof.1.base.rdb seq 1 type b' 'file appendonly.aof.1.incr.aof seq 1 type i' >$LOG.manifest
  long_ago appendonlydir/*
}

state_empty() {
  touch redis.conf nodes.conf; holds empty
  for form in dump.rdb appendonly.aof appendonlydir; do touch $form; fails empty; rm $form; done
}

state_as_left() {
  echo keys >dump.rdb; fails as_left
  remember_files; holds as_left
  long_ago "$AT_EASE"; fails as_left
  echo >dump.rdb; touch "$AT_EASE"; fails as_left
}

state_names_all() {
  new_log; touch $LOG.2.incr.aof; holds names_all appendonlydir
  echo write >$LOG.2.incr.aof; fails names_all appendonlydir
  rm $LOG.2.incr.aof; : >$LOG.manifest; fails names_all appendonlydir
}

state_has_all_named() {
  new_log; holds has_all_named appendonlydir
  rm $LOG.1.base.rdb; fails has_all_named appendonlydir
}

state_keyless() {
  new_log; holds keyless appendonlydir
  echo write >$LOG.1.incr.aof; fails keyless appendonlydir
  : >$LOG.1.incr.aof; printf 'REDIS0009\0\1k\1v\377\0\0\0\0\0\0\0\0' >$LOG.1.base.rdb; fails keyless appendonlydir
}

state_hollow() {
  fails hollow
  new_log; holds hollow
  touch $LOG.1.incr.aof; fails hollow
}

state_unlogged() {
  new_log; fails unlogged
  touch "$UNLOGGED"; holds unlogged
  long_ago "$UNLOGGED"; touch $LOG.1.incr.aof; fails unlogged
}

state_snapshot_is_later() {
  new_log; fails snapshot_is_later
  touch dump.rdb; holds snapshot_is_later
  long_ago dump.rdb; touch $LOG.manifest; fails snapshot_is_later
}

state_unfinished() {
  new_log; log=$LOG.manifest invalid="${NL}AOF appendonly.aof.1.incr.aof is not valid"
  holds unfinished "Expected to read 9 bytes, got 2 bytes$invalid"
  holds unfinished "analyzed: size=900, ok_up_to=890, diff=10$invalid"
  fails unfinished "analyzed: size=900, ok_up_to=100, diff=800$invalid"
  fails unfinished "Expected to read 9 bytes, got 2 bytes${NL}AOF appendonly.aof.1.base.aof is not valid"
}

state_cut_short() {
  new_log; fails cut_short
  echo "appendonly.aof.1.base.rdb 18 $A 500" >"$NOTED"; fails cut_short
  echo "appendonly.aof.1.base.rdb 118 $A 500" >"$NOTED"; holds cut_short
  cut_short || :; holds [ "${PLACE-}" = "$A 400" ]
  echo "appendonly.aof.0.base.rdb 118 $A 500" >"$NOTED"; fails cut_short
  echo "appendonly.aof.1.base.rdb 1x8 $A" >"$NOTED"; fails cut_short
}

state_followed_to_the_end() {
  touch dump.rdb
  holds followed_to_the_end role:master
  holds followed_to_the_end "$DOWN:1"
  fails followed_to_the_end "$DOWN:3600"
  fails followed_to_the_end "$DOWN:-1"
}

state_another_has_the_data() {
  DAMAGE='[rdb-damaged]'; touch dump.rdb
  reports a:1 loading:1; reports b:1 role:slave; fails another_has_the_data
  reports b:1 "$DOWN:3600" "$KEYS"; holds another_has_the_data
  DAMAGE='[aof-truncated]'; fails another_has_the_data
  reports b:1 "$DOWN:0" "$KEYS"; holds another_has_the_data
  FAILOVER=cluster; fails another_has_the_data
}

state_reads() { holds reads 9; holds reads ''; fails reads 79; }

state_reads_data() {
  echo 9 >format; holds reads_data .
  echo 79 >format; fails reads_data .
  echo 'replicaof a 1' >redis.conf; holds reads_data .
}

state_followed() {
  member "$A" a:1 myself,master - >nodes.conf; fails followed .
  member "$A" a:1 myself,slave "$B" >nodes.conf; holds followed .
}

state_takes() {
  echo 'timeout 1' >redis.conf; holds takes ./redis.conf
  echo 'timeout never' >redis.conf; fails takes ./redis.conf
  printf '%s\n' 'port 1' 'cluster-enabled yes' >redis.conf; holds takes ./redis.conf
  [ ! -e nodes.conf ] || echo 'a server has started'
}

state_loads_modules() {
  echo 'timeout 1' >redis.conf; holds loads_modules redis.conf
  echo 'loadmodule /none.so' >redis.conf; server=$(installed server); fails loads_modules redis.conf
}

state_saves() {
  touch temp-1.rdb; holds saves
  long_ago temp-1.rdb; fails saves
}

state_renewed() {
  TLS=yes; touch "$SECRETS_DIR/tls.crt" "$SECRETS_DIR/tls.key" "$SECRETS_DIR/ca.crt"
  certificate_sum >tls.sum; fails renewed
  echo another >"$SECRETS_DIR/tls.crt"; holds renewed
}
