# shellcheck shell=sh disable=SC2034,SC2317
# Tests of the code that reads replies, on the recordings in $REPLIES as the server gave them.

state_has_field() { holds has_field "$(recorded primary)" role:master loading:0; fails has_field "$(recorded primary async_loading:1)" loading:1; fails has_field a:10 a:1; }

state_has_attribute() { holds has_attribute "$(recorded_entry)" port=7001; fails has_attribute "$(recorded_entry)" port=700; fails has_attribute "$(recorded_entry)" ort=7001; }

state_is_entry_of() {
  entry=$(follower_entries "$(recorded primary)")
  holds is_entry_of "$entry" 'a:1 127.0.0.1:7001'; fails is_entry_of "$entry" 'a:7001 127.0.0.1:700'
}

state_has_flag() { holds has_flag s_down,master master; fails has_flag s_down,master down; }

state_is_primary() { holds is_primary "$(recorded primary)"; fails is_primary "$(recorded replica)"; fails is_primary ''; }

state_is_replica() { holds is_replica "$(recorded replica)"; fails is_replica "$(recorded primary)"; fails is_replica ''; }

state_is_loading() { fails is_loading "$(recorded replica)"; for name in loading async_loading; do holds is_loading "$(recorded replica $name:1)"; done; }

state_has_history() { fails has_history "$(recorded primary)" "$A"; for name in master_replid master_replid2; do holds has_history "$(recorded primary "$name:$A")" "$A"; done; }

state_is_acknowledging() { holds is_acknowledging "$(recorded_entry)"; fails is_acknowledging "$(recorded_entry lag=10)"; fails is_acknowledging "$(recorded_entry state=wait_bgsave)"; }

# take_sample INFO
take_sample() {
  begin_sample
  echo "$1" >"$WORK/sample"
  while IFS=: read -r name value; do add_to_sample "$name" "${value%"$CR"}"; done <"$WORK/sample"
}

state_check_sample() {
  may_set UNREADABLE_REPORTED
  for name in primary lone-primary replica orphan; do take_sample "$(recorded $name)"; holds check_sample; done
  take_sample "$(recorded primary role:leader)"; fails check_sample
  take_sample "$(recorded primary | sed s/lag=/delay=/)"; fails check_sample
}

# last_sample NAME: sends a recording through the monitor loop twice, and prints what its parts get.
last_sample() (
  CONF_DIR=$NODE_HOME/conf FAILOVER=sentinel FIRST=a:1
  touch "$CONF_DIR/node.env"
  guard_writes() { printf '%s ' "$INFO_ROLE" "$INFO_ACKNOWLEDGED" "$INFO_ASKS" "$INFO_FOLLOWERS"; }
  on_full_server() { :; }
  report_alive() { :; }
  watch_primary() { echo "$2 $3"; }
  watch_link() { :; }
  { recorded "$1" && recorded "$1"; } | watched_fields | watch_samples | tail -n 1
)

# condition_of NAME: prints the condition that a recorded answer to PING shows.
condition_of() { cp "$REPLIES/$1.txt" "$WORK/a:1" && diagnose a:1 && echo "$CONDITION"; }

# count_plan_reads: prints FOLLOWERS/REPLICAS/READS for five samples. Before the fourth, the follower joins the plan.
count_plan_reads() {
  CONF_DIR=$NODE_HOME/conf LATEST_CONF=$WORK/redis.conf KNOWN_NODES=''
  known_nodes() { echo >>"$WORK/reads" && sed -n "s/^PEERS='\(.*\)'/\1/p" "$WORK/node.env"; }
  for plan in a:1 a:1 a:1 'a:1 127.0.0.1:7001' 'a:1 127.0.0.1:7001'; do
    lines "FIRST='a:1'" "PEERS='$plan'" >"$WORK/node.env"
    take_sample "$(recorded primary)"
    printf '%s ' "$INFO_FOLLOWERS/$INFO_ACKNOWLEDGED/$(grep -c '' "$WORK/reads")"
  done
}

check_fields() {
  same 'master 1 no 0  :' "$(last_sample primary)"
  same 'master 0 no 0  :' "$(last_sample lone-primary)"
  same 'slave 0 no 0 up 127.0.0.1:7000' "$(last_sample replica)"
  known_nodes() { echo "$ORDER"; }
  KNOWN_NODES=''; same 'master 0 no 1  :' "$(last_sample primary)"
  same '' "$(online_replicas "$(recorded primary)")"
  FAILOVER=sentinel
  tells "$ME" "$(recorded primary)"; same lost "$(PEERS=a:1 && contact)"
  ORDER="$ORDER 127.0.0.1:7001"; same 'master 1 no 0  :' "$(last_sample primary)"
  tells "$ME" "$(recorded primary)"; same replicas "$(PEERS=a:1 && contact)"
  tells "$ME" "$(cat "$REPLIES/clients.txt" && recorded lone-primary)"; same lost "$(contact)"; same voters "$(SENTINELS=s:1 && contact)"
  same '127.0.0.1:7001 ' "$(online_replicas "$(recorded primary)")"
  holds may_take_over "$(recorded orphan "$DOWN:1")" 127.0.0.1:7000
  holds aof_is_complete "$(recorded primary)"
  same 127.0.0.1:7000 "$(named_by "$(cat "$REPLIES/sentinel-master.txt")")"
  watches s:1 127.0.0.1:7000; observe_sentinels; same '127.0.0.1:7000 0 no' "$NAMED $EPOCH $PRIMARY_DOUBTED"
  cp "$REPLIES/sentinel-vote.txt" "$WORK/s:1"; observe_sentinels 127.0.0.1:7000 s:1; same ' 127.0.0.1:7001/1' "$VOTES"
  same "127.0.0.1:7001 100${NL}127.0.0.1:7001 100" "$(cat "$REPLIES/sentinel-replicas.txt" "$REPLIES/sentinel-replicas.txt" | connected_replicas | cut -d ' ' -f 1,3)"
  holds has_attribute "$(field "$(recorded sentinel-info)" master0)" status=ok
  table=$(cat "$REPLIES/cluster-nodes.txt") owner=$(primary_id_of "$table")
  same "$owner 0-16383" "$(echo "$table" | slots)"
  same node-7011:7011 "$(echo "$table" | grep myself | cut -d ' ' -f 2 | by_name)"
  same "from $owner" "$(records direction node <"$REPLIES/cluster-links.txt" | grep from)"
  holds grep -qx connected "$REPLIES/replica-role.txt"
}

check_messages() {
  for case in full=full full-tls=full busy=busy no-password=denied wrong-ca=denied refused=refused; do same "$case" "${case%=*}=$(condition_of "${case%=*}")"; done
  cp "$REPLIES/refused.txt" "$WORK/$ME"; fails listens; fails has_server "$ME"; holds grep -q refused "$WORK/$ME"
  cp "$REPLIES/plain-to-tls.txt" "$WORK/a:1"; OLD_TLS=yes; holds has_old_transport a:1
  cp "$REPLIES/wrong-ca.txt" "$WORK/a:1"; TLS=yes; holds has_invalid_certificate a:1
  holds grep -q 'trying to SHUTDOWN' "$REPLIES/failed-shutdown.txt"
  load() { :; }
  replace_dead_primary() { echo replaced; }
  for name in closed closed-tls; do same replaced "$(act_on_closed_connection a:1 <"$REPLIES/$name.txt")"; done
}

# rearrange_replies: continues with a copy of the recordings in which the named fields are in reverse order, between new ones.
rearrange_replies() {
  cp -R "$REPLIES" "$NODE_HOME/replies"
  for name in primary lone-primary replica orphan; do
    tac "$REPLIES/$name.txt" | sed 's/^slave0:\(.*\),\(lag=.*\)/slave0:new=1,\2,\1,old-lag=9/' >"$NODE_HOME/replies/$name.txt"
  done
  for name in sentinel-master sentinel-replicas cluster-links; do
    paste - - <"$REPLIES/$name.txt" | tac | tr '\t' '\n' >"$NODE_HOME/replies/$name.txt"
  done
  sed 's/\(.*\) \(idle=.*\)/\2 \1/' "$REPLIES/clients.txt" >"$NODE_HOME/replies/clients.txt"
  REPLIES=$NODE_HOME/replies
}
