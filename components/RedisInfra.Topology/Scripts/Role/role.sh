# shellcheck shell=sh
# Chooses a data node's role before its server starts. The result is ROLE, which is "primary" or the address to replicate from.
#
# The steps in docs/reference/failover.md have these exceptions:
# - A node keeps the primary role if most sentinels still report it as the primary, even if a former primary claims the
#   role too. With `replication`, so does a node that `failover` promoted, and a former primary that gives way keeps a
#   copy of its data.
# - If the voters neither confirm a restarted primary nor object in time, it accepts writes unless it is cut off. A
#   cluster's primary does not wait for the voters if all its replicas are excluded from elections.
# - A former primary with data skips the wait for unreachable peers if a replica with less data could be elected during
#   that wait.
# - On `local`, outside a cluster, restarting a replica also starts its dead primary.

# last_role: prints the role that Redis last saved in the data directory. Prints the planned role if there is none, or if the saved primary is no longer
# planned.
last_role() {
  local followed
  if [ ! -f "$DATA_DIR/redis.conf" ]; then
    if [ "$FIRST" = "$ME" ]; then echo primary; else echo "$FIRST"; fi
    return
  fi
  followed=$(sed -n 's/^replicaof \([^ ]*\) \([0-9]*\)$/\1:\2/p' "$DATA_DIR/redis.conf")
  [ -n "$followed" ] || { echo primary && return; }
  followed=$(current_address "$followed")
  if within "$followed" "$PEERS"; then
    echo "$followed"
  elif [ "$FIRST" = "$ME" ]; then
    echo primary
  else
    echo "$FIRST"
  fi
}

# has_more HOST:PORT INFO: whether that peer has, or may have, data that this node lacks. That is any data if this node is EMPTY, and otherwise any write
# after DATA_END, or after the end of an AOF that looks complete.
has_more() {
  local from
  holds_data "$2" || return 1
  if [ "$EMPTY/$DATA_END" = no/ ]; then
    is_beyond_aof "$1" "$2"
  elif [ "$EMPTY" = yes ] || [ "$DATA_END" = nothing ] || is_loading "$2"; then
    return 0
  elif has_history "$2" "${DATA_END% *}"; then
    [ "$(offset "$2")" -gt "${DATA_END#* }" ]
  elif never_linked "$2"; then
    from=$(aof_offset_of "$1" "$2") && [ "$from" -gt "${DATA_END#* }" ]
  elif is_primary "$2" && has_saved_as_elected_primary; then
    return 1
  else
    peer_has_all_writes "$2"
  fi
}

# is_beyond_aof HOST:PORT INFO: whether that replica got writes after AOF_HORIZON, which a crash kept from this node's AOF.
is_beyond_aof() {
  local end
  [ -n "${AOF_HORIZON-}" ] || return 1
  # A cluster's replica calls itself a primary while it loads its files.
  is_replica "$2" || is_loading "$2" || return 1
  if has_history "$2" "$AOF_REPLID"; then end=$(offset "$2"); else end=$(aof_offset_of "$1" "$2") || return 1; fi
  [ "$end" -gt "$AOF_HORIZON" ]
}

# has_saved_as_elected_primary: whether the sentinels name this node, and it has written its files since it became the
# primary. They are then newer than the data of a former primary. A promotion rewrites the configuration.
has_saved_as_elected_primary() {
  [ "${AGREED-}" = "$ME" ] && [ "$LAST" = primary ] && has_saved_in_last_role
}

# has_saved_in_last_role: whether this node has written its files since its configuration.
has_saved_in_last_role() {
  [ -n "$(find "$DATA_DIR" \( -name dump.rdb -o -name '*.incr.aof' \) -newer "$DATA_DIR/redis.conf" 2>/dev/null)" ]
}

# risks_older_successor: whether the voters could elect one of the REACHABLE peers, while this node has data and none of
# them is AHEAD. Waiting for another peer would then lose this node's writes too.
risks_older_successor() {
  local peer reply
  [ "$EMPTY" = no ] || return 1
  for peer in $REACHABLE; do
    reply=$(info "$peer") || continue
    may_lack_writes "$peer" "$reply" || return 0
  done
  return 1
}

# may_lack_writes HOST:PORT INFO: whether that replica has not synchronized since it started, or stays out of elections.
may_lack_writes() {
  never_linked "$2" || has_field "$2" slave_priority:0 || [ "$(setting "$1" cluster-replica-no-failover)" = yes ]
}

# hold_for_better_replica HOST:PORT: succeeds while it is too early to choose that replica, because it may lack writes,
# and peers that may have them are loading or do not answer. Reports overloaded peers as give_up_on_missing does.
hold_for_better_replica() {
  { [ -n "$LOADING" ] || needs_missing || ! give_up_on_missing 10; } && may_lack_writes "$1" "$(info "$1" || :)"
}

# What a node that waits tells the operator if a replica runs that has more data than the node itself.
FAILOVER_ADVICE="If it is lost for good, run \`redisinfra failover\` to promote a replica"

# give_way_to CANDIDATE WHY: hands the role of this former primary over to a replica with more data. The next observation shows whether that took effect.
give_way_to() {
  hand_over "$2" "$1" "$ME" || return 0
  log "promoted $1 because it has data that this node lacks"
}

# own_dropped_primary: prints this node's last primary if that node is being removed but is still a primary. It has the latest writes, and `form` will make it
# switch over.
own_dropped_primary() {
  local followed reply
  followed=$(sed -n 's/^replicaof \([^ ]*\) \([0-9]*\)$/\1:\2/p' "$DATA_DIR/redis.conf" 2>/dev/null) || :
  [ -n "$followed" ] && [ -z "$(current_address "$followed")" ] || return 0
  for _ in 1 2 3; do
    reply=$(info "$followed") || continue
    if is_primary "$reply" && accepts_current_login "$followed"; then echo "$followed"; fi
    return 0
  done
}

# choose_role: repeats the rules of the deployment's failover mode until they set ROLE. Also sets LAST and WAIT_START.
choose_role() {
  ROLE=
  LAST=$(last_role)
  WAIT_START=$(now)
  case $FAILOVER in manual | none) ROLE=$(own_dropped_primary) ;; esac
  while [ -z "$ROLE" ]; do
    case $FAILOVER in
      sentinel) decide_with_sentinels ;;
      manual) decide_without_failover ;;
      *) ROLE=primary ;;
    esac
    [ "${SUCCESSOR:-${ROLE:-primary}}" = primary ] || keep_unreplicated_files || ROLE='' WAITS_FOR="disk space for a copy of its data"
    [ -n "$ROLE" ] || pause_start
  done
}
