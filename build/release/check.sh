#!/bin/sh
# usage: check.sh TAG
# Fails unless the tag names the version of these sources. Prints that version's section of the changelog.
set -eu
root=$(cd "$(dirname "$0")/../.." && pwd)
[ $# -eq 1 ] || { echo "usage: check.sh TAG" >&2; exit 2; }

version=$(sed -n 's|.*<Version>\(.*\)</Version>.*|\1|p' "$root/Directory.Build.props")
if [ "$1" != "v$version" ]; then
  echo "release: the tag is $1, but Directory.Build.props has the version $version. Tag this commit as v$version" >&2
  exit 1
fi

notes=$(awk -v heading="## $version" '/^## / { inside = $0 == heading; next } inside' "$root/CHANGELOG.md")
[ -n "$notes" ] || { echo "release: CHANGELOG.md has no section \`## $version\`" >&2; exit 1; }
printf '%s\n' "$notes"
