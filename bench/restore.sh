#!/bin/sh
# usage: restore.sh [KEYS]
# Restores KEYS short keys (default: 1,000,000) into a standalone, and sends the same keys with `redis-cli --pipe`, three times each.
# Needs GNU time, and port 6379.
set -eu
# shellcheck source=bench/project.sh
. "$(dirname "$0")/project.sh"
keys=${1:-1000000}
cd "$work"
cat >Pulumi.local.yaml <<YAML
config:
  redisinfra:deployments:
    data: { topology: { kind: standalone }, platform: { kind: local }, auth: { enabled: false }, memory: { limit: 4Gi }, backup: { to: { directory: backups } } }
YAML
"$here/../redisinfra" up >/dev/null
seq "$keys" | awk '{ printf "*3\r\n$3\r\nSET\r\n$%d\r\nkey:%s\r\n$%d\r\nvalue:%s\r\n", length($1) + 4, $1, length($1) + 6, $1 }' >commands

# measure NAME COMMAND...: fills the emptied server with the command.
measure() {
  name=$1
  shift
  redis-cli FLUSHALL SYNC >/dev/null
  env time -f "$name: %e s, %U s of CPU, %M kB" "$@" >/dev/null
  [ "$(redis-cli DBSIZE)" = "$keys" ]
}

for _ in 1 2 3; do
  measure pipe redis-cli --pipe <commands
  [ -d backups ] || "$here/../redisinfra" backup >/dev/null
  measure restore "$here/../redisinfra" restore --deployment data
done
