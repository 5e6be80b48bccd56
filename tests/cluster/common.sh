# shellcheck shell=sh disable=SC2034 # the scripts that source this file use its variables
# Names, addresses and small functions that all of the cluster's scripts share.

KUBERNETES_VERSION=1.34.3
NODES="node-1 node-2 node-3${REDISINFRA_TEST_CLUSTER_FOURTH_NODE:+ node-4}"
PAUSE_IMAGE=redisinfra-test/pause:1

fail() { echo "cluster: $*" >&2; exit 1; }

name=${REDISINFRA_TEST_CLUSTER:-default}
case $name in *[!a-z0-9-]*) fail "REDISINFRA_TEST_CLUSTER is '$name'; use lower-case letters, digits and hyphens" ;; esac
state=/var/cache/redisinfra-cluster/$name
cgroup=redisinfra-cluster-$name
locks=/run/redisinfra-cluster-$name
tools=${REDISINFRA_TEST_CLUSTER_TOOLS:-${XDG_CACHE_HOME:-$HOME/.cache}/redisinfra-tests/kubernetes@$KUBERNETES_VERSION}
PATH=$tools/bin:$PATH:/usr/sbin:/sbin

kubectl() { "$state/bin/kubectl" --kubeconfig "$state/kubeconfig" --cache-dir "$state/kubectl-cache" "$@"; }

# await WHAT COMMAND...: repeats the command until it succeeds, and fails after three minutes.
await() {
  awaited=$1 deadline=$(($(date +%s) + 180))
  shift
  until "$@" >/dev/null 2>&1; do
    [ "$(date +%s)" -lt "$deadline" ] || fail "timed out waiting for $awaited"
    sleep 0.3
  done
}

# use_addresses NUMBER: sets the cluster's addresses. It gets one /20 of 198.18.0.0/15, which is reserved for tests (RFC 2544), or a private IPv6 network.
use_addresses() {
  block=$(($1 * 16))
  if [ -e "$state/ipv6" ]; then
    family=-6 everywhere=::/0 forwarding=/proc/sys/net/ipv6/conf/all/forwarding
    network=fd00:18:$block::/48 prefix=fd00:18:$block::
    service_network=fd00:18:$block:8::/112 api_service_address=fd00:18:$block:8::1
    api_server=https://[${prefix}2]:6443
  else
    family=-4 everywhere=0.0.0.0/0 forwarding=/proc/sys/net/ipv4/ip_forward
    network=198.18.$block.0/20 prefix=198.18.$block.
    service_network=198.18.$((block + 8)).0/21 api_service_address=198.18.$((block + 8)).1
    api_server=https://${prefix}2:6443
  fi
  host_address=${prefix}1 control_address=${prefix}2
}
node_address() { echo "${prefix}1${1#node-}"; }
pod_network() {
  if [ "$family" = -6 ]; then echo "fd00:18:$block:${1#node-}::/112"; else echo "198.18.$((block + ${1#node-})).0/24"; fi
}

# set_up_link LINK ADDRESS PEER: configures one end of a point-to-point link.
set_up_link() {
  [ "$family" = -4 ] || echo 0 >"/proc/sys/net/ipv6/conf/$1/accept_dad"
  ip link set "$1" up
  ip address add "$2" dev "$1"
  ip route add "$3" dev "$1"
}

# start_detached NAME COMMAND...: runs a command that outlives the caller, with a log, a pid file and none of the caller's environment.
start_detached() {
  process=$1
  shift
  setsid env -i PATH="$PATH" HOME="$state" REDISINFRA_TEST_CLUSTER="$name" REDISINFRA_TEST_CLUSTER_TOOLS="$tools" "$@" \
    >>"$state/logs/$process.log" 2>&1 </dev/null 7>&- 9>&- &
  echo $! >"$state/$process.pid"
  await "the namespaces of $process" has_own_network $!
}
has_own_network() { [ -e "/proc/$1/ns/net" ] && [ "$(readlink "/proc/$1/ns/net")" != "$(readlink /proc/self/ns/net)" ]; }

# is_running NAME: whether that detached command runs. Its last argument is the state directory, so a process that reuses its ID does not match.
is_running() { [ -f "$state/$1.pid" ] && grep -qszxF "$state" "/proc/$(cat "$state/$1.pid")/cmdline"; }

# in_background NAME COMMAND...: starts the command in the background, with its output in logs/NAME.log.
in_background() {
  log=$state/logs/$1.log
  shift
  "$@" >>"$log" 2>&1 &
}

# The mount points of the cgroup hierarchies: one with cgroup v2, one for each controller with v1.
cgroup_hierarchies() { awk '$3 == "cgroup" || $3 == "cgroup2" { print $2 }' /proc/mounts; }

# Moves this shell into the cgroup of the cluster's own programs, so that they get their share of a busy machine.
join_cgroup() {
  for hierarchy in $(cgroup_hierarchies); do echo $$ >"$hierarchy/$cgroup/system/cgroup.procs"; done
}
