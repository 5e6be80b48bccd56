#!/bin/sh
# The entry point of a node's container on Kubernetes. It builds the home directory that node.sh expects, and runs the server.
# The pod's name and address come from its environment. Everything else comes from mounted directories: $CONFIG has the configuration that all nodes of a kind
# share, $PASSWORDS has a file for each built-in user, and $APPLICATIONS has a file for each application user.
set -eu

SCRIPTS=$(dirname -- "$0")
set -- functions
# shellcheck source=/dev/null
. "$SCRIPTS/node.sh"
# shellcheck source-path=SCRIPTDIR source=dns.sh
. "$SCRIPTS/dns.sh"
# shellcheck source-path=SCRIPTDIR source=teams.sh
. "$SCRIPTS/teams.sh"
LOG_PREFIX=$POD_NAME LOG_TIME=yes
check_facts "$CONFIG/node.env"
# The node's own copy stays as it was at the start. monitor.sh reads a raised maxclients from here.
export LATEST_CONF="$CONFIG/redis.conf"
# For hashes_of.
ACCEPTED=$PASSWORDS/accepted
# For spread.sh.
NODE_HOST=${POD_ZONE:+$POD_ZONE/}$NODE_HOST
END_OF_LOG='the server has exited'

# watch_cluster_inputs: follows what Kubernetes changes under a running pod, until the container ends.
watch_cluster_inputs() {
  local pause=1 rounds=0
  DNS_FAILS=unknown
  command -v getent >/dev/null || log "the image has no getent, so this pod notices neither a DNS outage nor a wildcard record"
  while :; do
    # Before the pause, so that the first verification gets the result. In the background, because a DNS outage would hold up the rounds.
    [ $((rounds % 10)) != 0 ] || [ -f "$CONFIG/sentinel.conf" ] || { watch_wildcard "$POD_NAME.$POD_DOMAIN" </etc/resolv.conf & }
    sleep "$pause" || return 0
    [ -z "${TEAMS-}" ] || watch_teams || :
    [ -z "${HOSTS_FILE-}" ] || watch_dns || :
    # Each round starts processes. Only a sentinel must notice an outage soon, and only a new pod's peers may still be starting.
    rounds=$((rounds + 1)) pause=3
    [ "$rounds" -le 10 ] || [ -f "$CONFIG/sentinel.conf" ] || pause=15
  done
}

# relay_log: copies the scripts' log to standard error, and keeps the last message for the probes.
relay_log() {
  local line
  while IFS= read -r line; do
    case $line in
      *"$END_OF_LOG") return ;;
      *"$POD_NAME: "*) printf '%s\n' "${line#*: }" >"$NODE_HOME/last-message" || : ;;
    esac
    printf '%s\n' "$line" >&2
  done
}

# other_cluster_domain DOMAIN SERVICE: reads resolv.conf, and prints the cluster's domain if DNS answers for that one but not for DOMAIN. Fails otherwise.
other_cluster_domain() {
  local actual
  actual=$(sed -n 's/^search [^ ]* svc\.\([^ ]*\).*/\1/p')
  actual=${actual%.}
  [ "${actual:-$1}" != "$1" ] || return 1
  { getent hosts "kubernetes.default.svc.$actual." && ! getent hosts "kubernetes.default.svc.$1." && ! getent hosts "$2."; } >/dev/null 2>&1 && echo "$actual"
}

# run_node: runs the server as a child, and exits with its status. As process 1 it would ignore the SIGKILL and SIGSTOP of drills, which read server.pid.
run_node() {
  local server relay status
  rm -f "$NODE_HOME/log" "$NODE_HOME/last-message"
  mkfifo "$NODE_HOME/log"
  exec 3<>"$NODE_HOME/log"
  relay_log <&3 &
  relay=$!
  sh "$SCRIPTS/node.sh" start 2>&3 3>&- &
  server=$!
  watch_cluster_inputs &
  trap 'kill "$server" 2>/dev/null || :' TERM INT
  echo "$server" >"$NODE_HOME/server.pid"
  # A trapped signal ends the wait early.
  while :; do
    status=0
    wait "$server" || status=$?
    kill -0 "$server" 2>/dev/null || break
  done
  # The background loops keep the pipe open, and the last lines must not end with the container.
  echo "$END_OF_LOG" >&3
  wait "$relay" || :
  exit "$status"
}

# After a change of the pod's user, some volume types keep the files' old owner. Files that cannot be read would pass for missing or damaged ones.
for file in "$DATA_DIR" "$DATA_DIR"/*.conf "$DATA_DIR"/dump.rdb "$DATA_DIR"/appendonlydir "$DATA_DIR"/appendonlydir/*; do
  [ -e "$file" ] || continue
  case $file in *.rdb | *.base.aof) [ ! -r "$file" ] || continue ;; *) [ ! -r "$file" ] || [ ! -w "$file" ] || continue ;; esac
  log "user $(id -u) with the groups $(id -G) cannot use $file, so the server was not started. Restore the previous platform.securityContext," \
    "or set its runAsUser explicitly, which makes Kubernetes adjust the files. If the volume ignores fsGroup, change the files' owner by hand [data-permissions]"
  exit 1
done

umask 077
mkdir -p "$NODE_HOME/conf" "$NODE_HOME/secrets"

# The port, TLS and auth settings change only when the pod is replaced, because its probes, ports and secrets are fixed at creation. If the mounted files have
# other settings by now, a restarted container keeps its previous configuration.
began=$NODE_HOME/conf/began.env
# A pod with both ports stays when its peers move from one to the other.
# shellcheck disable=SC2016
TRANSPORT='${BOTH_PORTS:-$PORT ${FIRST##*:} $TLS} ${FIRST%:*} $AUTH'
# transport_of FILE: prints the ports, the first node's address, and the auth and TLS settings in that node.env.
# shellcheck disable=SC1090,SC2034
transport_of() { (TLS='' BOTH_PORTS='' && . "$1" && eval "echo \"$TRANSPORT\""); }
[ ! -f "$began" ] || [ "$(transport_of "$began")" = "$(transport_of "$CONFIG/node.env")" ] || run_node

# The cluster's domain comes from the mounted file, because a rollout does not replace the pods that a wrong domain keeps from starting.
# shellcheck disable=SC1091
domain=$(. "$CONFIG/node.env" && echo "${FIRST%:*}" | cut -d . -f 5-)
service=$(echo "$POD_DOMAIN" | cut -d . -f 1-3).$domain
# Only a volume that no server has used is checked. The guards rely on that when they let the domain change.
if [ -z "$(last_conf_has port)" ] && actual=$(other_cluster_domain "$domain" "$service" </etc/resolv.conf); then
  reason="platform.clusterDomain is $domain, which DNS does not resolve. Set it to $actual, and run the update [cluster-domain-wrong]"
  log "$reason"
  echo "$reason" >/dev/termination-log
  exit 1
fi
cp "$CONFIG/node.env" "$began"
host=$POD_NAME.$service

for conf in "$CONFIG"/*.conf; do
  sed "s/@HOST@/$host/" "$conf" >"$NODE_HOME/conf/${conf##*/}"
done

# This node.env sources the mounted file while its transport settings still match, because the list of peers may change before the node stops.
cat >"$NODE_HOME/conf/node.env" <<EOF
facts='$CONFIG/node.env'
[ "\$(TLS='' BOTH_PORTS='' && . "\$facts" && echo "$TRANSPORT")" = '$(transport_of "$began")' ] || facts='$began'
. "\$facts"
NODE_NAME='$POD_NAME'
HOST='$host'
AUTHORITIES='$NODE_HOME/secrets/authorities.crt'
EOF

if [ -f "$CONFIG/users" ]; then
  external=$(external_users)
  while read -r user rules; do
    file=$(password_of "$user") || continue
    if within "$user" "$external"; then
      printf 'user %s reset on %s%s\n' "$user" "$(external_hashes "$user" "$file" "$SHORT_OVERLAP_SECONDS" '' '')" "$rules"
    else
      acl_line "$user" "$file" "$(revocations_of "$user")$rules"
    fi
  done <"$CONFIG/users" >"$NODE_HOME/secrets/users.acl"
  [ -z "${TEAMS-}" ] || read_declarations | grep '^user ' >>"$NODE_HOME/secrets/users.acl" || :
  for user in operator replication; do ln -sf "$PASSWORDS/$user" "$NODE_HOME/secrets/$user"; done
fi

for file in tls.crt tls.key ca.crt; do [ ! -f "$PASSWORDS/$file" ] || ln -sf "$PASSWORDS/$file" "$NODE_HOME/secrets/$file"; done

run_node
