#!/bin/sh
# usage: old-stand-ins.sh list|remove [CACHE_DIRECTORY...]
# Finds stand-ins that an earlier build/pack.sh packed under the official Pulumi ids, in NuGet's global cache by default.
# It recognises them by their description, so it never touches an official package.
set -eu
action=${1:-}
case $action in
  list | remove) shift ;;
  *) echo "usage: old-stand-ins.sh list|remove [CACHE_DIRECTORY...]" >&2; exit 2 ;;
esac
[ $# -gt 0 ] || set -- "$(DOTNET_CLI_UI_LANGUAGE=en dotnet nuget locals global-packages --list | sed -n 's/^.*global-packages: //p')"

for cache; do
  for nuspec in "${cache%/}"/pulumi/*/*.nuspec "${cache%/}"/pulumi.*/*/*.nuspec; do
    grep -qs '<description>A stand-in for the package of this name' "$nuspec" || continue
    [ "$action" = list ] || rm -rf "${nuspec%/*}"
    echo "${nuspec%/*}"
  done
done
