# shellcheck shell=sh disable=SC2086
# The shape of a cluster: each shard's slots on one of its nodes, the others its replicas, nobody else.

# What each node says of itself: IDS, the node ids as NODE=ID; LEADERS, whom it follows as NODE=ID, or '-'
# for a primary; BUSES, where the others reach it as NODE=PORT; OWNERS, the nodes with slots, and OWNED, how many as NODE=NUMBER;
# MOVING, those with a slot half moved; LIBRARIES, how many function libraries as NODE=NUMBER; and whether the nodes know the planned number of nodes. One program reads all replies.
survey_cluster() {
  IDS='' LEADERS='' BUSES='' OWNERS='' OWNED='' MOVING='' LIBRARIES='' ALL_IDS='' COMPLETE=yes
  planned=$(count $NODES)
  while read -r line; do
    case $line in
      *:cluster_known_nodes:*) [ "${line##*:}" = "$planned$CR" ] || COMPLETE=no && continue ;;
      *:number_of_libraries:*) line=${line%"$CR"} && LIBRARIES="$LIBRARIES ${line%:*:*}=${line##*:}" && continue ;;
      '') continue ;;
    esac
    set -- $line
    node=${1%:*} id=${1##*:} bus=${2%%,*}
    ALL_IDS="$ALL_IDS $id" IDS="$IDS $node=$id" LEADERS="$LEADERS $node=$4" BUSES="$BUSES $node=${bus##*@}"
    shift 8
    case $* in *'['*) MOVING="$MOVING $node" ;; esac
    case ${1-} in [0-9]*) OWNERS="$OWNERS $node" OWNED="$OWNED $node=$(number_of "$@")" ;; esac
  done <<LINES
$(cd "$WORK" && grep -e '^cluster_known_nodes:' -e '^number_of_libraries:' -e ' myself,' $NODES /dev/null)
LINES
  survey_shards
  survey_functions
  survey_open_slots
}

# SHARDS; PART, how many slots each is to have; HEADS, the node that leads each as SHARD=NODE, whatever the plan said at first, for failovers
# move roles; and SILENT, who said nothing.
survey_shards() {
  SHARDS='' SILENT='' owning='' leading=''
  set -- $NODE_SHARDS
  for node in $NODES; do
    within "$1" "$SHARDS" || SHARDS="$SHARDS $1"
    if within "$node" "$OWNERS"; then
      owning="$owning $1=$node"
    elif within "$node=-" "$LEADERS"; then
      leading="$leading $1=$node"
    else
      case "$LEADERS " in *" $node="*) ;; *) SILENT="$SILENT $node" ;; esac
    fi
    shift
  done
  HEADS=$owning$leading
  set -- $SHARDS
  PART=$((16384 / $#))
}

# lookup NODE LIST
lookup() {
  for entry in $2; do
    case $entry in "$1="*) echo "${entry#*=}" && return ;; esac
  done
}

# members SHARD: its nodes, in the plan's order.
members() {
  shard=$1
  set -- $NODE_SHARDS
  for node in $NODES; do
    [ "$1" != "$shard" ] || printf '%s ' "$node"
    shift
  done
}

head_of() { lookup "$1" "$HEADS"; }

# slots [FILE...]: of CLUSTER NODES lines, the owners and their slots, without what is only being moved.
slots() {
  sed -n 's/ \[[^]]*\]//g; s/^\([0-9a-f]\{40\}\)\( [^ ]*\)\{7\} \([0-9].*\)/\1 \3/p' "$@"
}

# Whether all nodes know the same slots on the same owners: each line is there once for each.
agree() {
  set --
  for node in $NODES; do set -- "$@" "$WORK/$node"; done
  ! slots "$@" | sort | uniq -c | grep -qv "^ *$# "
}

unmet_cluster() {
  for node in $SILENT; do echo "$node doesn't answer [no-answer]"; done
  for node in $NODES; do
    reply=$(said "$node")
    [ -n "$reply" ] || continue
    unmet_data "$node" "$reply"
    case $reply in *cluster_state:ok*) ;; *) echo "$node reports that the cluster is down [cluster-down]" ;; esac
    case $reply in
      *"cluster_known_nodes:$planned$CR"*) ;;
      *) echo "$node knows $(field "$reply" cluster_known_nodes) nodes, expected $planned" ;;
    esac
    case $reply in *role:slave*) linked "$reply" || echo "$node has no link to its primary yet [link-down]" ;; esac
  done
  [ -n "$SILENT" ] || agree || echo "the nodes disagree on slot ownership"
  [ -z "$OPEN" ] || echo "the migration of slot ${OPEN%% *} is unfinished (open slots: $(count $OPEN)) [slot-open]"
  for node in $WITHOUT_LIBRARIES; do echo "$node lacks the function libraries that $LIBRARY_SOURCE has [functions-missing]"; done
  [ "$COMPLETE" = yes ] || unmet_dead
  for shard in $SHARDS; do unmet_shard "$shard"; done
}

unmet_shard() {
  head=$(head_of "$1")
  [ -n "$head" ] || { echo "shard $1 has no primary" && return; }
  has_its_part "$head" || echo "shard $1 owns $(owned_by "$head") slots, expected $PART [slots-uneven]"
  id=$(lookup "$head" "$IDS")
  for node in $(without "$head" "$(members "$1")"); do
    if within "$node" "$OWNERS"; then
      echo "shard $1 has two primaries with slots: $head and $node"
    elif ! within "$node=$id" "$LEADERS" && ! within "$node" "$SILENT"; then
      echo "$node is not a replica of $head yet"
    fi
  done
}
