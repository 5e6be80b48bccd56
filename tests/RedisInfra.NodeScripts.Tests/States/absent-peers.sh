# shellcheck shell=sh disable=SC2034,SC2317
# Tests of the wait for peers that do not answer.

state_has_own_files() {
  holds has_own_files
  DATA_END="$A 5"; holds has_own_files
  DATA_END=nothing; fails has_own_files
  AOF_END="$A 5"; holds has_own_files
  AOF_BYTES_LOST=1; fails has_own_files
  AOF_BYTES_LOST=0 EMPTY=yes; fails has_own_files
}

state_needs_missing() {
  MISSING=a:1; fails needs_missing
  EMPTY=yes; holds needs_missing
  WAIT_FOR_LATEST=no; fails needs_missing
  WAIT_FOR_LATEST='' PERSISTENCE_MODE=none; fails needs_missing
  PERSISTENCE_MODE=rdb MISSING=removed:1; fails needs_missing
}

state_await_consent() {
  may_set ABSENT AWAITED WAITS_FOR
  MISSING='' WAITS_FOR=''; holds await_consent
  MISSING=a:1 CLOCK=86400; fails await_consent
  FIRST=$ME; give_consent; fails await_consent
  CLOCK=86403; holds await_consent
  tells a:1 'BUSY Redis is busy'; fails await_consent
  rm "$WORK/a:1"; end_start_wait; fails await_consent
  same '' "$(describe_wait)"
  await_consent || report_wait
  same 1 "$(describe_wait | grep -c 'a:1.*\[awaiting-peer\]')"
  touch -t 202001010000 "$WAIT_RECORD"; same '' "$(describe_wait)"
}

state_rule_out_successor() {
  may_set ABSENT AWAITED WAITS_FOR
  FIRST=$ME FOLLOWERS='' MISSING=''; holds rule_out_successor
  MISSING=b:1 CLOCK=86400; fails rule_out_successor
  FOLLOWERS=a:1; reports a:1 role:slave "$DOWN:-1"; fails rule_out_successor
  reports a:1 role:slave "$DOWN:5"; holds rule_out_successor
  FOLLOWERS=''; echo 'proc-title-template "{title} promoted=5"' >redis.conf; holds rule_out_successor
  rm "$WORK/a:1"; MISSING=$PEERS; fails rule_out_successor
  WAIT_FOR_LATEST=no; holds rule_out_successor
  CLOCK=0; fails rule_out_successor
}

state_ran_alone() {
  fails ran_alone
  echo "$ORDER" >peers; fails ran_alone
  echo "$ME" >peers; holds ran_alone
  touch -t 202001010000 followed; holds ran_alone
  touch -t 201901010000 peers; fails ran_alone
}

state_do_without_replicas() {
  may_set ABSENT AWAITED WAITS_FOR
  { member "$A" "$ME" myself,master - 0-9; member "$B" a:1 slave "$A"; } >nodes.conf
  FORMER_ID=$A EMPTY=yes MISSING=a:1 CLOCK=86400; fails do_without_replicas
  tells b:1 "$(member "$A" "$ME" master,fail - 0-9; member "$B" a:1 slave,fail "$A")"; fails do_without_replicas
  tells b:1 "$(member "$A" "$ME" master,fail -; member "$B" a:1 master,fail - 0-9)"; holds do_without_replicas
}
