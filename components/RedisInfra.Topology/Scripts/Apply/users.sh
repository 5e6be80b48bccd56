# shellcheck shell=sh
# Adds, changes and removes ACL users on a running server. Users are updated one by one, because ACL LOAD closes connections: before Redis 7.2 those of all
# users but `default`, and since then those of every changed user.

BUILT_IN_USERS='default operator replication monitor'

# apply_acl HOST:PORT ACL [USER...]: applies the text of an ACL file. Deletes the users that are neither in it nor among the arguments, in which "NAME."
# stands for every user that starts like that. Logs the reason and fails if the server refuses a change.
apply_acl() {
  local before
  before=$(list_users "$1") || return 1
  apply_acl_over "$before" "$@"
}

# list_users HOST:PORT: prints the server's ACL, or logs that it cannot and fails.
list_users() { call "$1" ACL LIST || { log "cannot list the ACL users of $1" && return 1; }; }

# apply_acl_over LISTING HOST:PORT ACL [USER...]: like apply_acl, but deletes only users of that reply to ACL LIST.
apply_acl_over() (
  local server acl whole before planned old new user answers refused
  before=$1 server=$2 whole=$3 acl=$(without_ended "$3")
  shift 3
  planned=$(printf '%s\n' "$acl" | user_names_in)
  old=$(password_pairs "$before") new=$(password_pairs "$acl")
  for user in $(printf '%s\n' "$before" | user_names_in); do
    case $user in *.*) ! within "${user%%.*}." "$*" || continue ;; esac
    if within "$user" "$*" || { within "$user" "$planned" && keeps_password "$user" "$old" "$new"; }; then continue; fi
    # This also closes the user's connections.
    call "$server" ACL DELUSER "$user" >/dev/null || exit 1
  done
  answers=$(printf '%s\n' "$acl" | sed 's/^user /ACL SETUSER /' | call "$server") || :
  refused=$(printf '%s\n' "$answers" | grep . | grep -vx OK) && log "$server rejected the ACL users: $refused [acl-rejected]" && exit 1
  [ "$(printf '%s\n' "$answers" | grep -cx OK)" -eq "$(printf '%s\n' "$acl" | grep -c .)" ] || { log "$server did not confirm all ACL user changes" && exit 1; }
  close_ended "$server" "$before" "$whole"
)

# keeps_password USER OLD_PAIRS NEW_PAIRS: whether the user's connections may stay open. An application user's may if one of its old passwords is still accepted.
# A built-in user's always may, because nodes get the new password while they are connected.
keeps_password() {
  local pair
  within "$1" "$BUILT_IN_USERS" && return
  for pair in $2; do
    case $pair in *"$END_MARK"*) ;; "$1#"*) ! within "$pair" "$3" || return 0 ;; esac
  done
  return 1
}

# password_pairs ACL: prints USER#HASH for each password, on one line. Reading the ACL again for each user would take
# minutes with hundreds of users.
password_pairs() (
  local line word
  set -f
  IFS=$NL
  for line in $1; do
    IFS=' '
    # shellcheck disable=SC2086
    set -- $line
    for word; do
      case $word in '#'*) printf '%s ' "$2$word" ;; esac
    done
  done
)

# acl_line USER FILE RULES: prints the ACL line of a user whose password is in that file. It uses hashes, because redis-cli interprets backslashes.
acl_line() { printf 'user %s reset on %s %s\n' "$1" "$(hashes_of "$1" "$2")" "$3"; }

# hashes_of USER FILE: prints the hash of the password in that file, then the user's hashes in the file $ACCEPTED. Both are needed, because one file may be
# read before a rotation and the other after it.
hashes_of() { printf '%s %s' "$(hash_of "$2")" "$(lines_after "$1" 2>/dev/null <"$ACCEPTED")"; }

# hash_of FILE: prints the hash of the password in that file.
hash_of() { printf '#%s' "$(printf %s "$(cat "$1")" | sha256sum | cut -d ' ' -f 1)"; }

# lines_after WORDS: reads lines, and prints the rest of those that start with these words. A user's name is no pattern,
# although it can have a dot. grep comes first, because `read` makes a system call for each character.
lines_after() {
  local line
  grep -F -e "$1 " | while IFS= read -r line; do
    case $line in "$1 "*) printf '%s\n' "${line#"$1 "}" ;; esac
  done
}

# mounted_password_of USER: prints the path of an application user's password in a pod. AclUsers.FileNameOf has the same rule.
mounted_password_of() { echo "${APPLICATIONS-}/redis-password-$(echo "$1" | sed 's/[@:+]/_/g')"; }

# user_names_in: reads ACL lines, and prints the user names.
user_names_in() { sed -n 's/^user \([^ ]*\) .*/\1/p' | tr '\n' ' '; }

# hashes_in USER: reads ACL lines, and prints that user's password hashes.
hashes_in() { lines_after "user $1" | tr ' ' '\n' | grep -x '#[0-9a-f]\{64\}' | tr '\n' ' '; }

# is_anonymous USER: reads ACL lines, and succeeds if that user needs no password. Setting a password would end that.
is_anonymous() { lines_after "user $1" | grep -q ' nopass '; }

# log_in_as_operator: logs in with the operator's planned password. If that is rejected, it changes OPERATOR to the password that the server last applied. Fails
# if that is rejected too.
log_in_as_operator() {
  [ "$(call "$ME" ACL WHOAMI)" != operator ] || return 0
  [ -f "$DATA_DIR/operator" ] && OPERATOR=$(cat "$DATA_DIR/operator") && [ "$(call "$ME" ACL WHOAMI)" = operator ]
}

# apply_users: applies users.acl if it has changed, and reads OPERATOR again. Exits with 1 if the server refuses, because a restart with that file would fail
# too.
apply_users() {
  [ "$(users_sum)" != "$(cat "$DATA_DIR/users.acl.sum")" ] || return 0
  apply_acl "$ME" "$(cat "$SECRETS_DIR/users.acl")" || exit 1
  read_operator
  remember_users
}

# users_sum: prints a checksum of users.acl.
users_sum() { cksum <"$SECRETS_DIR/users.acl"; }

# remember_users: records the checksum of the applied users, and the operator's password. A pod stores no password on its volume, because there push.sh sends
# the new passwords.
remember_users() {
  users_sum >"$DATA_DIR/users.acl.sum"
  [ -n "${IN_POD-}" ] || (umask 077 && cat "$SECRETS_DIR/operator" >"$DATA_DIR/operator")
}

# apply_secrets: applies changed users, and the password with which this node logs in to others. Exits if the server refuses.
apply_secrets() {
  local password REQUEST_TIMEOUT="$MAX_REQUEST_TIMEOUT"
  [ "$AUTH" = yes ] || return 0
  apply_users
  password=$(cat "$SECRETS_DIR/replication")
  if [ "$NODE_KIND" = data ]; then
    [ "$(setting "$ME" masterauth)" = "$password" ] || set_secret "CONFIG SET masterauth" "$password"
  elif ! printf '%s\n' "sentinel sentinel-pass $password" | grep -Fqx -f - "$DATA_DIR/sentinel.conf"; then
    set_secret "SENTINEL SET $MASTER_NAME auth-pass" "$password" && set_secret "SENTINEL CONFIG SET sentinel-pass" "$password"
  fi
}

# set_secret COMMAND PASSWORD: sends the command with the password, or exits. It uses standard input, because other users can read a process's arguments.
set_secret() { [ "$(printf '%s "%s"\n' "$1" "$2" | call "$ME")" = OK ] || { log "the server did not accept the new replication password" && exit 1; }; }
