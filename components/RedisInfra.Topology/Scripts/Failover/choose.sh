# shellcheck shell=sh disable=SC2086
# Chooses the node to promote.

# choose_candidate NODE...: prints the one with the most data in the last observe_nodes, and on a tie the one that was observed first. Offsets do not survive a
# restart, so between two replication IDs a node with keys beats an empty one. It asks no server.
choose_candidate() {
  local allowed="$*" best='' keys=no history='' most=-1 better
  set -- $STANDINGS
  while [ $# -gt 0 ]; do
    if [ "$3" != "$history" ] && [ "$2" != "$keys" ]; then better=$2; elif [ "$4" -gt "$most" ]; then better=yes; else better=no; fi
    if [ "$better" = yes ] && within "$1" "$allowed"; then best=$1 keys=$2 history=$3 most=$4; fi
    shift 4
  done
  echo "$best"
}

# best_of NODE...: observes these nodes, and prints the choice among them.
best_of() (observe_nodes "$@" && choose_candidate "$@")

# ordered_candidates: prints REPLICAS in the order in which a switchover tries them. Each would get all the data. Platforms restart nodes from the plan's last
# to its first, so the nodes after this one come first, because they are already updated. Without failover, clients write to the planned first node.
ordered_candidates() {
  local order=" $ORDER "
  if within "$ME" "$ORDER" && within "$FAILOVER" 'sentinel cluster'; then order="${order#*" $ME "} ${order%" $ME "*}"; fi
  among "$order" "$REPLICAS"
}
