# shellcheck shell=sh
# Finds out whether a replica gets its data from the current primary, and whether the sentinels could promote it.

# inspect_link INFO: takes this replica's INFO. Sets CURRENT to the primary's address, CURRENT_INFO to its answer, if any, and LINK to one of:
#   attached  the replica streams directly from the current primary
#   detached  a primary serves, and the replica does not stream from it
#   orphaned  no primary is known to serve
inspect_link() {
  locate_primary "$1"
  CURRENT_INFO=$(info "$CURRENT") || CURRENT_INFO=''
  LINK=orphaned
  if is_loading "$CURRENT_INFO"; then
    return 0
  elif is_primary "$CURRENT_INFO"; then
    LINK=detached
    if link_is_up "$1" && [ -n "$(online_replicas "$CURRENT_INFO" "$HOST:$PORT")" ]; then LINK=attached; fi
  elif [ "$WITNESSED" = no ]; then
    return 0
  # The sentinels hear from the primary, but here its name leads to another pod, or nowhere.
  elif is_replica "$CURRENT_INFO"; then
    ! link_is_up "$1" || LINK=detached
  else
    link_is_up "$1" || LINK=detached
  fi
}

# locate_primary INFO: sets CURRENT, and WITNESSED to whether a majority of the sentinels has just heard from the primary.
locate_primary() {
  local found
  CURRENT=$(primary_of "$1") WITNESSED=no
  case $FAILOVER in
    sentinel)
      observe_sentinels
      found=$AGREED
      [ "$WITNESSES" -lt "$MAJORITY" ] || WITNESSED=yes
      ;;
    cluster)
      found=$(moved_primary_of "$(call "$ME" CLUSTER NODES || :)" "$1")
      found=${found#* }
      ;;
    *) found=$(promoted_peer "$1") ;;
  esac
  CURRENT=${found:-$CURRENT}
}

# promoted_peer INFO: if the node that this replica follows is no primary, prints the peer that is a primary with the same replication history.
promoted_peer() {
  local peer answer history
  [ "$(role_of "$(primary_of "$1")")" != master ] || return 0
  history=$(field "$1" master_replid)
  for peer in $PEERS; do
    answer=$(info "$peer") || continue
    if is_primary "$answer" && has_history "$answer" "$history"; then echo "$peer" && return; fi
  done
}

# run_id_of HOST:PORT: prints the ID of the server process that answers there.
run_id_of() { field "$(call "$1" INFO server || :)" run_id; }

# confirms_name HOST:PORT: whether the server that answers there is that data node. A pod's stale name can lead to another pod.
confirms_name() { [ "$(setting "$1" replica-announce-ip)" = "${1%:*}" ]; }

# sentinels_reach HOST:PORT [RUN_ID]: whether most of the sentinels that answer are connected to that replica. Holds if none answers.
sentinels_reach() {
  local sentinel answer asked=0 connected=0
  for sentinel in $SENTINELS; do
    answer=$(call "$sentinel" SENTINEL REPLICAS "$MASTER_NAME") || continue
    asked=$((asked + 1))
    case $NL$(echo "$answer" | connected_replicas) in *"$NL$1 ${2-}"*) connected=$((connected + 1)) ;; esac
  done
  [ "$asked" -eq 0 ] || [ $((connected * 2)) -gt "$asked" ]
}
