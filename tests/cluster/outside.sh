#!/bin/sh
# usage: outside.sh FIRST_HOST DOMAIN COMMAND...
# Runs in new namespaces, as a machine beside the cluster. It has routes only to the Kubernetes nodes and the API server,
# and its DNS has one record: *.DOMAIN leads to node-1. Its address ends in the first free number from FIRST_HOST.
set -eu
# shellcheck source=tests/cluster/common.sh
. "$(dirname "$0")/common.sh"
use_addresses "$(cat "$state/number")"
host=$1 domain=$2
shift 2
router=/proc/$(cat "$state/control-plane.pid")/ns/net

until ip link add eth0 type veth peer name "outside$host" netns "$router" 2>/dev/null; do
  host=$((host + 1))
  [ "$host" -lt 255 ] || fail "cannot create a network link"
done
nsenter --net="$router" ip -batch - <<LINK
link set outside$host up
address add $control_address dev outside$host
route add $prefix$host dev outside$host
LINK
ip link set lo up
set_up_link eth0 "$prefix$host" "$control_address"
for node in $NODES; do ip route add "$(node_address "$node")" via "$control_address"; done
mount -t proc proc /proc

files=$(mktemp -d "$state/outside.XXXXXX")
cat >"$files/Corefile" <<DNS
$domain {
  template IN A {
    answer "{{ .Name }} 60 IN A $(node_address node-1)"
  }
  template IN AAAA {
    rcode NOERROR
  }
}
DNS
echo 'nameserver 127.0.0.1' >"$files/resolv.conf"
mount --bind "$files/resolv.conf" /etc/resolv.conf
in_background outside coredns -conf "$files/Corefile"
await "the DNS server" getent hosts "any.$domain"
"$@"
