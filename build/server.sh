#!/bin/sh
# usage: server.sh SERVER COMMAND...
# Runs a command with that server's programs first on the PATH. All but redis-7.0 need micromamba.
#
#   default                          the server of the default image. A test checks that
#   redis-7.0                        the distribution's, which is that version on Debian 12 and Ubuntu 24.04
#   redis-7.2 redis-8.8 valkey-9.1   conda-forge's
#   PACKAGE=VERSION                  any other from conda-forge
set -eu
root=$(cd "$(dirname "$0")/.." && pwd)
case ${1:?names a server, such as valkey-9.1} in
  default | redis-8.8) package=redis-server=8.8.0 ;;
  redis-7.2) package=redis-server=7.2.11 ;;
  valkey-9.1) package=valkey-server=9.1.0 ;;
  *) package=$1 ;;
esac
shift
home=$root/artifacts/servers/$(echo "$package" | tr '=' -)

# If two calls need the same server, the second waits for the first.
mkdir -p "${home%/*}"
exec 8>"$home.lock"
! command -v flock >/dev/null || flock 8
if [ ! -d "$home/path" ]; then
  programs=/usr/bin
  if [ "$package" != redis-7.0 ]; then
    command -v micromamba >/dev/null || { echo "server: micromamba is missing, which installs $package" >&2; exit 1; }
    echo "server: installing $package"
    rm -rf "$home"
    micromamba create --quiet --yes --prefix "$home" --override-channels --channel conda-forge "$package" >/dev/null
    programs=$home/bin
  fi
  # Link only the server's programs, not those of its dependencies. Valkey also installs redis-* names.
  mkdir -p "$home/path"
  ln -s "$programs"/redis-* "$home/path"
fi
PATH=$home/path:$PATH exec "$@" 8>&-
