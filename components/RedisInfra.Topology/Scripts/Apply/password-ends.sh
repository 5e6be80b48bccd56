# shellcheck shell=sh disable=SC2295
# Ends the passwords that were replaced or revoked. A password's end is one more hash of its user, which no password has: the first half of the password's
# hash, END_MARK, and a Unix time of 12 digits. So it reaches every file and server that has the password. PasswordEnd.cs has the same format.
#
# The time 0 marks a revocation. The files keep a password after its end, so that time alone changes no resource. It is
# left out whenever a server starts or gets its users, and the supervisor removes it from a running server within a
# minute.

END_MARK=00000000000000000000
# The time of a revoked password, whose end stays after the password is gone.
REVOKED=000000000000
HALF_HASH='????????????????????????????????'

# passed_ends ACL: prints USER#HALF for each password whose end has passed, on one line.
passed_ends() {
  local pair now
  case $1 in *"$END_MARK"*) now=$(date +%s) ;; *) return 0 ;; esac
  for pair in $(password_pairs "$1"); do
    case $pair in *"$END_MARK"????????????) [ "${pair#"${pair%????????????}"}" -gt "$now" ] || printf '%s ' "${pair%$HALF_HASH}" ;; esac
  done
}

# without_ended ACL: prints the ACL without the passwords that have ended.
without_ended() (
  local ended line word
  ended=$(passed_ends "$1")
  [ -n "$ended" ] || { printf '%s\n' "$1" && exit; }
  set -f
  IFS=$NL
  for line in $1; do
    IFS=' '
    # shellcheck disable=SC2086
    set -- $line
    line=''
    for word; do
      case $word in *"$END_MARK$REVOKED") ;; '#'*) ! within "$2${word%$HALF_HASH}" "$ended" || continue ;; esac
      line="$line $word"
    done
    printf '%s\n' "${line# }"
  done
)

# close_ended HOST:PORT LISTING ACL: closes the connections of each application user that has a password in that reply to ACL LIST which has ended in the ACL.
# Redis checks a password only at login, and does not note which one a connection used.
close_ended() {
  local ended pair
  ended=$(passed_ends "$3")
  [ -n "$ended" ] || return 0
  for pair in $(password_pairs "$2"); do
    # Closing the nodes' own connections would interrupt replication and running updates.
    case $pair in *"$END_MARK"* | operator#* | replication#* | monitor#*) continue ;; esac
    within "${pair%$HALF_HASH}" "$ended" || continue
    call "$1" CLIENT KILL USER "${pair%#*}" >/dev/null || return 1
    log "a previous password of user ${pair%#*} has ended on $1, so its connections were closed [password-ended]"
  done
}

# change_passwords HOST:PORT LISTING ACL: gives the users of the listing the ACL's passwords that have not ended. It sends only the differences, so that it
# cannot undo a revocation that came after the listing. Fails unless the server confirms them.
change_passwords() {
  local old new pair commands
  old=$(password_pairs "$2") new=$(password_pairs "$(without_ended "$3")")
  commands=$(
    for pair in $new; do within "$pair" "$old" || echo "ACL SETUSER ${pair%#*} #${pair##*#}"; done
    for pair in $old; do within "$pair" "$new" || echo "ACL SETUSER ${pair%#*} !${pair##*#}"; done
  )
  [ -z "$commands" ] || [ "$(printf '%s\n' "$commands" | call "$1" | sort -u)" = OK ] || return 1
  close_ended "$@"
}

# end_passwords: removes the passwords that have ended from this node's server. A pod also notes the revocations on its volume, because its Secrets may lack
# them: an existing Secret never has them, and outdated manifests may be applied.
end_passwords() (
  local acl pair revoked
  [ -n "${IN_POD-}" ] || grep -qs "$END_MARK" "$SECRETS_DIR/users.acl" || exit 0
  load node
  acl=$(call "$LOOPBACK:$PORT" ACL LIST) || exit 0
  case $acl in *"$END_MARK"*) change_passwords "$LOOPBACK:$PORT" "$acl" "$acl" || : ;; *) acl='' ;; esac
  [ -n "${IN_POD-}" ] && { [ -n "$acl" ] || [ -s "$DATA_DIR/revoked" ]; } || exit 0
  revoked=$(for pair in $(password_pairs "$acl"); do
    case $pair in operator#* | replication#*) ;; *"$END_MARK$REVOKED") echo "${pair%#*} #${pair##*#}" ;; esac
  done)
  [ "$revoked" = "$(cat "$DATA_DIR/revoked" 2>/dev/null)" ] ||
    { echo "$revoked" >"$DATA_DIR/revoked.new" && mv "$DATA_DIR/revoked.new" "$DATA_DIR/revoked"; }
)

# revocations_of USER: prints the user's revocations that end_passwords has noted, on one line.
revocations_of() { [ ! -f "${DATA_DIR-}/revoked" ] || lines_after "$1" <"$DATA_DIR/revoked" | tr '\n' ' '; }

# acl_directive: prints the directive for the users with which a server starts, or exits. If a planned password has ended, they are in a copy without it.
acl_directive() {
  local file="$SECRETS_DIR/users.acl" acl
  acl=$(cat "$file")
  if [ -n "$(passed_ends "$acl")" ]; then
    file=$DATA_DIR/valid-users.acl
    [ -z "${IN_POD-}" ] || file=$SECRETS_DIR/valid-users.acl
    (umask 077 && without_ended "$acl" >"$file") || { log "cannot write $file" && exit 1; }
  fi
  path_directive aclfile "$file"
}
