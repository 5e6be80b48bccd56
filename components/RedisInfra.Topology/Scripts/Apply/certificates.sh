# shellcheck shell=sh
# Loads renewed TLS certificates into a running node.
#
# The scripts connect with a copy of the certificate, key and CAs that their own server has loaded, and replace the copy
# after each reload. They therefore reach that server even after files from another CA have arrived. The copy is in the
# node's home, or on Docker in the container's `/tmp`, and never in the data directory.
#
# In a pod, a sentinel restarts for a new certificate only when no data node refuses that certificate. A pod that starts
# with one waits for the same. A sentinel that could not reach the primary would otherwise vote to replace it.

# certificate_sum: prints a checksum of the certificate, its key and the CA.
certificate_sum() { cat "$SECRETS_DIR/tls.crt" "$SECRETS_DIR/tls.key" "$SECRETS_DIR/ca.crt" | cksum; }

# certificate_changed: whether the node has those files, and they differ from the ones that the server has loaded.
certificate_changed() {
  has_certificates && [ -e "$SECRETS_DIR/ca.crt" ] || return 1
  [ "$(certificate_sum)" != "$(cat "$DATA_DIR/tls.sum" 2>/dev/null)" ]
}

# copy_loaded_certificate: copies the files that the server loads to LOADED_TLS.crt and LOADED_TLS.key. `client` uses the copy, so it still reaches the server
# after files from another CA have arrived.
copy_loaded_certificate() (
  umask 077
  mark_authorities
  { cat "${AUTHORITIES:-$SECRETS_DIR/ca.crt}" >"$LOADED_TLS.new" && mv -f "$LOADED_TLS.new" "$LOADED_TLS.crt" &&
    { cat "$SECRETS_DIR/tls.crt" && echo && cat "$SECRETS_DIR/tls.key"; } >"$LOADED_TLS.new" && mv -f "$LOADED_TLS.new" "$LOADED_TLS.key"; } ||
    rm -f "$LOADED_TLS.key"
)

# tolerate_replaced_certificate: if there are new files and the copy no longer reaches this node's own server, sets USES_NEW_TLS. If those fail too, sets
# UNVERIFIED to the server's addresses, and `client` skips its verification. An expired server could otherwise neither be renewed nor stopped in an orderly way.
tolerate_replaced_certificate() {
  certificate_changed && has_invalid_certificate "$LOOPBACK:$PORT" || return 0
  USES_NEW_TLS=yes
  ! has_invalid_certificate "$LOOPBACK:$PORT" || UNVERIFIED="$ME $LOOPBACK:$PORT"
}

# find_peer_of_other_ca: prints a data node that cannot be reached with the new files, or fails.
find_peer_of_other_ca() {
  local peer USES_NEW_TLS=yes
  for peer in $PEERS; do ! has_invalid_certificate "$peer" || { echo "$peer" && return; }; done
  return 1
}

# reload_certificate: makes the server load changed files, which keeps its connections. All three are set at once, because they belong together. Exits with 1
# if the server rejects them, because a restart with them would fail too. Sentinel cannot reload them (redis/redis#12028), so for a sentinel this calls
# needs_restart.
reload_certificate() {
  local sum
  certificate_changed || return 0
  [ "$NODE_KIND" = data ] || { needs_restart "a new certificate" && return; }
  sum=$(certificate_sum)
  mark_authorities
  if ! call "$ME" CONFIG SET tls-cert-file "$SECRETS_DIR/tls.crt" tls-key-file "$SECRETS_DIR/tls.key" \
    tls-ca-cert-file "${AUTHORITIES:-$SECRETS_DIR/ca.crt}" >/dev/null; then
    if check_serving; then log "the server rejected the new certificate; see the server log for the cause [certificate-rejected]"; else report_condition; fi
    exit 1
  fi
  copy_loaded_certificate
  echo "$sum" >"$DATA_DIR/tls.sum"
}
