# shellcheck shell=sh
# Classifies what a server answers. A server that does not answer normally is not dead, and may hold the only copy of its data.

# diagnose HOST:PORT: sends PING. Sets ANSWER to the reply or the client's error, and CONDITION to one of:
#   serving   accepts administrative commands, although it may reject writes (MISCONF, OOM) or reads (MASTERDOWN)
#   loading   is loading its data
#   busy      runs a script, a function or a module command
#   full      has reached maxclients. With TLS it closes the connection before the handshake
#   denied    rejects our password or certificate
#   refused   does not listen at that address
#   silent    did not answer in time: it is paused, or runs a slow command
diagnose() {
  # With TLS, a full server would end the client with SIGPIPE, before it has printed the error.
  ANSWER=$(trap '' PIPE && cli -h "${1%:*}" -p "${1##*:}" PING 2>&1) || :
  case $ANSWER in
    *'max number of clients'*) CONDITION=full ;;
    *PONG* | *MISCONF* | *'OOM '* | *MASTERDOWN*) CONDITION=serving ;;
    *LOADING*) CONDITION=loading ;;
    *BUSY*) CONDITION=busy ;;
    *NOAUTH* | *WRONGPASS* | *NOPERM* | *DENIED* | *certificate* | *' alert '*) CONDITION=denied ;;
    *'timed out'*) CONDITION=silent ;;
    *SSL_connect*) CONDITION=full ;;
    *'not connect'*) CONDITION=refused ;;
    *) CONDITION=silent ;;
  esac
}

# check_serving: diagnoses this node's server, and fails unless it accepts administrative commands. Sets ANSWER and CONDITION.
check_serving() {
  diagnose "$HOST:$PORT"
  [ "${TLS-}/$CONDITION" != yes/silent ] || ! is_certificate_error "$ANSWER" || ! certificate_changed || CONDITION=denied
  [ "$CONDITION" = serving ]
}

# is_overload CONDITION: whether a server in that condition is certainly alive, but cannot say what data it has.
is_overload() { case $1 in busy | full) ;; *) return 1 ;; esac }

# is_overloaded HOST:PORT: whether that server is in such a condition.
is_overloaded() {
  local ANSWER CONDITION
  diagnose "$1" && is_overload "$CONDITION"
}

# is_paused HOST:PORT: whether the server's host accepts a connection, but the server answers nothing. A lost host accepts none. With -r 0, redis-cli
# only connects.
is_paused() { [ -z "$(plain_ping "$1")" ] && "$TIMEOUT" "$REQUEST_TIMEOUT" "$CLI" -h "${1%:*}" -p "${1##*:}" -r 0 PING >/dev/null 2>&1; }

# report_condition: logs the last ANSWER, and the remedy for the last CONDITION.
report_condition() {
  local remedy quote
  case $CONDITION in
    loading) remedy='Wait until it has loaded its data [loading]' ;;
    busy) remedy='Wait for the script to finish, or end it with SCRIPT KILL or FUNCTION KILL [busy]' ;;
    full) remedy='It has reached redis.maxclients. Raise that setting or, if that does not help, close some client connections [maxclients]' ;;
    denied) remedy='Restore the password or certificate that it was started with [access-denied]' ;;
    *) remedy='Wait for its slow command to finish, or resume it if it is paused. Killing it loses whatever it has not saved [no-answer]' ;;
  esac
  quote=${ANSWER%%"$NL"*}
  quote=${quote%.}
  log "the server does not accept commands and may hold data that no other node has, so it was left running." \
    "Its answer: ${quote:-none within $REQUEST_TIMEOUT s}. $remedy"
}

# accepts_current_login HOST:PORT: whether the node accepts the current password, or needs none if auth is off. Other nodes could not replicate from it
# otherwise.
accepts_current_login() { case $AUTH/$(call "$1" ACL WHOAMI) in yes/operator | no/default) ;; *) return 1 ;; esac }

# has_server HOST:PORT: whether a server answers there, even if it requires an old password or TLS. An HTTP reply comes from a proxy and does not count.
has_server() { case $(plain_ping "$1") in '' | *'not connect'* | *'got "H"'*) return 1 ;; esac }
