#!/bin/sh
# Builds the command when a source is newer than it.
set -eu
root=$(cd "$(dirname "$0")/.." && pwd)
built=$root/artifacts/command/redisinfra.dll

current() {
  [ -f "$built" ] && [ -z "$(find "$root/cli" "$root/components" "$root/stacks" "$root/offline" "$root"/Directory.*.props \
    "$root/Directory.Build.targets" "$root/packages.props" \( -name bin -o -name obj \) -prune \
    -o -type f -newer "$built" -print 2>/dev/null)" ]
}

! current || exit 0
mkdir -p "$root/artifacts"
# Of two that begin at once the second takes what the first has built. Not everybody has flock.
! command -v flock >/dev/null || { exec 9>"$root/artifacts/lock" && flock 9; }
! current || exit 0

echo "redisinfra: building"
begun=$(mktemp) log=$(mktemp) new=$root/artifacts/command.new
trap 'rm -f "$begun" "$log"' EXIT
# Away from what others build and test in this checkout; and anew, for a file that stays may be of other packages.
publish() {
  rm -rf "$new"
  dotnet publish "$root/cli/RedisInfra.Cli/RedisInfra.Cli.csproj" -c Release --artifacts-path "$root/artifacts" -o "$new" \
    -p:RunAnalyzers=false -v quiet --nologo "$@" >"$log" 2>&1 9>&-
}
# Compiled ahead it starts a quarter faster; where the compiler for that can't be had, it does without.
publish --use-current-runtime --no-self-contained -p:PublishReadyToRun=true || { ! grep -q 'error CS' "$log" && publish; } || {
  cat "$log" >&2
  exit 1
}
# What was saved meanwhile is newer.
touch -r "$begun" "$new/redisinfra.dll"
rm -rf "${built%/*}"
mv "$new" "${built%/*}"
