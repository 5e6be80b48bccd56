# shellcheck shell=sh
# Keeps half of a cluster's primaries out of any one zone or Kubernetes node, because the rest could not elect replacements. The scheduler does not know the
# roles. A location is a pod's NODE_HOST: ZONE/KUBERNETES_NODE, or only the Kubernetes node, which then counts as a zone of its own.

# spread_primaries TABLE: promotes this replica if that is the next move. All replicas of a healthy cluster choose the same move, so one primary moves at a
# time. Sets BALANCED if there is nothing to do.
spread_primaries() {
  local table="$1" id address flags primary slots where owners='' replicas='' hosts='' zones='' moves='' own='' move
  ! echo "$table" | grep -q ' [a-z,]*\(,fail\|handshake\|noaddr\|disconnected\)' || return 0
  [ -n "$(primary_id_of "$table")" ] || { BALANCED=yes && return; }
  [ "$BALANCED" = no ] && is_durable_replica "$(info "$ME")" || return 0
  while read -r id address flags primary _ _ _ _ slots; do
    address=${address#*,}
    where=$(setting "${address%%,*}:$PORT" proc-title-template)
    case $where in *' on '*) where=${where##* on } ;; *) return 0 ;; esac
    case $flags in myself,*) own=$id ;; esac
    if [ -n "$slots" ]; then owners="$owners $id=$where" hosts="$hosts $where" zones="$zones ${where%/*}"; else replicas="$replicas $primary=$where=$id"; fi
  done <<TABLE
$(echo "$table" | sort)
TABLE
  for move in $replicas; do
    where=$(lookup "${move%%=*}" "$owners")
    [ -z "$where" ] || moves="$moves $where=${move#*=}"
  done
  move=$(next_move "$zones" "$hosts" "$moves") || { BALANCED=yes && return; }
  [ "${move##*=}" = "$own" ] || return 0
  # Clients must be able to resolve the new primary: see ready.sh.
  [ -z "${DNS_SECONDS-}" ] || [ -e "$NODE_HOME/named" ] || return 0
  log "taking over from the primary on ${move%%=*}, to spread the primaries"
  hand_over planned "$ME" || :
}

# next_move ZONES LOCATIONS MOVES: prints the best of the moves (FROM=TO=REPLICA_ID), or fails if none helps. The first two lists have a word for each primary.
next_move() {
  local goal move from to other SURPLUS
  for goal in zone room host; do
    for move in $3; do
      from=${move%%=*} to=${move#*=} && to=${to%=*}
      case $goal in
        zone) relieves "${from%/*}" "${to%/*}" "$1" ;;
        # A crowded zone's replicas may all be in a zone that must first give up a primary of its own.
        room) for other in $3; do case $other in *="${from%/*}"[/=]*) ! relieves "${other%%[/=]*}" "${to%/*}" "$1" || echo yes ;; esac done | grep -q . ;;
        # A move between Kubernetes nodes must not make the zones less even.
        host) relieves "$from" "$to" "$2" && { [ "${from%/*}" = "${to%/*}" ] || relieves "${from%/*}" "${to%/*}" "$1" || [ "$SURPLUS" -gt 0 ]; } ;;
      esac && echo "$move" && return
    done
  done
  return 1
}

# relieves FROM TO LIST: fails unless FROM is half of the list or more, and TO occurs at least two times fewer. Sets SURPLUS to that difference.
relieves() {
  local word all=0 at_source=0
  SURPLUS=0
  for word in $3; do
    all=$((all + 1))
    [ "$word" != "$1" ] || at_source=$((at_source + 1)) SURPLUS=$((SURPLUS + 1))
    [ "$word" != "$2" ] || SURPLUS=$((SURPLUS - 1))
  done
  [ $((at_source * 2)) -ge "$all" ] && [ "$SURPLUS" -ge 2 ]
}
