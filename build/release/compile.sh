#!/bin/sh
# usage: compile.sh DIRECTORY FEED PLATFORM...
# Puts the packages into DIRECTORY/packages, and a self-contained CLI for each PLATFORM, such as linux-x64, into DIRECTORY/cli/PLATFORM.
# Projects from the template restore RedisInfra from FEED.
set -eu
root=$(cd "$(dirname "$0")/../.." && pwd)
[ $# -ge 3 ] || { echo "usage: compile.sh DIRECTORY FEED PLATFORM..." >&2; exit 2; }
built=$1 feed=${2:?the feed is empty}
shift 2
[ ! -e "$built" ] || { echo "release: $built exists, and could hold another build. Remove it" >&2; exit 1; }

DefaultFeed=$feed sh "$root/build/pack.sh" "$built/packages" "$@"

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
for platform; do
  dotnet publish "$root/cli/RedisInfra.Cli/RedisInfra.Cli.csproj" -c Release -p:SelfContainedFor="$platform" \
    --artifacts-path "$work" --output "$built/cli/$platform" -v quiet --nologo -p:ContinuousIntegrationBuild=true
done
