#!/bin/sh
# Deploys one row of failover.sh, drills it with `redisinfra verify`, and writes REPORTS/JOB.json and REPORTS/JOB.log. It must run under build/isolate.sh,
# which keeps its ports and firewall rules apart from other rows, and ends its servers.
# usage: failover-row.sh WORK REPORTS REPEATS KEYS JOB TOPOLOGY/PRESET SETTINGS DRILL,...
#   SETTINGS  separated by commas: the detection timeout (ms) and HANDOVER of plain.sh. Sentinel also has the failover timeout (ms), the parallel syncs, and
#             min-replicas-max-lag (s; 0 if writes need no replica). The preset `redisinfra` ignores them, and deploys with its defaults.
#             The preset `fast` does the same, with `failover.fast`.
set -eu

here=$(cd "$(dirname "$0")" && pwd)
work=$1/$5 report=$2/$5.json log=$2/$5.log repeats=$3 keys=$4 row=$6 topology=${6%/*} drills=$8
IFS=, read -r detection handover failover_timeout syncs lag <<SETTINGS
$7
SETTINGS
began=$(date +%s)
# Seconds before a stopped node starts again, which is the least that a scheduler needs.
away=5

report_outcome() {
  if [ -s "$report" ]; then
    echo "$row, $drills: $(($(date +%s) - began)) s" >&3
  else
    { echo "$row, $drills: failed" && tail -n 20 "$log"; } >&3
  fi
}

# node NAME NUMBER KIND: starts a plain server with the configuration on standard input. Each node has an address of its own, so that a partition can tell
# its packets from those of the others.
node() {
  home=$work/$1 host=127.0.0.$((10 + $2)) port=$((17000 + $2))
  mkdir "$home"
  echo "KIND=$3 HOST=$host PORT=$port FIRST_HOST=127.0.0.10 FIRST=17000 SENTINELS='$sentinels' HANDOVER=$handover AWAY=$away" >"$home/facts"
  { printf 'port %s\nbind-source-addr %s\nprotected-mode no\n' "$port" "$host" && cat; } >"$home/conf"
  sh "$here/plain.sh" start "$home"
}

# describe NAME NUMBER KIND ROLE SHARD: adds the node to the JSON for `--targets`.
describe() {
  jq -n --arg name "$1" --arg host "127.0.0.$((10 + $2))" --argjson port $((17000 + $2)) --arg kind "$3" --arg role "$4" --argjson shard "$5" \
    --arg plain "$here/plain.sh" --arg home "$work/$1" '
    def verb($verb): @sh "sh \($plain) \($verb) \($home)";
    {$name, $kind, $role, $host, $port, $shard, control: {crash: verb("crash"), restart: verb("restart"),
      partition: {cut: verb("cut"), join: verb("join"), aside: verb("aside"), means: "iptables"}}}' >>"$work/nodes.json"
}

# data_conf: prints the settings of a data node. If writes need no replica, the delay before a full sync affects no gap, and is removed to save time.
data_conf() {
  printf 'appendonly yes\nsave ""\n'
  if [ "${lag:-0}" -eq 0 ]; then echo 'repl-diskless-sync-delay 0'; else printf 'min-replicas-to-write 1\nmin-replicas-max-lag %s\n' "$lag"; fi
}

start_sentinel() {
  sentinels='17010 17011 17012'
  shape='{"failover": "sentinel", "primaries": 1, "replicasPerPrimary": 2, "sentinels": 3, "quorum": 2}'
  for i in 0 1 2; do
    data_conf | node "node-$i" "$i" data
    describe "node-$i" "$i" data "$([ "$i" -eq 0 ] && echo primary || echo replica)" 0
  done
  for i in 0 1 2; do
    describe "sentinel-$i" "1$i" sentinel sentinel 0
    node "sentinel-$i" "1$i" sentinel <<CONF
sentinel monitor mymaster 127.0.0.10 17000 2
sentinel down-after-milliseconds mymaster $detection
sentinel failover-timeout mymaster $failover_timeout
sentinel parallel-syncs mymaster $syncs
CONF
  done
}

start_cluster() {
  sentinels=''
  shape='{"failover": "cluster", "primaries": 3, "replicasPerPrimary": 1, "slots": 16384}'
  for i in 0 1 2 3 4 5; do
    { data_conf && printf 'cluster-enabled yes\ncluster-node-timeout %s\ncluster-announce-ip 127.0.0.1%s\n' "$detection" "$i"; } |
      node "node-$i" "$i" data
    set -- "$@" "127.0.0.1$i:1700$i"
  done
  redis-cli --cluster create "$@" --cluster-replicas 1 --cluster-yes
  # redis-cli makes the first three nodes the primaries, and assigns the replicas at random.
  for i in 0 1 2; do describe "node-$i" "$i" data primary "$i"; done
  for i in 3 4 5; do describe "node-$i" "$i" data replica $(($(redis-cli -p "1700$i" ROLE | sed -n 3p) - 17000)); done
  # A new primary refuses writes for its first two seconds.
  for i in 0 1 2; do timeout 30 sh -c "until redis-cli -p 1700$i CLUSTER INFO | grep -q cluster_state:ok; do sleep 0.1; done"; done
}

# start_plain: starts the servers and writes targets.json. Only a server with keys gets extra time to stop, because a drill also waits that long for a
# switchover that never comes.
start_plain() {
  "start_$topology"
  jq -s --arg topology "$topology" --argjson shape "$shape" --argjson detection "$detection" --argjson keys "$keys" '
    def timespan: ceil | strftime("%T");
    {name: "bench", $topology, platform: "plain", nodes: ., sentinelMaster: (if $topology == "sentinel" then "mymaster" else null end),
      shape: ($shape + {detection: ($detection / 1000 | timespan), stop: ($keys / 50000 | timespan)})}
    | {bench: tojson}' "$work/nodes.json" >"$work/targets.json"
}

start_redisinfra() {
  case $topology in
    sentinel) nodes='replicas: 2, sentinels: 3' ports='port: 17000, sentinelPort: 17010' ;;
    cluster) nodes='shards: 3, replicasPerShard: 1' ports='port: 17000' ;;
  esac
  cp "$here/../Pulumi.yaml" .
  cat >Pulumi.local.yaml <<STACK
config:
  redisinfra:deployments:
    bench:
      topology: { kind: $topology, $nodes }
      platform: { kind: local }
      networking: { $ports }
STACK
  [ "$keys" -eq 0 ] || echo "      memory: { limit: $((256 + keys / 2000))Mi }" >>Pulumi.local.yaml
  [ "${row#*/}" != fast ] || echo '      failover: { fast: true }' >>Pulumi.local.yaml
  "$here/../redisinfra" up --skip-drills
}

# load_keys OPTION...: writes the keys with redis-cli and those options, in batches that do not block a server. Each hash tag falls in another shard.
load_keys() {
  [ "$keys" -gt 0 ] || return 0
  batches=$(awk -v keys="$keys" 'BEGIN {
    for (first = 0; first < keys; first += 1000) {
      tag = substr("abc", int(3 * first / keys) + 1, 1)
      printf "MSET"
      for (i = first; i < first + 1000 && i < keys; i++) printf " {%s}:%d value-%d", tag, i, i
      print ""
    }
  }' | redis-cli -c -p 17000 "$@" | grep -c '^OK$')
  [ "$batches" -eq $(((keys + 999) / 1000)) ] || { echo "only $batches batches of 1000 keys were loaded" && return 1; }
}

# drill OPTION...: runs the drills. Ignores a failure, because a preset may exceed the drill budgets.
drill() {
  for name in $(echo "$drills" | tr , ' '); do set -- "$@" --drill "$name"; done
  "$here/../redisinfra" verify "$@" --repeat "$repeats" --json "$report" || :
  jq -e '.deployments[].drills != []' "$report" || { rm -f "$report" && return 1; }
}

exec 3>&2 >"$log" 2>&1
trap report_outcome EXIT
rm -f "$report"
mkdir "$work"
cd "$work"
if [ "${row#*/}" = redisinfra ] || [ "${row#*/}" = fast ]; then
  start_redisinfra
  set -- .redisinfra/nodes/local/bench/*/secrets/operator
  (REDISCLI_AUTH=$(cat "$1") && export REDISCLI_AUTH && load_keys --user operator)
  drill
else
  start_plain
  load_keys
  drill --targets "$work/targets.json"
fi
