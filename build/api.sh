#!/bin/sh
# Writes each assembly's public members to its PublicAPI.Shipped.txt, so that a change of them shows in the diff.
set -eu
root=$(cd "$(dirname "$0")/.." && pwd)
log=$(mktemp)
trap 'rm -f "$log"' EXIT

for api in "$root"/*/*/PublicAPI.Shipped.txt; do echo '#nullable enable' >"$api"; done
if ! DOTNET_CLI_UI_LANGUAGE=en dotnet build "$root/build/packages.slnf" -c Release --artifacts-path "$root/artifacts" -v quiet --nologo \
  -p:RunAnalyzers=true -p:CollectNewApi=true >"$log" 2>&1; then
  grep -v 'warning RS0016' "$log" >&2
  echo "api: the build failed, and the lists are empty. Fix it, and run this script again" >&2
  exit 1
fi

sed -nE "s/.* RS0016: Symbol '(.*)' is not part of the declared .* \[(.*)\/[^/]*\]\$/\2	\1/p" "$log" | LC_ALL=C sort -u \
  | while IFS='	' read -r project symbol; do printf '%s\n' "$symbol" >>"$project/PublicAPI.Shipped.txt"; done
