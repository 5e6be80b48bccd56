# shellcheck shell=sh
# Guards against a rolling change of the port, TLS or auth on Kubernetes, where a pod restarts only once the previous one is ready. A node with the new
# settings cannot reach the others, so it would never become ready. Sentinels with the new settings would replace the primary with a node that lacks its
# latest writes.

# wait_for_old_transport_peers: if those settings have changed, waits until no peer has the old ones. The peers keep serving meanwhile. Sets OLD_TLS and
# OLD_AUTH to the previous TLS and auth settings.
wait_for_old_transport_peers() {
  local before logged silent other
  OLD_TLS=$(last_transport) OLD_AUTH=$(last_conf_has aclfile)
  read -r before 2>/dev/null <"$DATA_DIR/peers" || before=$ORDER
  # A new node has no previous settings, and counts as unchanged.
  if [ "${OLD_TLS:-${TLS:-no}} ${OLD_AUTH:-$AUTH}" != "${TLS:-no} $AUTH" ]; then
    before="$before $SENTINELS"
  elif [ "${before##*:}" = "${ORDER##*:}" ]; then
    return 0
  fi
  logged='' silent=0
  # Require three rounds without such a peer, because a peer may be busy or its name may not resolve for a moment.
  while [ "$silent" -lt 3 ]; do
    silent=$((silent + 1))
    if other=$(find_old_transport_peer "$before"); then
      [ -n "$logged" ] || log "waiting for $other, which still has the old port, TLS or auth settings." \
        "These cannot change in a rolling update: delete all Redis and Sentinel pods at once. Their volumes are kept [transport-change]"
      logged=yes silent=0
    fi
    sleep 2
  done
}

# wait_for_peers_of_other_ca: does the same for new certificates that a data node does not accept.
wait_for_peers_of_other_ca() {
  local other logged=''
  while certificate_changed && other=$(find_peer_of_other_ca); do
    [ -n "$logged" ] || log "waiting for $other, whose certificate has expired or is from another CA." \
      "Unless it gets this pod's Secret, delete all Redis and Sentinel pods at once. Their volumes are kept [other-ca]"
    logged=yes
    sleep 2
  done
}

# find_old_transport_peer PEERS: prints the first of them that still has the old settings, or fails.
find_old_transport_peer() {
  local peer
  for peer in $1; do
    [ "${peer%:*}" = "$HOST" ] || ! has_old_transport "$peer" || { echo "$peer" && return; }
  done
  return 1
}

# has_old_transport HOST:PORT: whether the server has the old settings, judged by a request without a password. An open sentinel answers PING.
has_old_transport() {
  local answer
  if [ "$OLD_TLS/${TLS-}" = yes/ ]; then
    # This node no longer has a certificate, but a TLS server gives itself away by closing a plain connection.
    case $(plain_ping "$1") in *'reset by peer'* | *'closed the connection'*) return 0 ;; *) return 1 ;; esac
  fi
  answer=$(TLS=$OLD_TLS AUTH=no cli -h "${1%:*}" -p "${1##*:}" ACL WHOAMI 2>&1) || :
  case $OLD_AUTH/$answer in
    */ | *'not connect'* | *rror:*) return 1 ;;
    yes/NOAUTH* | yes/NOPERM*) ;;
    yes/* | no/NOAUTH* | no/NOPERM*) return 1 ;;
  esac
}
