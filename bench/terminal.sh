#!/bin/sh
# Records docs/images/terminal.svg, an animation of a terminal that runs `up`, `preview` and `verify` on a local Sentinel deployment.
# usage: terminal.sh
set -eu

if [ "${1-}" = play ]; then
  # run COMMAND...: prints the command after a prompt, as if it were typed, and runs it.
  run() {
    printf '\033[32m$\033[0m %s\n' "$*"
    shift
    "$REDISINFRA" "$@"
    sleep 3
  }
  run redisinfra up
  clear
  run redisinfra preview -c redisinfra:deployments.sessions.redis.io-threads=2
  clear
  "$REDISINFRA" outputs --user shop --library ioredis >redis-connection.cjs
  eval "$("$REDISINFRA" outputs --user shop --format env --show-secrets 2>/dev/null)"
  node shop.cjs &
  trap 'kill $!' EXIT
  run redisinfra verify --drill freeze
  exit
fi

# shellcheck source=bench/project.sh
. "$(dirname "$0")/project.sh"
sh "$here/../build/prerequisites.sh" redis-server termtosvg npm
export REDISINFRA="$here/../redisinfra"
cat >"$work/Pulumi.local.yaml" <<STACK
config:
  redisinfra:deployments:
    sessions:
      topology: { kind: sentinel }
      platform: { kind: local }
      tls: { enabled: true }
      auth: { users: { shop: { keys: ["shop:*"] } } }
      networking: { port: 17000, sentinelPort: 17010 }
STACK
cd "$work"
npm install --silent --ignore-scripts --prefix . ioredis@6.2.0
cat >shop.cjs <<'APPLICATION'
const redis = require("./redis-connection.cjs").connect().on("error", () => {});
setInterval(() => redis.incr("shop:visits").catch(() => {}), 100);
APPLICATION
"$REDISINFRA" preview >/dev/null # builds it
# termtosvg exits when its input ends, so it reads from a FIFO that stays open.
mkfifo input
termtosvg "$here/../docs/images/terminal.svg" -c "sh $here/terminal.sh play" -g 110x32 -m 400 -M 2500 -D 4000 -t window_frame <>input >/dev/null
