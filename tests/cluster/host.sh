# shellcheck shell=sh disable=SC2154 # common.sh sets the variables
# Prepares this machine for the test cluster: installs programs, and creates the cgroups and one network link.

install_programs() {
  sh "$here/../../build/prerequisites.sh" containerd crun nft ip catatonit openssl curl
  mkdir -p "${tools%/*}"
  (
    flock 8
    [ ! -e "$tools/installed" ] || exit 0
    command -v micromamba >/dev/null || fail "micromamba is missing, which installs Kubernetes from conda-forge"
    echo "cluster: installing Kubernetes $KUBERNETES_VERSION"
    rm -rf "$tools"
    micromamba create --quiet --yes --prefix "$tools" --override-channels --channel conda-forge \
      "kubernetes-server=$KUBERNETES_VERSION" "kubernetes-node=$KUBERNETES_VERSION" "kubernetes-client=$KUBERNETES_VERSION" \
      etcd=3.4.16 coredns=1.8.4 cni-plugins=1.3.0 jq >/dev/null
    touch "$tools/installed"
  ) 8>"$tools.lock"
}

create_cgroups() {
  for hierarchy in $(cgroup_hierarchies); do
    for group in '' system $NODES; do
      directory=$hierarchy/$cgroup${group:+/$group}
      if [ -e "$hierarchy/cgroup.subtree_control" ]; then
        sed 's/[^ ][^ ]*/+&/g' "${directory%/*}/cgroup.controllers" >"${directory%/*}/cgroup.subtree_control"
      fi
      mkdir "$directory"
      # With cgroup v1, a new cpuset has no CPUs and accepts no process.
      if [ -e "$hierarchy/cpuset.cpus" ]; then
        cat "$hierarchy/cpuset.cpus" >"$directory/cpuset.cpus"
        cat "$hierarchy/cpuset.mems" >"$directory/cpuset.mems"
      fi
    done
    set_cpu_weight "$hierarchy/$cgroup" 3
    set_cpu_weight "$hierarchy/$cgroup/system" 2
  done
}

# set_cpu_weight DIRECTORY FACTOR: gives a cgroup FACTOR times the default CPU weight.
# Heartbeats, probes and failovers have deadlines, so they need priority over builds on a busy machine.
set_cpu_weight() {
  [ ! -e "$1/cpu.shares" ] || echo $(($2 * 1024)) >"$1/cpu.shares"
  [ ! -e "$1/cpu.weight" ] || echo $(($2 * 100)) >"$1/cpu.weight"
}

# Removes the cluster's cgroups. Fails if any of them still contains a process.
remove_cgroups() {
  for hierarchy in $(cgroup_hierarchies); do
    [ ! -d "$hierarchy/$cgroup" ] || find "$hierarchy/$cgroup" -depth -type d -exec rmdir {} + || return 1
  done
}

# Links the machine to the control plane. The first free link name decides the cluster's addresses.
connect_host() {
  number=0
  until ip link add "redisinfra$number" type veth peer name host netns "$(cat "$state/control-plane.pid")" 2>"$state/logs/link.log"; do
    number=$((number + 1))
    [ "$number" -lt 16 ] || fail "cannot create a network link"
  done
  use_addresses "$number"
  set_up_link "redisinfra$number" "$host_address" "$control_address"
  # Route the cluster's network to the control plane, which refuses connections to pods. Otherwise they would leave by this machine's default route.
  ip route add "$network" via "$control_address"
  echo "$number" >"$state/number"
}

in_control_plane() {
  namespaces=/proc/$(cat "$state/control-plane.pid")/ns
  nsenter --net="$namespaces/net" --mount="$namespaces/mnt" --pid="$namespaces/pid_for_children" "$@"
}
