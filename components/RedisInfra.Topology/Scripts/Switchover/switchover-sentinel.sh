# shellcheck shell=sh disable=SC2086
# A switchover through Sentinel. Sentinel demotes the old primary only seconds after it promotes the new one (redis/redis#6062), and writes in between would
# be lost. So writes are paused until this node has demoted itself.

# switch_over_by_sentinel: switches over to one of REPLICAS, or fails. Sets NEW_PRIMARY to the new primary and FAILOVER_SENTINEL to the sentinel that ran the
# failover. Removes sentinels that do not answer from SENTINELS.
switch_over_by_sentinel() {
  local views view order others peer
  while :; do
    views=$(poll_sentinels)
    SENTINELS=$(for view in $views; do printf '%s ' "${view%=*}"; done)
    ! sentinels_agree_on_self "$views" || break
    in_first_half || { correct_dissenting_sentinels "$ME" || :; break; }
    sleep 0.1
  done
  [ -n "$SENTINELS" ] || return 1
  # Left to itself, Sentinel may promote a replica that has lost its link or is being removed.
  order=$(among "$(ordered_candidates)" "${CANDIDATES:-$REPLICAS}")
  prefer "${order:-$REPLICAS}" || { forget_preference && return 1; }
  others=$(for peer in $PEERS; do within "$peer" "$REPLICAS" || printf '%s ' "$peer"; done)
  # shellcheck disable=SC2046
  set -- $(stream_replica_roles "$REPLICAS$(answering "$others")" | pause_and_fail_over)
  if [ $# -eq 2 ]; then
    NEW_PRIMARY=$1 FAILOVER_SENTINEL=$2
    log "switching over to $NEW_PRIMARY [switchover]"
    demote "$ME" "$NEW_PRIMARY" || return 1
    call "$ME" CLIENT UNPAUSE >/dev/null || :
    attach_replicas_to "$NEW_PRIMARY"
    await_sentinel_switch
    # Clients that reconnected at once were still given this node's address.
    demote "$ME" "$NEW_PRIMARY" || :
    forget_preference
    return 0
  fi
  forget_preference
  return 1
}

# poll_sentinels: prints SENTINEL=agrees or SENTINEL=disagrees for each sentinel that answers. A sentinel agrees if it names this node as the primary and has
# no failover in progress.
poll_sentinels() {
  local sentinel reply
  for sentinel in $SENTINELS; do
    reply=$(call "$sentinel" SENTINEL MASTER "$MASTER_NAME") || continue
    case $(pair "$reply" ip port flags) in
      *failover_in_progress*) echo "$sentinel=disagrees" ;;
      "${ME%:*}$NL${ME##*:}$NL"*) echo "$sentinel=agrees" ;;
      *) echo "$sentinel=disagrees" ;;
    esac
  done
}

# sentinels_agree_on_self VIEWS: whether all sentinels in that output of poll_sentinels agree. A sentinel that missed the last failover would start the next
# with the same epoch, and the sentinels would never agree again.
sentinels_agree_on_self() { case $1 in *=disagrees*) return 1 ;; esac }

# prefer REPLICAS: gives the first of them that a sentinel can reach the priority 1, and sets PREFERRED to it. Fails if no sentinel has seen that in time.
# Adds the sentinels whose INFO period it shortens to FAST_POLLING.
prefer() {
  local sentinel
  while in_time; do
    for PREFERRED in $1; do
      for sentinel in $SENTINELS; do
        call "$PREFERRED" CONFIG SET replica-priority 1 >/dev/null || break
        # Sentinel reads the priority from INFO, which it normally asks for every 10 s.
        within "$sentinel" "${FAST_POLLING-}" || ! call "$sentinel" SENTINEL DEBUG info-period 100 >/dev/null || FAST_POLLING="${FAST_POLLING-} $sentinel"
        for _ in 1 2 3 4 5 6 7 8 9 10; do
          ! would_promote_preferred "$sentinel" || return 0
          in_time || return 1
          sleep 0.05
        done
      done
      call "$PREFERRED" CONFIG SET replica-priority 100 >/dev/null || :
    done
  done
  return 1
}

# would_promote_preferred SENTINEL: whether that sentinel is connected to PREFERRED and has seen its priority.
would_promote_preferred() { call "$1" SENTINEL REPLICAS "$MASTER_NAME" | connected_replicas | grep -q "^$PREFERRED .* 1\$"; }

# forget_preference: undoes prefer.
forget_preference() {
  local sentinel
  [ -z "${PREFERRED-}" ] || call "$PREFERRED" CONFIG SET replica-priority 100 >/dev/null || :
  for sentinel in ${FAST_POLLING-}; do call "$sentinel" SENTINEL DEBUG info-period 10000 >/dev/null || :; done
}

# stream_replica_roles REPLICAS: polls the replicas in the background until the output is closed. Prints "HOST:PORT OFFSET" for a replica, "HOST:PORT master"
# for a primary, and "HOST:PORT" for each new connection. The connections are opened before writes pause, because connecting takes longer than a reply, and
# twice as long with TLS.
stream_replica_roles() {
  local interval role line_number replica word
  # shellcheck disable=SC2031
  interval=$(printf 0.%02d $((REQUEST_TIMEOUT * 2))) role='' line_number=0
  for replica in $1; do
    # A subshell, so that no other output of this shell stays open. It reconnects in a loop, because Sentinel closes the connections of every node that it
    # reconfigures. Each client polls only 25 times, because it would outlive its reader where SIGPIPE is ignored.
    (
      while echo && in_time; do
        client "$TIMEOUT $SWITCHOVER_SECONDS" -h "${replica%:*}" -p "${replica##*:}" -r 25 -i "$interval" ROLE || sleep 0.02
      done | while read -r word; do
        case $word in '' | slave | master) role=$word line_number=0 ;; esac
        line_number=$((line_number + 1))
        case $role/$line_number in
          /1) echo "$replica" ;;
          master/1) echo "$replica master" ;;
          slave/5) echo "$replica $word" ;;
        esac || break
      done
    ) 2>/dev/null &
  done
}

# pause_and_fail_over: reads the output of stream_replica_roles. Pauses writes, and starts a failover once all REPLICAS have caught up. Prints the promoted
# node and the sentinel that ran the failover. On a slow host that node may not be PREFERRED.
pause_and_fail_over() {
  local behind target replica word
  behind=$REPLICAS target=''
  while in_time && read -r replica word; do
    case $word in
      '') continue ;;
      master)
        [ -n "$behind" ] || echo "$replica $FAILOVER_SENTINEL"
        return
        ;;
    esac
    [ -n "$behind" ] || continue
    [ -n "$target" ] || target=$(pause_writes) || return 1
    if [ "$word" -ge "$target" ]; then
      behind=$(without "$replica" "$behind")
      [ -n "$behind" ] || fail_over || return 1
    fi
  done
}

# pause_writes: pauses writes and prints the replication offset, or fails. The pause outlasts the switchover, so a server that stops or dies meanwhile has
# acknowledged nothing that the new primary lacks.
pause_writes() {
  local reply
  reply=$(printf 'CLIENT PAUSE %s WRITE\nINFO replication\n' "$((SWITCHOVER_SECONDS * 2000))" | call "$ME")
  case $reply in OK*) field "$reply" master_repl_offset ;; *) return 1 ;; esac
}

# fail_over: starts the failover on the first sentinel that would promote PREFERRED, and sets FAILOVER_SENTINEL to it.
fail_over() {
  local sentinel
  while in_time; do
    for sentinel in $SENTINELS; do
      if would_promote_preferred "$sentinel" && call "$sentinel" SENTINEL FAILOVER "$MASTER_NAME" >/dev/null; then FAILOVER_SENTINEL=$sentinel && return 0; fi
    done
    # A replica that has just synchronized resets its own priority.
    call "$PREFERRED" CONFIG SET replica-priority 1 >/dev/null || :
    sleep 0.1
  done
  return 1
}

# await_sentinel_switch: waits until FAILOVER_SENTINEL names NEW_PRIMARY as the primary, which takes up to a second. Stopping earlier would look like a crash to
# the other sentinels. Removes FAILOVER_SENTINEL from SENTINELS if it does not answer.
await_sentinel_switch() {
  local named
  while in_time; do
    # If that sentinel stops first, the others would never learn of the failover, so tell them directly.
    named=$(call "$FAILOVER_SENTINEL" SENTINEL GET-MASTER-ADDR-BY-NAME "$MASTER_NAME") || { SENTINELS=$(without "$FAILOVER_SENTINEL" "$SENTINELS") && correct_dissenting_sentinels "$NEW_PRIMARY" followed && return 0; }
    [ "$named" != "${NEW_PRIMARY%:*}$NL${NEW_PRIMARY##*:}" ] || return 0
    sleep 0.05
  done
}
