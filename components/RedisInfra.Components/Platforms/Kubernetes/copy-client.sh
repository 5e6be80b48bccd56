#!/bin/sh
# usage: copy-client.sh DIRECTORY
# Copies this image's client for the verifier, whose image has none. The libraries and the loader come along, because that image is another distribution.
set -eu
client=$(readlink -f "$(command -v redis-cli || command -v valkey-cli)")
mkdir -p "$1/lib"
cp -f "$client" "$1/lib/client"
loader=
for file in $(ldd "$client" || :); do
  case $file in /*) cp -fL "$file" "$1/lib" ;; esac
  case $file in /*/ld-*) loader="$1/lib/${file##*/} --library-path $1/lib" ;; esac
done
printf '#!/bin/sh\nexec %s %s "$@"\n' "$loader" "$1/lib/client" >"$1/redis-cli"
chmod +x "$1/redis-cli"
