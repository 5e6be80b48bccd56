# shellcheck shell=sh disable=SC2034,SC2317
# Tests of the predicates about a node's files.

AOF=appendonlydir/appendonly.aof

long_ago() { touch -t 200001010000 "$@"; }

# new_aof: creates the empty AOF of a new server.
new_aof() {
  mkdir appendonlydir
  printf 'REDIS0009\377\0\0\0\0\0\0\0\0' >$AOF.1.base.rdb
  : >$AOF.1.incr.aof
  lines 'file appendonly.aof.1.base.rdb seq 1 type b' 'file appendonly.aof.1.incr.aof seq 1 type i' >$AOF.manifest
  long_ago appendonlydir/*
}

state_should_load_strictly() {
  echo 12345 >dump.rdb; fails should_load_strictly
  LARGE_DATA_BYTES=6; holds should_load_strictly
  echo 'replicaof a 1' >redis.conf; fails should_load_strictly
  echo 'aof-load-truncated no' >redis.conf; fails should_load_strictly
}

state_has_no_data_files() {
  touch redis.conf nodes.conf; holds has_no_data_files
  for form in dump.rdb appendonly.aof appendonlydir; do touch $form; fails has_no_data_files; rm $form; done
}

state_unchanged_since_clean_stop() {
  echo keys >dump.rdb; fails unchanged_since_clean_stop
  remember_files; holds unchanged_since_clean_stop
  long_ago "$CLEAN_STOP_RECORD"; fails unchanged_since_clean_stop
  echo >dump.rdb; touch "$CLEAN_STOP_RECORD"; fails unchanged_since_clean_stop
}

state_manifest_is_complete() {
  new_aof; touch $AOF.2.incr.aof; holds manifest_is_complete appendonlydir
  echo write >$AOF.2.incr.aof; fails manifest_is_complete appendonlydir
  rm $AOF.2.incr.aof; : >$AOF.manifest; fails manifest_is_complete appendonlydir
}

state_has_manifest_files() {
  new_aof; holds has_manifest_files appendonlydir
  rm $AOF.1.base.rdb; fails has_manifest_files appendonlydir
}

state_aof_has_no_keys() {
  new_aof; holds aof_has_no_keys appendonlydir
  echo write >$AOF.1.incr.aof; fails aof_has_no_keys appendonlydir
  : >$AOF.1.incr.aof; printf 'REDIS0009\0\1k\1v\377\0\0\0\0\0\0\0\0' >$AOF.1.base.rdb; fails aof_has_no_keys appendonlydir
}

state_aof_is_initial() {
  fails aof_is_initial
  new_aof; holds aof_is_initial
  touch $AOF.1.incr.aof; fails aof_is_initial
}

state_aof_is_outdated() {
  new_aof; fails aof_is_outdated
  touch "$TEMP_AOF"; holds aof_is_outdated
  long_ago "$TEMP_AOF"; touch $AOF.1.incr.aof; fails aof_is_outdated
}

state_snapshot_is_later() {
  new_aof; fails snapshot_is_later
  touch dump.rdb; holds snapshot_is_later
  long_ago dump.rdb; touch $AOF.manifest; fails snapshot_is_later
}

state_snapshot_covers_aof() {
  new_aof; echo write >$AOF.1.incr.aof; touch dump.rdb; written=$(date -r $AOF.1.incr.aof +%s)
  AOF_END="$A 190" AOF_BYTES_LOST=-90; holds snapshot_covers_aof 100 "$written"
  fails snapshot_covers_aof 99 "$written"
  fails snapshot_covers_aof 100 $((written - 1))
  fails snapshot_covers_aof 100 ''
  EMPTY=yes; fails snapshot_covers_aof 100 "$written"
  EMPTY=no DATA_END=$AOF_END; fails snapshot_covers_aof 100 "$written"
  DATA_END='' AOF_END=''; holds snapshot_covers_aof 100 "$written"
  long_ago dump.rdb; fails snapshot_covers_aof 100 "$written"
}

state_replays_by_the_clock() {
  holds replays_by_the_clock "$(lines aof_enabled:1 db0:keys=1,expires=0,avg_ttl=0,subexpiry=0)"
  fails replays_by_the_clock "$(lines aof_enabled:0 db0:keys=1,expires=0,avg_ttl=0,subexpiry=0)"
  fails replays_by_the_clock "$(lines aof_enabled:1 db0:keys=1,expires=0,avg_ttl=0,keys_with_volatile_items=1)"
}

state_aof_may_replay_wrongly() {
  new_aof; own=$(lines aof_enabled:1 db0:keys=1,subexpiry=0)
  printf '%s\r\n' HSET hpersistent >$AOF.1.incr.aof; fails aof_may_replay_wrongly "$own"
  holds aof_may_replay_wrongly "$own${NL}db1:keys=1,subexpiry=1"
  for name in hpersist HPEXPIREAT HSETEX; do printf '%s\r\n' $name >$AOF.2.incr.aof; holds aof_may_replay_wrongly "$own"; done
  fails aof_may_replay_wrongly "$(lines aof_enabled:1 db0:keys=1)"
  # A search that times out.
  rm $AOF.2.incr.aof; mkfifo $AOF.2.incr.aof; AOF_SEARCH_SECONDS=0.1; holds aof_may_replay_wrongly "$own"
}

state_has_requested_snapshot() {
  new_aof; echo write >$AOF.1.incr.aof; long_ago $AOF.1.incr.aof "$SNAPSHOT_REQUEST"
  AOF_END="$A 100" AOF_BYTES_LOST=0; fails has_requested_snapshot
  printf 'REDIS0009\372\005ctime\012%s\377\0\0\0\0\0\0\0\0' "$(date +%s)" >dump.rdb; holds has_requested_snapshot
  touch -t 210001010000 $AOF.1.incr.aof; fails has_requested_snapshot
  long_ago $AOF.1.incr.aof; touch -t 210001010000 "$SNAPSHOT_REQUEST"; fails has_requested_snapshot
  long_ago "$SNAPSHOT_REQUEST"; head -c 27 dump.rdb >shortened; mv shortened dump.rdb; fails has_requested_snapshot
}

state_primary_continues_from() {
  ROLE=a:1; fails primary_continues_from "$A" 100
  reports a:1 "master_replid:$A" repl_backlog_active:1 repl_backlog_first_byte_offset:101
  holds primary_continues_from "$A" 100
  fails primary_continues_from "$A" 99
  fails primary_continues_from "$B" 100
  ROLE=primary; fails primary_continues_from "$A" 100
}

state_can_resume_from_snapshot() {
  new_aof; echo write >$AOF.1.incr.aof; long_ago $AOF.1.incr.aof
  PERSISTENCE_MODE=both ROLE=a:1 AOF_END='' CONF_DIR=$NODE_HOME/conf
  reports a:1 "master_replid:$A" repl_backlog_active:1 repl_backlog_first_byte_offset:1
  fails can_resume_from_snapshot
  printf 'REDIS0009\372\005ctime\012%s\372\007repl-id\050%s\372\013repl-offset\003100\377\0\0\0\0\0\0\0\0' "$(date +%s)" "$A" >dump.rdb
  holds can_resume_from_snapshot
  PERSISTENCE_MODE=aof; fails can_resume_from_snapshot
  PERSISTENCE_MODE=both; head -c 94 dump.rdb >shortened; mv shortened dump.rdb
  same "$A 100" "$(end_of_snapshot)"
  fails can_resume_from_snapshot
}

state_aof_ends_mid_write() {
  new_aof; invalid="${NL}AOF appendonly.aof.1.incr.aof is not valid"
  holds aof_ends_mid_write $AOF.manifest "Expected to read 9 bytes, got 2 bytes$invalid"
  holds aof_ends_mid_write $AOF.manifest "analyzed: size=900, ok_up_to=890, diff=10$invalid"
  fails aof_ends_mid_write $AOF.manifest "analyzed: size=900, ok_up_to=100, diff=800$invalid"
  for garbage in 'AOF appendonly.aof.1.incr.aof format error' "0x 37a: Expected prefix '\$', got: 'z'"; do
    fails aof_ends_mid_write $AOF.manifest "$garbage${NL}analyzed: size=900, ok_up_to=890, diff=10$invalid"
  done
  fails aof_ends_mid_write $AOF.manifest "Expected to read 9 bytes, got 2 bytes${NL}AOF appendonly.aof.1.base.aof is not valid"
}

state_aof_is_truncated() {
  new_aof; read_aof_record; fails aof_is_truncated
  echo "appendonly.aof.1.base.rdb 18 $A 500" >"$AOF_RECORD"; read_aof_record; fails aof_is_truncated
  echo "appendonly.aof.1.base.rdb 118 $A 500" >"$AOF_RECORD"; read_aof_record; holds aof_is_truncated
  holds [ "${AOF_END-}" = "$A 400" ]
  echo "appendonly.aof.0.base.rdb 118 $A 500" >"$AOF_RECORD"; read_aof_record; fails aof_is_truncated
  echo "appendonly.aof.1.base.rdb 1x8 $A" >"$AOF_RECORD"; read_aof_record; fails aof_is_truncated
}

state_has_kept_page_cache() {
  horizon() { echo "$1" >"$AOF_RECORD" && read_aof_record && echo "$AOF_HORIZON"; }
  new_aof; read_boot_id; touch "$AOF_RECORD"
  holds has_kept_page_cache "$BOOT_ID"; fails has_kept_page_cache 0-a; fails has_kept_page_cache -
  touch -t 202001010000 "$AOF_RECORD"; fails has_kept_page_cache "$BOOT_ID"
  same 1532 "$(horizon "appendonly.aof.1.base.rdb 17 $A 500 7 $BOOT_ID")"
  same 515 "$(horizon "appendonly.aof.1.base.rdb 17 $A 500 7 0-a")"
  same '' "$(horizon "appendonly.aof.1.base.rdb 17 $A 500")"
  same 500 "$(horizon "appendonly.aof.0.base.rdb 17 $A 500 7 0-a")"
  same '' "$(horizon "appendonly.aof.0.base.rdb 17 $A 500 7 $BOOT_ID")"
  measure_unstored first 100; measure_unstored first 500; measure_unstored second 9000; same 300 "$UNSTORED"
}

state_peer_has_all_writes() {
  touch dump.rdb
  holds peer_has_all_writes role:master
  holds peer_has_all_writes "$DOWN:1"
  fails peer_has_all_writes "$DOWN:3600"
  fails peer_has_all_writes "$DOWN:-1"
}

state_find_peer_with_data() {
  may_set LOADING
  DAMAGE='[rdb-damaged]'; touch dump.rdb
  reports a:1 loading:1; reports b:1 role:slave; fails find_peer_with_data
  reports b:1 "$DOWN:3600" "$KEYS"; holds find_peer_with_data
  DAMAGE='[aof-truncated]'; fails find_peer_with_data
  reports b:1 "$DOWN:0" "$KEYS"; holds find_peer_with_data
  FAILOVER=cluster; fails find_peer_with_data
}

state_can_read_rdb_version() { holds can_read_rdb_version 9; holds can_read_rdb_version ''; fails can_read_rdb_version 79; }

state_can_start_from() {
  echo 9 >format; holds can_start_from .
  echo 79 >format; fails can_start_from .
  echo 'replicaof a 1' >redis.conf; holds can_start_from .
}

state_was_replica() {
  member "$A" a:1 myself,master - >nodes.conf; fails was_replica .
  member "$A" a:1 myself,slave "$B" >nodes.conf; holds was_replica .
  member "$A" a:1 myself,slave,nofailover "$B" >nodes.conf; holds was_replica .
}

state_accepts_conf() {
  echo 'timeout 1' >redis.conf; holds accepts_conf ./redis.conf
  echo 'timeout never' >redis.conf; fails accepts_conf ./redis.conf
  printf '%s\n' 'port 1' 'cluster-enabled yes' >redis.conf; holds accepts_conf ./redis.conf
  [ ! -e nodes.conf ] || echo 'a server has started'
}

state_loads_modules() {
  echo 'timeout 1' >redis.conf; holds loads_modules redis.conf
  echo 'loadmodule /none.so' >redis.conf; fails loads_modules redis.conf
}

state_is_saving() {
  touch temp-1.rdb; holds is_saving
  long_ago temp-1.rdb; fails is_saving
}

state_has_invalid_certificate() {
  TLS=yes
  tells a:1 'Could not connect to Redis at a:1: SSL_connect failed: certificate verify failed'; holds has_invalid_certificate a:1
  tells b:1 'NOAUTH Authentication required.'; fails has_invalid_certificate b:1
  TLS=''; fails has_invalid_certificate a:1
}

state_is_certificate_error() {
  holds is_certificate_error 'Error: Connection reset by peer'
  holds is_certificate_error 'Could not connect to Redis at a:1: SSL_connect failed: tlsv1 alert unknown ca'
  fails is_certificate_error 'Could not connect to Redis at a:1: SSL_connect failed: Connection reset by peer'
  fails is_certificate_error ''
}

state_find_peer_of_other_ca() {
  TLS=yes PEERS=a:1
  tells a:1 'NOAUTH Authentication required.'; fails find_peer_of_other_ca
  PEERS='a:1 b:1'
  tells b:1 'Error: Server closed the connection'; holds find_peer_of_other_ca
}

state_certificate_changed() {
  TLS=yes; touch "$SECRETS_DIR/tls.crt" "$SECRETS_DIR/tls.key" "$SECRETS_DIR/ca.crt"
  certificate_sum >tls.sum; fails certificate_changed
  echo another >"$SECRETS_DIR/tls.crt"; holds certificate_changed
}
