#!/bin/sh
# usage: production.sh [changes|kill] [sentinel|cluster MEBIBYTES]
# Fills the deployments of Pulumi.prod.yaml on this machine, and runs two cases under a steady writer:
#   changes   changes the deployment, and fails if a step fails or loses a write
#   kill      kills a primary that returns at once: without and with failover.fast, and then as plain Redis
# By default it runs both deployments, at full size and at a tenth of it, which needs 16 GiB of memory and 40 GB of disk.
# If REDISINFRA_TEST_CLI names a redisinfra.dll, it measures that CLI and builds nothing, so the tests must be built already.
set -eu
cd "$(dirname "$0")/.."
case ${1:-} in
  changes) tests=A_full_busy && shift ;;
  kill) tests=A_killed && shift ;;
  *) tests='A_full_busy A_killed' ;;
esac
case $#:${1:-} in
  0: | 2:sentinel | 2:cluster) ;;
  *) echo "usage: production.sh [changes|kill] [sentinel|cluster MEBIBYTES]" >&2 && exit 2 ;;
esac

project=tests/RedisInfra.EndToEnd.Tests
sh build/prerequisites.sh prometheus-redis-exporter ip
if [ -z "${REDISINFRA_TEST_CLI:-}" ]; then
  sh build/packages.sh
  sh build/cli.sh
  dotnet build "$project" -v quiet --nologo >&2
fi
cli=$(realpath -e "${REDISINFRA_TEST_CLI:-artifacts/command/redisinfra.dll}")

table=$(mktemp)
trap 'rm -f "$table"' EXIT
tail --follow --pid $$ "$table" &

# measure TOPOLOGY MEBIBYTES
measure() {
  for test in $tests; do
    CI=true TIER=thorough REDISINFRA_TEST_CLI=$cli REDISINFRA_BENCH_LIMIT=${2}Mi REDISINFRA_BENCH_TABLE=$table \
      sh build/server.sh default dotnet test "$project" --no-build --nologo --filter "ProductionTests.${test}_$1" >&2
  done
}

if [ $# -gt 0 ]; then
  measure "$@"
  exit
fi

gibibytes=$(sed -n 's/^ *memory: { limit: \([0-9]*\)Gi.*/\1/p' Pulumi.prod.yaml)
limit=$((${gibibytes:?Pulumi.prod.yaml has no memory limit in Gi} * 1024))
# The cluster grows to 16 nodes, whose limits must fit into this machine.
machine=$(awk '$1 == "MemTotal:" { print int($2 / 1024) }' /proc/meminfo)
cluster_limit=$((machine / 16 < limit ? machine / 16 : limit))

measure sentinel $((limit / 10))
measure sentinel "$limit"
measure cluster $((cluster_limit / 10))
measure cluster "$cluster_limit"
