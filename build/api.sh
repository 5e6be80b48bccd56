#!/bin/sh
# usage: api.sh [PROJECT]
# Adds new public members (RS0016) to PublicAPI.Unshipped.txt, for PROJECT and the projects it uses, or for all packages.
# It never drops a line: a removed or changed member (RS0017) fails this script as it fails ./test. See docs/reference/compatibility.md.
set -eu
root=$(cd "$(dirname "$0")/.." && pwd)
log=$(mktemp)
trap 'rm -f "$log"' EXIT

if ! DOTNET_CLI_UI_LANGUAGE=en dotnet build "${1:-$root/build/packages.slnf}" -v quiet --nologo --no-incremental -p:RunAnalyzers=true -p:CollectNewApi=true >"$log" 2>&1; then
  grep -v 'warning RS0016' "$log" >&2
  if grep -q 'error RS0017' "$log"; then
    echo "api: a public member was removed or changed. Restore it, and add the new one beside it: docs/reference/compatibility.md" >&2
  fi
  exit 1
fi

sed -nE "s/.* RS0016: Symbol '(.*)' is not part of the declared .* \[(.*)\/[^/]*\]\$/\2	\1/p" "$log" | sort -u \
  | while IFS='	' read -r project symbol; do
    api=$project/PublicAPI.Unshipped.txt
    {
      echo '#nullable enable'
      { sed '/^#nullable enable$/d' "$api" && printf '%s\n' "$symbol"; } | LC_ALL=C sort -u
    } >"$api.new"
    mv "$api.new" "$api"
    printf 'api: added %s\n' "$symbol"
  done
