#!/bin/sh
# usage: publish.sh TAG DIRECTORY FEED
# Pushes the packages in DIRECTORY to FEED, a NuGet URL or a folder, and attaches all its files to a new GitHub release.
# dotnet reads the feed's key from NUGET_API_KEY, and gh its token from GH_TOKEN. After a failure, run it again.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
[ $# -eq 3 ] || { echo "usage: publish.sh TAG DIRECTORY FEED" >&2; exit 2; }
tag=$1 version=${1#v} feed=${3:?the feed is empty}
notes=$(sh "$here/check.sh" "$tag")
directory=$(cd "$2" && pwd)

if [ -d "$feed" ]; then
  feed=$(cd "$feed" && pwd)
  # Packages that were built on the stand-ins cannot run `pulumi up`, so only a folder may get them.
  [ ! -f "$directory/redisinfra.$version-offline.nupkg" ] || version=$version-offline
fi
tool=$directory/redisinfra.$version.nupkg
template=$directory/RedisInfra.Templates.$version.nupkg
if [ ! -f "$tool" ]; then
  echo "release: $directory has no packages of version $version. Build them from this commit, with PULUMI_PACKAGES=official" >&2
  exit 1
fi
(cd "$directory" && sha256sum --check --quiet SHA256SUMS)

# People install the tool and the template, so those go last, when everything that they refer to is there.
set --
for package in "$directory"/*.nupkg; do
  [ "$package" = "$tool" ] || [ "$package" = "$template" ] || set -- "$@" "$package"
done
dotnet nuget push "$@" "$tool" "$template" --source "$feed" --skip-duplicate

printf '%s\n' "$notes" | gh release create "$tag" --verify-tag --title "RedisInfra $version" --notes-file - "$directory"/*
