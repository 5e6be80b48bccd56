#!/bin/sh
# usage: follow.sh [WRITES_A_SECOND [MILLISECONDS [KEYS]]]
# Follows a plain server for 25 s under mixed writes (default: 20,000 a second). A relay adds a delay (default: 30 ms) to each round trip,
# both to the source and to the deployment. Prints the lag as a client sees it, and the keys that were copied again. Then cuts over,
# and times a strict comparison. The server starts with KEYS further keys of 100 bytes (default: 1,000,000).
# Needs Linux, Redis 8, Node.js, and ports 5000, 5001, 6379 and 6380.
set -eu
# shellcheck source=bench/project.sh
. "$(dirname "$0")/project.sh"
rate=${1:-20000}
delay=${2:-30}
keys=${3:-1000000}
cd "$work"
cat >Pulumi.local.yaml <<YAML
config:
  redisinfra:deployments:
    data: { topology: { kind: standalone }, platform: { kind: local }, memory: { limit: 1Gi } }
YAML
"$here/../redisinfra" up >/dev/null

password=$(cat "$(find .redisinfra/nodes -path '*/secrets/operator' | head -n 1)")
old() { redis-cli -p 5000 "$@"; }
new() { REDISCLI_AUTH=$password redis-cli --user operator -p "$port" "$@"; }

redis-server --port 5000 --bind 127.0.0.1 --save '' --enable-debug-command local --repl-diskless-sync-delay 0 >/dev/null &
started=$!
# shellcheck disable=SC2086 # a list of process IDs
trap 'kill $started 2>/dev/null || :; new CONFIG SET port 6379 >/dev/null || :; finish' EXIT
# The deployment's server makes way, so that a relay can take its address.
port=6379
new CONFIG SET port 6380 >/dev/null
port=6380
node "$here/tunnel/relay.cjs" 127.0.0.1:6380 "$delay" 6379 >/dev/null &
started="$started $!"
node "$here/tunnel/relay.cjs" 127.0.0.1:5000 "$delay" 5001 >/dev/null &
started="$started $!"
until redis-cli -p 5001 PING >/dev/null 2>&1 && redis-cli -p 6379 PING >/dev/null 2>&1; do sleep 0.1; done
old DEBUG POPULATE "$keys" key 100 >/dev/null
old EVAL 'for i = 1, 100000 do redis.call("HSET", "large", i, i) end' 0 >/dev/null

"$here/../redisinfra" import --deployment data --from redis://127.0.0.1:5001 --cut-over-when cut-over >import.log 2>&1 &
import=$!
started="$started $import"
until grep -q 'all keys are copied' import.log; do kill -0 "$import"; sleep 0.1; done

# Each call makes the writes that are due by now, ten at a time. A machine that is too busy makes fewer, so check the total.
write='
  local time = redis.call("TIME")
  local now = time[1] + time[2] / 1e6
  redis.call("SET", "began", now, "NX")
  local seconds = now - redis.call("GET", "began")
  if seconds > 25 then return redis.error_reply("done") end
  local due = seconds * ARGV[1] - (redis.call("GET", "writes") or 0)
  for _ = 1, math.min(due, 5000) / 10 do
    local n = redis.call("INCRBY", "writes", 10) / 10
    redis.call("SET", "page:" .. n % 5000, string.rep("x", 100), "EX", 60)
    redis.call("HSET", "session:" .. n, "user", n)
    redis.call("EXPIRE", "session:" .. n, 3600)
    redis.call("HINCRBYFLOAT", "large", n % 100000 + 1, 0.5)
    redis.call("HEXPIRE", "large", 3600, "FIELDS", 1, n % 100000 + 1)
    redis.call("ZINCRBY", "board:" .. n % 100, 1, n % 7)
    redis.call("ZUNIONSTORE", "total", 2, "board:" .. n % 100, "board:0")
    redis.call(n % 2 == 0 and "LPUSH" or "RPUSH", "jobs", n)
    redis.call("XADD", "events", "MAXLEN", "~", 1000, "*", "n", n)
  end'
cpu_ticks() { awk '{ print $14 + $15 }' "/proc/$import/stat"; }
ticks=$(cpu_ticks)
old CONFIG RESETSTAT >/dev/null
old -e -r -1 -i 0.005 EVAL "$write" 0 "$rate" >/dev/null 2>&1 &
writer=$!
started="$started $writer"
while sleep 1 && kill -0 "$writer" 2>/dev/null; do
  copied=$(new GET writes)
  printf '%s ' $((($(old GET writes) - ${copied:-0}) * 1000 / rate))
done
echo 'ms behind'
echo "$(old GET writes) writes; $(old INFO commandstats | grep '^cmdstat_dump' || echo 'no key was copied again'); load $(cut -d' ' -f1 /proc/loadavg)"
echo "the import used $((($(cpu_ticks) - ticks) * 1000 / $(getconf CLK_TCK))) ms of CPU"
echo now >cut-over
wait "$import" || :
cat import.log
[ "$(old GET writes)" = "$(new GET writes)" ]
began=$(date +%s)
"$here/../redisinfra" compare --deployment data --from redis://127.0.0.1:5001
echo "the comparison took $(($(date +%s) - began)) s"
