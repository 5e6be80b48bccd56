# shellcheck shell=sh
# Certificates that are renewed while a node runs.

certificate_sum() { cat "$SECRETS_DIR/tls.crt" "$SECRETS_DIR/tls.key" "$SECRETS_DIR/ca.crt" | cksum; }

# renewed: whether others lie there than those in force.
renewed() { [ "${TLS-}" = yes ] && [ "$(certificate_sum)" != "$(cat "$DATA_DIR/tls.sum" 2>/dev/null)" ]; }

# A server reads the files again when it is told their names, all at once since they belong together; connections stay. Exit 1 where it
# refuses them: one that starts with such files ends at once. Sentinel knows no such way (redis/redis#12028).
renew() {
  renewed || return 0
  [ "$NODE_KIND" = data ] || { needs_restart "a new certificate" && return; }
  call "$ME" CONFIG SET tls-cert-file "$SECRETS_DIR/tls.crt" tls-key-file "$SECRETS_DIR/tls.key" tls-ca-cert-file "$SECRETS_DIR/ca.crt" >/dev/null ||
    { say "the server rejected the new certificate; see the server log for the cause [certificate-rejected]" && exit 1; }
  certificate_sum >"$DATA_DIR/tls.sum"
}
