#!/bin/sh
# usage: assemble.sh BUILT DIRECTORY
# Turns what compile.sh put into BUILT into the files of a release: the packages, an archive of each CLI, and SHA256SUMS.
set -eu
root=$(cd "$(dirname "$0")/../.." && pwd)
[ $# -eq 2 ] || { echo "usage: assemble.sh BUILT DIRECTORY" >&2; exit 2; }
built=$(cd "$1" && pwd)
[ ! -e "$2" ] || { echo "release: $2 exists, and could hold another release. Remove it" >&2; exit 1; }

template=$(ls "$built"/packages/RedisInfra.Templates.*.nupkg)
version=$(basename "${template##*/RedisInfra.Templates.}" .nupkg)

mkdir -p "$2"
cd "$2"
cp "$built"/packages/* .
for cli in "$built"/cli/*; do
  tar --create --gzip --owner=0 --group=0 --file "redisinfra-$version-${cli##*/}.tar.gz" -C "$cli" . -C "$root" ./LICENSE
done
sums=$(sha256sum -- *)
printf '%s\n' "$sums" >SHA256SUMS
