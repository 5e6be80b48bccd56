#!/bin/sh
# Takes the dashboard screenshot for docs/how-to/monitoring.md. Deploys a sentinel topology with Prometheus on this machine, runs a varying load, and crashes the
# primary half-way through.
# usage: dashboard.sh PICTURE.png [MINUTES]     needs chromium
set -eu

# shellcheck source=bench/project.sh
. "$(dirname "$0")/project.sh"
picture=$(realpath "$1")
minutes=${2:-14}

cat >"$work/Pulumi.local.yaml" <<STACK
config:
  redisinfra:defaults:
    platform: { kind: local }
    memory: { limit: 384Mi }
    monitoring: { enabled: true, prometheus: { enabled: true, port: 17090 } }
  redisinfra:deployments:
    sessions: { topology: { kind: sentinel }, networking: { port: 17000, sentinelPort: 17010 }, monitoring: { port: 17091 } }
STACK
cd "$work"
"$here/../redisinfra" up --skip-drills >up.log || { cat up.log >&2 && exit 1; }
REDISCLI_AUTH=$("$here/../redisinfra" outputs --json --show-secrets | sed -n 's/^ *"password": "\(.*\)",*$/\1/p')
export REDISCLI_AUTH

primary() {
  for port in 17000 17001 17002; do
    [ "$(redis-cli -p "$port" ROLE 2>/dev/null | head -n 1)" != master ] || echo "$port"
  done | head -n 1
}

end=$(($(date +%s) + minutes * 60)) half=$(($(date +%s) + minutes * 30)) round=0
while [ "$(date +%s)" -lt "$end" ]; do
  round=$((round + 1))
  port=$(primary)
  # The password may be on the command line, because the deployment is destroyed after this run.
  [ -z "$port" ] || timeout 60 redis-benchmark -p "$port" -a "$REDISCLI_AUTH" -t set,get,incr,lpush,lpop,hset -n $((1000 + round % 7 * 700)) \
    -c $((5 + round % 5 * 8)) -d 300 -r 60000 -q >/dev/null 2>&1 || :
  if [ "$half" -gt 0 ] && [ "$(date +%s)" -gt "$half" ]; then
    half=0
    "$here/../redisinfra" verify --drill crash >verify.log || :
  fi
  sleep 4
done

chromium --headless --no-sandbox --hide-scrollbars --force-device-scale-factor=1 --window-size=1320,2000 --virtual-time-budget=10000 \
  --screenshot="$picture" "http://127.0.0.1:17090/consoles/redis.html#range=15+min" 2>chromium.log || { tail -n 5 chromium.log >&2 && exit 1; }
