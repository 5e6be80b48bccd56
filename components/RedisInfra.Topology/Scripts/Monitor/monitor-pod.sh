# shellcheck shell=sh
# The background loop for Kubernetes, where pod addresses change. It reconnects cluster nodes, spreads primaries and
# reloads certificates. It never blocks the server, and a missed round does no harm.

SPREAD_ROUNDS=15
SETTLED_ROUNDS=5
IDLE_ROUNDS=150
RENEWAL_ROUNDS=15

# monitor_pod PID: runs until that process exits. PID is the server's, or by default this shell's. Keeps this state for the functions below:
#   ROUND           the number of the current round
#   HEALTHY_ROUNDS  the number of consecutive rounds with a healthy cluster
#   BALANCED        "yes" if the primaries need no spreading
monitor_pod() {
  local step
  ROUND=0 HEALTHY_ROUNDS=0 BALANCED=no step=1
  while sleep "${POD_ROUND_SECONDS:-$((2 * step))}" && kill -0 "$1" 2>/dev/null; do
    ROUND=$((ROUND + step))
    read_operator || :
    follow_transport
    [ "$FAILOVER" != cluster ] || [ -e "$STOPPING" ] || watch_cluster || :
    [ $((ROUND % RENEWAL_ROUNDS)) -ne 0 ] || (load_renewed_certificate) || :
    # Each sleep starts a process, so an idle node sleeps through several rounds at once.
    step=$((SETTLED_ROUNDS - ROUND % SETTLED_ROUNDS))
    [ "$FAILOVER" != cluster ] || [ "$HEALTHY_ROUNDS" -ge "$SETTLED_ROUNDS" ] || step=1
  done
}

# load_renewed_certificate: reloads a certificate that was renewed between updates. A sentinel cannot reload one, so it shuts down and is restarted. Sentinels
# take turns by the minute, once the data nodes accept the new certificate.
load_renewed_certificate() {
  local turn
  certificate_changed || return 0
  tolerate_replaced_certificate
  if [ "$NODE_KIND" = data ]; then reload_certificate && return; fi
  # shellcheck disable=SC2046,SC2086
  set -- $(printf '%s\n' "$ME" $SENTINELS | sort)
  turn=$(($(date +%s) / 60 % $#))
  shift "$turn"
  [ "$1" = "$ME" ] && ! find_peer_of_other_ca >/dev/null || return 0
  log "restarting to load the new certificate"
  call "$ME" SHUTDOWN >/dev/null
}

# watch_cluster: runs repair_cluster_links in every round after a change, and seldom while the cluster is healthy. Redis rewrites nodes.conf whenever a node
# fails, moves or changes its role. Resets HEALTHY_ROUNDS and BALANCED after a change.
watch_cluster() {
  # shellcheck disable=SC3013
  [ "$NODE_HOME/links-checked" -nt "$DATA_DIR/nodes.conf" ] || HEALTHY_ROUNDS=0 BALANCED=no
  if [ "$HEALTHY_ROUNDS" -ge "$SETTLED_ROUNDS" ]; then
    case $BALANCED in yes) [ $((ROUND % IDLE_ROUNDS)) -eq 0 ] ;; *) [ $((ROUND % SPREAD_ROUNDS)) -eq 0 ] ;; esac || return 0
  fi
  echo >"$NODE_HOME/links-checked"
  repair_cluster_links
}

# repair_cluster_links: runs one round of the repairs below. Cluster nodes know each other by IP address, so they lose each other if all addresses change at
# once, but they remember the host names. Peers that CLUSTER NODES lacks are left to `form`. Updates HEALTHY_ROUNDS. The repairs take that reply as TABLE.
repair_cluster_links() {
  local table
  table=$(call "$ME" CLUSTER NODES) || return 0
  if cluster_seems_healthy "$table"; then HEALTHY_ROUNDS=$((HEALTHY_ROUNDS + 1)); else HEALTHY_ROUNDS=0; fi
  measure_request_timeout
  [ "$HEALTHY_ROUNDS" -gt "$SETTLED_ROUNDS" ] || meet_lost_peers "$table"
  follow_moved_primary "$table"
  join_shard "$table"
  [ -z "${NODE_HOST-}" ] || [ $((ROUND % SPREAD_ROUNDS)) -ne 0 ] || spread_primaries "$table"
}

# cluster_seems_healthy TABLE: whether TABLE has every planned peer, and no node that is failing, disconnected or in a handshake.
cluster_seems_healthy() {
  local table="$1" peer
  ! is_unreachable "$table" || return 1
  case $table in *handshake[,\ ]* | *disconnected*) return 1 ;; esac
  for peer in $PEERS; do
    case $table in *",${peer%:*}"[,\ ]* | *" $peer@"*) ;; *) return 1 ;; esac
  done
}

# meet_lost_peers TABLE: sends CLUSTER MEET for each lost peer in TABLE whose name now leads to another address.
meet_lost_peers() {
  local table="$1" peer line address bus
  for peer in $PEERS; do
    line=$(echo "$table" | grep "@[0-9]*,${peer%:*}[, ]") || line=$(lost_nameless_peer "$table") || continue
    is_lost_node "$line" || continue
    address=$(ip_of "$peer")
    case $address/$line in /* | *" $address:${peer##*:}@"*) continue ;; esac
    log "reconnecting to $peer at its new address $address"
    bus=$(setting "$peer" cluster-port)
    case $bus in '' | 0) bus=$((${peer##*:} + 10000)) ;; esac
    call "$ME" CLUSTER MEET "$address" "${peer##*:}" "$bus" >/dev/null || :
  done
}

# lost_nameless_peer TABLE: prints the line of a lost peer in TABLE that has no host name, or fails. Redis 7.0 sends its first message without the name.
lost_nameless_peer() {
  local table="$1" line
  echo "$table" | grep -v myself | grep '@[0-9]*,\{0,1\} ' | while read -r line; do
    ! is_lost_node "$line" || { echo "$line" && return; }
  done | grep .
}

# follow_moved_primary TABLE: reconnects this replica if it still uses its primary's old address.
follow_moved_primary() {
  local table="$1" moved
  case $table in *myself,slave*) ;; *) return 0 ;; esac
  moved=$(moved_primary_of "$table" "$(info "$ME")")
  [ -n "$moved" ] || return 0
  log "reconnecting to the primary at its new address ${moved#* }"
  replicate_in_cluster "$ME" "${moved% *}"
}

# join_shard TABLE: makes a primary without slots a replica of its shard's primary, which it finds in TABLE by name. A node is in that state if it lost its
# identity while no peer could restore it.
join_shard() {
  local table="$1" primary
  case $table in *myself,master*) ;; *) return 0 ;; esac
  [ -z "$(echo "$table" | grep ' myself,' | slots)" ] || return 0
  primary=$(echo "$table" | grep "@[0-9]*,${NODE_NAME%-*}-" | grep -v ',fail[?, ]' | slots)
  [ -n "$primary" ] || return 0
  log "becoming a replica of this shard's primary"
  replicate_in_cluster "$ME" "${primary%% *}"
}
