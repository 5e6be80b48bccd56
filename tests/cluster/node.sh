#!/bin/sh
# usage: node.sh start|stop NODE
# Runs in the control plane's namespaces. A node is containerd, a kubelet and kube-proxy in namespaces of their own.
set -eu
# shellcheck source=tests/cluster/common.sh
. "$(dirname "$0")/common.sh"
use_addresses "$(cat "$state/number")"
node=$2
home=$state/$node
address=$(node_address "$node")

start() {
  ! is_running "$node" || return 0
  mkdir -p "$home/lib" "$home/log" "$home/cni"
  start_detached "$node" unshare --net --uts --ipc --mount --propagation slave --pid --fork --kill-child --mount-proc sh "$0" boot "$node" "$state"
  ip link add "$node" type veth peer name eth0 netns "$(cat "$state/$node.pid")"
  set_up_link "$node" "$control_address" "$address"
  ip route add "$(pod_network "$node")" via "$address"
  await "containerd on $node" test -S "$home/containerd.sock"
}

# stop: simulates a power cut. It removes the network link first, so that no peer sees the node's connections close.
stop() {
  is_running "$node" || return 0
  ip link delete "$node"
  kill -KILL "$(cat "$state/$node.pid")"
  rm -f "$state/$node.pid" "$home/containerd.sock"
}

set_up_network() {
  hostname "$node"
  await "the link to the control plane" ip link show eth0
  ip link set lo up
  set_up_link eth0 "$address" "$control_address"
  ip route add default via "$control_address"
  echo 1 >"$forwarding"
  cat >"$home/cni/pods.conflist" <<JSON
{"cniVersion": "1.0.0", "name": "pods", "plugins": [{"type": "ptp",
  "ipam": {"type": "addresses", "dataDir": "/run/cni", "subnet": "$(pod_network "$node")", "routes": [{"dst": "$everywhere"}]}}]}
JSON
}

set_up_mounts() {
  mount -t tmpfs run /run
  mount --bind "$home/lib" /var/lib
  mount --bind "$home/log" /var/log
  # The kubelet writes these sysctls, which are not namespaced, so keep it from changing them for the whole machine.
  for setting in vm/overcommit_memory vm/panic_on_oom kernel/panic kernel/panic_on_oops kernel/keys/root_maxkeys kernel/keys/root_maxbytes; do
    cat "/proc/sys/$setting" >"/run/${setting##*/}"
    mount --bind "/run/${setting##*/}" "/proc/sys/$setting"
  done
  overstate_cpus
  # crun refuses a machine that mounts cgroup v2 beside v1.
  ! mountpoint --quiet /sys/fs/cgroup/unified || umount /sys/fs/cgroup/unified
  mount --make-rshared /
}

# overstate_cpus: makes the kubelet count each CPU of a NUMA node sixteen times, so that the pods' CPU requests fit on a small machine.
overstate_cpus() {
  mount -t tmpfs cpus /sys/devices/system/node
  for copy in $(seq 0 15); do
    numa=/sys/devices/system/node/node$copy
    mkdir "$numa"
    ln -s /sys/devices/system/cpu/cpu[0-9]* "$numa"
    grep MemTotal /proc/meminfo >"$numa/meminfo"
  done
}

start_containerd() {
  cat >"$home/containerd.toml" <<TOML
version = 2
disabled_plugins = ["io.containerd.internal.v1.opt"]
[grpc]
address = "$home/containerd.sock"
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "$PAUSE_IMAGE"
restrict_oom_score_adj = true
disable_apparmor = true
stats_collect_period = 600
# Each probe starts the runtime, and crun takes a fraction of runc's CPU time for that.
[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
runtime_type = "io.containerd.runc.v2"
options = {BinaryName = "crun"}
[plugins."io.containerd.grpc.v1.cri".cni]
bin_dir = "$state/cni"
conf_dir = "$home/cni"
TOML
  in_background "$node-containerd" containerd --config "$home/containerd.toml" --log-level warn
  await containerd test -S "$home/containerd.sock"
}

start_kubelet() {
  cat >"$home/kubelet.yaml" <<YAML
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
containerRuntimeEndpoint: unix://$home/containerd.sock
authentication: {anonymous: {enabled: false}, webhook: {enabled: false}, x509: {clientCAFile: $state/ca.crt}}
authorization: {mode: AlwaysAllow}
tlsCertFile: $state/server.crt
tlsPrivateKeyFile: $state/server.key
clusterDNS: ["$control_address"]
clusterDomain: cluster.local
resolvConf: ""
cgroupRoot: /$cgroup/$node
volumePluginDir: /var/lib/kubelet/flex
makeIPTablesUtilChains: false
failSwapOn: false
oomScoreAdj: 0
# The disk and the memory are the machine's, so their use says nothing about this node, and a deleted image cannot be pulled again.
evictionHard: {memory.available: "0%"}
imageGCHighThresholdPercent: 100
localStorageCapacityIsolation: false
volumeStatsAggPeriod: -1s
# How soon a changed ConfigMap or Secret reaches a pod. The default is a minute.
syncFrequency: 10s
YAML
  in_background "$node-kubelet" kubelet --config "$home/kubelet.yaml" --kubeconfig "$state/kubeconfig" --node-ip "$address" \
    --node-labels "topology.kubernetes.io/zone=zone-$(((${node#node-} - 1) % 3 + 1))" --housekeeping-interval 60s
}

boot() {
  # One thread each: idle Go programs otherwise spend most of their CPU time on waking their other threads.
  export GOMAXPROCS=1 GOGC=200
  join_cgroup
  set_up_network
  set_up_mounts
  start_containerd
  start_kubelet
  in_background "$node-proxy" kube-proxy --kubeconfig "$state/kubeconfig" --proxy-mode nftables --oom-score-adj 0 \
    --conntrack-max-per-core 0 --conntrack-tcp-timeout-established 0 --conntrack-tcp-timeout-close-wait 0
  exec catatonit -P
}

case $1 in
  start) start ;;
  stop) stop ;;
  boot) boot ;;
esac
