# shellcheck shell=sh disable=SC2034,SC2317
# Tests of the predicates that decide which of two primaries stays, and whose data is copied first.

state_outranks() {
  LAST=primary AOF_END="$A 100"
  reports a:1 role:master; fails outranks a:1
  echo 'proc-title-template "{title} promoted=20 on host"' >redis.conf; holds outranks a:1
  tells a:1 '{title} promoted=10'; holds outranks a:1
  tells a:1 '{title} promoted=30'; fails outranks a:1
  reports a:1 "master_replid2:$A"; fails outranks a:1
  reports a:1 "master_replid:$A"; holds outranks a:1
  holds outranks silent:1
  EMPTY=yes; fails outranks silent:1
}

state_leads_all_peers() {
  reply=$(fields "$(recorded_entry ip=a port=1)"); fails leads_all_peers "$reply"
  PEERS=a:1; holds leads_all_peers "$reply"
}

state_keep_unreplicated_files() {
  LAST=primary ROLE=a:1 AOF_END="$A 100"
  persistence_on_disk() { echo aof; }
  keep_copy() { echo "$1" && false; }
  reports a:1 "master_replid2:$A" second_repl_offset:101; holds keep_unreplicated_files
  AOF_END="$A 101"; same replaced "$(keep_unreplicated_files)"
  AOF_END='' AOF_REPLID=$A; same replaced "$(keep_unreplicated_files)"
  AOF_END="$B 5"; same damaged "$(keep_unreplicated_files)"
  FAILOVER=sentinel; same damaged "$(keep_unreplicated_files)"
  AOF_END="$A 101"; holds keep_unreplicated_files
  FAILOVER=manual ROLE=silent:1; fails keep_unreplicated_files
  LAST=a:1; holds keep_unreplicated_files
}

state_may_have_own_writes() {
  old=$(fields "master_replid:$A" master_repl_offset:100 "$KEYS")
  new=$(fields "master_replid:$B" "master_replid2:$A" second_repl_offset:101 master_repl_offset:100 "$KEYS")
  fails may_have_own_writes "$old" "$new"
  fails may_have_own_writes "$new" "$old"
  holds may_have_own_writes "$(fields "master_replid:$A" master_repl_offset:130 "$KEYS")" "$new"
  holds may_have_own_writes "$(fields "master_replid:$C" "$KEYS")" "$new"
  fails may_have_own_writes "$(fields "master_replid:$C")" "$new"
}

state_require_no_successor() {
  may_set REFUSED
  PRIMARIES='a:1 b:1'
  reports a:1 "master_replid:$A"
  reports b:1 "master_replid2:$A" second_repl_offset:101 master_repl_offset:100; holds require_no_successor a:1
  reports b:1 "master_replid2:$A" second_repl_offset:101 master_repl_offset:130; fails require_no_successor a:1
  holds require_no_successor b:1
}

state_copy_own_writes() {
  may_set REFUSED
  reports a:1 "master_replid:$A" "$KEYS"; reports b:1 "master_replid:$B"
  request_copy() { :; }; holds copy_own_writes a:1 b:1
  fails copy_own_writes silent:1 b:1
  request_copy() { false; }; fails copy_own_writes a:1 b:1
}

state_may_follow_lost_successor() {
  PRIMARIES=a:1 SILENT=b:1
  replica=$(fields role:slave master_host:b master_port:1 "master_replid:$B" "$KEYS")
  reports a:1 "master_replid2:$B"; fails may_follow_lost_successor "$replica"
  reports a:1 "master_replid:$A"; holds may_follow_lost_successor "$replica"
  SILENT=''; fails may_follow_lost_successor "$replica"
}
