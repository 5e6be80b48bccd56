#!/bin/sh
# usage: pack.sh [--no-build] [DIRECTORY [PLATFORM...]]
# Packs the CLI, the template and the libraries into DIRECTORY (default: packages), with a CycloneDX SBOM of the CLI.
# For each PLATFORM, such as linux-x64, it also packs a ReadyToRun build of the CLI.
# With the offline set, it also packs the stand-ins as RedisInfra.Offline.*, and every version ends in "offline".
# Those packages are for a closed feed. Do not publish them.
# Projects from the template restore RedisInfra from DIRECTORY, unless the variable DefaultFeed names another feed.
# With --no-build, it packs what ./test has built. Those packages are only for tests.
set -eu
root=$(cd "$(dirname "$0")/.." && pwd)
sh "$root/build/sdk.sh" pack
built=
[ "${1:-}" != --no-build ] || { built=$root/artifacts && shift; }
packages=${1:-$root/packages}
[ $# -eq 0 ] || shift
if [ $# -gt 0 ]; then
  platforms="\"$(printf '%s;' "$@")any\""
  set -- "-p:RuntimeIdentifiers=$platforms" "-p:ToolPackageRuntimeIdentifiers=$platforms"
fi
mkdir -p "$packages"
packages=$(cd "$packages" && pwd)
sh "$root/build/packages.sh"

# A separate artifacts directory leaves this checkout's bin and obj directories alone.
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
DefaultFeed=${DefaultFeed:-$packages} dotnet pack "$root/build/packages.slnf" --output "$work/packed" --artifacts-path "${built:-$work}" -v quiet --nologo \
  ${built:+--no-build} -p:ContinuousIntegrationBuild=true "$@"

cd "$root"
tool=$(ls "$work"/packed/redisinfra.[0-9]*.nupkg)
version=${tool##*/redisinfra.}
dotnet tool restore >/dev/null
dotnet tool run dotnet-CycloneDX -- cli/RedisInfra.Cli/RedisInfra.Cli.csproj --recursive --exclude-dev --disable-package-restore \
  --base-intermediate-output-path "${built:-$work}" --set-name redisinfra --set-version "${version%.nupkg}" \
  --output-format Json --output "$work/packed" --filename redisinfra.bom.json >/dev/null
ls "$work/packed"
mv "$work"/packed/* "$packages"
cat <<EOF

Next, add the packages as a source. Then install the project template, or the CLI as a .NET tool:
  dotnet nuget add source "$packages"
  dotnet new install RedisInfra.Templates
  dotnet tool install --global redisinfra --prerelease --source "$packages"
EOF
