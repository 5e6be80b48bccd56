# shellcheck shell=sh
# The readiness check. In a pod, readiness also permits the next eviction, so there a replica must be a sound failover candidate.
# Neither a lost primary nor a degraded cluster makes a node unready.

RECHECK_SECONDS=180

# check_ready: fails unless the node is ready. Asks the server, and in a pod its primary and the sentinels too. Prints the reason if the node is
# not ready. Sets LINK.
check_ready() {
  local own
  LINK=''
  if [ "$NODE_KIND" = sentinel ]; then
    [ "$(call "$ME" PING)" = PONG ] || explain_silence || return 1
    [ -z "${IN_POD-}" ] || require_dns_name
    return
  fi
  own=$(info "$ME") || explain_silence || return 1
  ! is_loading "$own" || not_ready "the server is loading its data [loading]" || return 1
  is_replica "$own" || return 0
  ! never_linked "$own" || not_ready "this replica has not synchronized since it started [not-synchronized]" || return 1
  ! awaits_first_aof "$own" || not_ready "this replica has not written its append-only file yet [not-durable]" || return 1
  [ -z "${IN_POD-}" ] || { require_dns_name && check_candidate "$own"; }
}

# not_ready REASON: prints it, for the kubelet's event, and fails.
not_ready() { echo "$1" && return 1; }

# explain_silence: fails. In a pod it prints the reason: the last message that pod.sh has kept, unless the server listens by now.
explain_silence() {
  [ -n "${IN_POD-}" ] || return 1
  ! listens && grep -s . "$NODE_HOME/last-message" || echo "the server does not answer [no-answer]"
  return 1
}

# check_candidate INFO: fails with the reason unless this replica could take over without losing data. Sets LINK.
check_candidate() {
  inspect_link "$1"
  case $LINK/${SAMPLE_STALE-} in
    detached/*) not_ready "this replica does not stream from the primary $CURRENT [replica-detached]" ;;
    orphaned/yes) not_ready "this replica lacks writes that the lost primary accepted [replica-stale]" ;;
    attached/*)
      [ "$FAILOVER" != sentinel ] || sentinels_reach "$ME" "$(run_id_of "$ME")" ||
        not_ready "most sentinels are not connected to this replica [replica-unreachable]"
      ;;
  esac
}

# require_dns_name: fails until the pod's DNS name has led to this server once. A DNS outage after that does not make the pod unready.
require_dns_name() {
  local found
  case $HOST in *[!0-9.]*) ;; *) return 0 ;; esac
  [ ! -e "$NODE_HOME/named" ] || return 0
  # The final dot bypasses /etc/hosts, where the pod's own name is always current.
  found=$(run_id_of "$HOST.:$PORT")
  [ -n "$found" ] && [ "$found" = "$(run_id_of "$ME")" ] || not_ready "DNS does not resolve $HOST to this pod yet [name-stale]" || return 1
  : >"$NODE_HOME/named"
}

# is_still_ready: whether the last probe passed recently, and the server has kept answering with the same role and link since. Starts no process.
is_still_ready() {
  local passed revision TICKS SAMPLE_REVISION SAMPLE_ROLE SAMPLE_STALE
  read_sample && read -r passed revision 2>/dev/null <"$NODE_HOME/ready" &&
    [ "$revision" = "$SAMPLE_REVISION" ] && [ $((TICKS - passed)) -lt $((RECHECK_SECONDS * 100)) ]
}

# remember_ready: records a passed probe for is_still_ready. An orphaned replica is checked every time, because a new primary can appear at any moment.
remember_ready() {
  [ -n "${IN_POD-}" ] && [ "$LINK" != orphaned ] || return 0
  ticks
  echo "$TICKS $SAMPLE_REVISION" >"$NODE_HOME/ready"
}
