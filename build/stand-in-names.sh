#!/bin/sh
# usage: stand-in-names.sh OFFICIAL_API_DIRECTORY
# Rewrites offline/api/*.names: all official type names of each namespace that exists in a stand-in.
set -eu
official=$(cd "${1:?name the directory with the API listings of the official packages}" && pwd)
cd "$(dirname "$0")/../offline"

# Prints the full name of each top-level type in a listing.
types() {
  sed -nE 's/^([a-z]+ )?(class|struct|enum|interface) ([A-Za-z0-9_.]+(<[^>]*>)?)( .*)?$/\3/p' "$1"
}

# Prints the namespaces that a stand-in declares. Pulumi is written by hand, and the providers are generated.
namespaces() {
  if [ "$1" = Pulumi ]; then
    git grep --untracked -h '^namespace ' -- Pulumi | sed -E 's/^namespace (.*);/\1/'
  else
    types "api/$1.txt" | sed -E 's/\.[^.]*$//'
  fi
}

for listing in api/*.txt; do
  package=$(basename "$listing" .txt)
  [ -f "$official/$package.txt" ] || { echo "stand-in-names: $official/$package.txt is missing" >&2; exit 1; }
  # A namespace's parents can be imported too, so they also need their names.
  { namespaces "$package" | sed 's/^/+/' && types "$official/$package.txt"; } | awk '
    sub(/^\+/, "") { do wanted[$0]; while (sub(/\.[^.]*$/, "")); next }
    { space = $0; sub(/\.[^.]*$/, "", space); if (space in wanted) print }
  ' | LC_ALL=C sort >"api/$package.names"
done
