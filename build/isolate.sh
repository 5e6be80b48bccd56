#!/bin/sh
# usage: isolate.sh COMMAND...
# Runs a command in network, process and mount namespaces of its own. It has all loopback ports to itself, cannot reach any other
# network, and every process that it starts ends with it. `isolate.sh true` succeeds if this user may create such namespaces.
set -eu
PATH=$PATH:/usr/sbin:/sbin
# No public CA is of use without a network, and .NET would parse them all before its first TLS handshake.
export SSL_CERT_FILE=/dev/null SSL_CERT_DIR=/dev/null

user=
if [ "$(id -u)" -ne 0 ]; then
  # A user namespace grants the capabilities for the setup. The command itself runs without them.
  user='--user --map-current-user --keep-caps'
  set -- setpriv --ambient-caps=-all --inh-caps=-all "$@"
fi
# The shell stays as process 1 to reap the servers that detach from their parents.
# shellcheck disable=SC2086 # a list of options
exec unshare $user --net --pid --fork --kill-child --mount-proc sh -c 'ip link set lo up && "$@"; exit $?' sh "$@"
