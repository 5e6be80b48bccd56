# shellcheck shell=sh
# Keeps cluster nodes running that were removed from the plan but still own slots. No resource starts or updates them any more, but their keys can only be
# migrated while they run with the same TLS and auth settings as the other nodes. Sourced by local.sh, which sets the variables.

# The marker file of a removed node that got the remaining nodes' TLS and auth settings. Earlier releases use this name, so it must not change.
TRANSPORT_COPIED=enlisted

# start_dropped_slot_owners: in a cluster, starts and updates the removed nodes that still own slots. For the functions below, it sets FIRST_HOME to the home
# of the first planned node, PLANNED_NODES, and PLANNED_TRANSPORT to the planned auth and TLS settings.
start_dropped_slot_owners() {
  local plan node home
  plan=$NODE_HOME/conf/deployment.env
  [ "$(fact "$plan" FAILOVER)" = cluster ] || return 0
  PLANNED_NODES=$(fact "$plan" NODES) PLANNED_TRANSPORT=$(transport_of "$plan")
  FIRST_HOME=$(home_at "${PLANNED_NODES%% *}")
  for node in $(dropped_slot_owners); do start_dropped_node "$(home_at "$node")"; done
  # A node is planned again if its removal was reverted. Its resource does not know that this script changed its settings, so update it here.
  for home in "$DEPLOYMENT_DIR"/*/"$TRANSPORT_COPIED"; do
    home=${home%/*}
    if [ -d "$home" ] && within "$(address_of "$home")" "$PLANNED_NODES"; then
      start_dropped_node "$home"
      rm "$home/$TRANSPORT_COPIED"
    fi
  done
}

# dropped_slot_owners: prints the addresses of the removed slot owners that FIRST_HOME knows, after those of their removed replicas. The port is derived from
# the cluster bus port, because with TLS, Redis 7.2 and later write 0 as the client port.
dropped_slot_owners() {
  local distance
  [ -f "$FIRST_HOME/data/nodes.conf" ] || return 0
  # tls.port moves the client ports, but not the bus.
  distance=$(($(sed -n 's/^cluster-announce-bus-port //p' "$FIRST_HOME/conf/redis.conf") - $(fact "$FIRST_HOME/conf/node.env" PORT)))
  awk -v planned=" $PLANNED_NODES " -v distance="$distance" '
    { split($2, address, /[:@,]/); $2 = address[1] ":" (address[3] - distance) }
    index(planned, " " $2 " ") { next }
    $9 ~ /^[0-9]/ { owner[$1] = $2 }
    { leader[$2] = $4 }
    END {
      for (node in leader) if (leader[node] in owner) print node
      for (id in owner) print owner[id]
    }' "$FIRST_HOME/data/nodes.conf"
}

# start_dropped_node HOME: gives the node the planned auth and TLS settings, and starts or updates it. HOME is empty if the node does not belong to this
# deployment.
start_dropped_node() {
  [ -n "$1" ] || return 0
  [ "$(transport_of "$1/conf/node.env")" = "$PLANNED_TRANSPORT" ] || copy_transport_settings "$1"
  sh "$BIN_DIR/local.sh" update "$1"
}

# copy_transport_settings HOME: copies the passwords and TLS settings from FIRST_HOME. node.env is written last, because it marks the copy as complete.
copy_transport_settings() {
  : >"$1/$TRANSPORT_COPIED"
  [ ! -d "$FIRST_HOME/secrets" ] || cp -R "$FIRST_HOME/secrets" "$1"
  copy_lines "$1" conf/redis.conf '^(port |tls-|cluster-announce-(tls-)?port )'
  copy_lines "$1" conf/node.env '^(AUTH|TLS)='
}

# copy_lines HOME FILE PATTERN: replaces the file's matching lines with those from FIRST_HOME, but keeps the node's own port.
copy_lines() {
  {
    grep -Ev "$3" "$1/$2"
    grep -E "$3" "$FIRST_HOME/$2" | sed "s/port [1-9][0-9]*\$/port $(fact "$1/conf/node.env" PORT)/"
  } >"$1/$2.new"
  mv "$1/$2.new" "$1/$2"
}

# transport_of FILE: prints "AUTH/TLS" from that .env file.
transport_of() { echo "$(fact "$1" AUTH)/$(fact "$1" TLS)"; }

# home_at HOST:PORT: prints the home directory of the node with that address, by either of its ports, if there is one.
home_at() {
  local facts BOTH_PORTS TLS
  for facts in "$DEPLOYMENT_DIR"/*/conf/node.env; do
    BOTH_PORTS=$(fact "$facts" BOTH_PORTS) TLS=$(fact "$facts" TLS)
    [ "$(address_of "${facts%/conf/node.env}")" != "$(on_used_ports "$1")" ] || { echo "${facts%/conf/node.env}" && return; }
  done
}
