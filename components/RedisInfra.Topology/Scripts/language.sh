# shellcheck shell=sh
# A port, encryption or passwords at all that come or go where a platform restarts a node only once the one before serves. Who starts the new way
# can't reach the others, so it would never serve; and sentinels of the new way would replace a primary by a node that lacks what it took since.

# await_one_language: until nobody is there who is reached as this node was before. The others serve meanwhile.
await_one_language() {
  ENCRYPTED=$(had tls-port) ASKED=$(had aclfile)
  read -r before 2>/dev/null <"$DATA_DIR/peers" || before=$ORDER
  # A new node has the others' way, or there are none.
  if [ "${ENCRYPTED:-${TLS:-no}} ${ASKED:-$AUTH}" != "${TLS:-no} $AUTH" ]; then
    before="$before $SENTINELS"
  elif [ "${before##*:}" = "${ORDER##*:}" ]; then
    return 0
  fi
  told='' silent=0
  # One that is busy, or whose name can't be looked up just now, is there all the same.
  while [ "$silent" -lt 3 ]; do
    silent=$((silent + 1))
    if other=$(speaks_as_before); then
      [ -n "$told" ] || say "waiting for $other, which still has the old port, TLS or auth settings." \
        "These cannot change in a rolling update: delete all Redis and Sentinel pods at once. Their volumes are kept [transport-change]"
      told=yes silent=0
    fi
    sleep 2
  done
}

# speaks_as_before: who does.
speaks_as_before() {
  for peer in $before; do
    [ "${peer%:*}" = "$HOST" ] || ! is_as_before "$peer" || { echo "$peer" && return; }
  done
  return 1
}

# is_as_before HOST:PORT: by what a stranger is told there, who asks in the former way.
is_as_before() {
  if [ "$ENCRYPTED/${TLS-}" = yes/ ]; then
    # Without a certificate: but a plain greeting is refused.
    case $(plainly "$1") in *'reset by peer'* | *'closed the connection'*) return 0 ;; *) return 1 ;; esac
  fi
  answer=$(TLS=$ENCRYPTED AUTH=no cli -h "${1%:*}" -p "${1##*:}" PING 2>&1) || :
  case $ASKED/$answer in
    */ | *'not connect'* | *rror:*) return 1 ;;
    yes/NOAUTH*) ;;
    yes/* | no/NOAUTH*) return 1 ;;
  esac
}
