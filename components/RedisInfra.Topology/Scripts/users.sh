# shellcheck shell=sh
# Users that come, change and go while a server runs. One by one, because ACL LOAD ends everybody's connections: before Redis 7.2
# those of all users but `default`, since then those of each that changed.

OWN_USERS='default operator replication monitor'

# put_users_in_force HOST:PORT ACL [USERS...]: those that neither the text of an ACL file names nor the call go. Fails where the server
# refuses one, and tells what it said.
put_users_in_force() (
  server=$1 acl=$2
  shift 2
  before=$(call "$server" ACL LIST) || { say "cannot list the ACL users of $server" && exit 1; }
  planned=$(printf '%s\n' "$acl" | names_in)
  for user in $(printf '%s\n' "$before" | names_in); do
    if within "$user" "$*" || { within "$user" "$planned" && keeps_password "$user" "$before" "$acl"; }; then continue; fi
    call "$server" ACL DELUSER "$user" >/dev/null || exit 1 # with its connections
  done
  answers=$(printf '%s\n' "$acl" | sed 's/^user /ACL SETUSER /' | call "$server") || :
  refused=$(printf '%s\n' "$answers" | grep . | grep -vx OK) && say "$server rejected the ACL users: $refused [acl-rejected]" && exit 1
  [ "$(printf '%s\n' "$answers" | grep -cx OK)" -eq "$(printf '%s\n' "$acl" | grep -c .)" ] || { say "$server did not confirm all ACL user changes" && exit 1; }
)

# Whoever has an application's former password is out, unless one of them is accepted still. The deployment's own users are told another one
# while they are connected.
# keeps_password USER BEFORE ACL
keeps_password() {
  within "$1" "$OWN_USERS" && return
  accepted=$(printf '%s\n' "$3" | hashes_in "$1")
  for hash in $(printf '%s\n' "$2" | hashes_in "$1"); do ! within "$hash" "$accepted" || return 0; done
  return 1
}

# acl_line USER FILE RULES: of a user whose password is in that file; by hashes, since redis-cli interprets backslashes.
acl_line() { printf 'user %s reset on %s %s\n' "$1" "$(hashes_of "$1" "$2")" "$3"; }

# hashes_of USER FILE: of the password in that file, and of all that $ACCEPTED has for the user. The two may be read from before and after a change.
hashes_of() { printf '#%s %s' "$(printf %s "$(cat "$2")" | sha256sum | cut -d ' ' -f 1)" "$(sed -n "s/^$1 //p" "$ACCEPTED" 2>/dev/null)"; }

names_in() { sed -n 's/^user \([^ ]*\) .*/\1/p' | tr '\n' ' '; }

hashes_in() { sed -n "s/^user $1 //p" | tr ' ' '\n' | grep -x '#[0-9a-f]\{64\}' | tr '\n' ' '; }

# knows_operator: with the planned password, or with the one that was in force before, where nobody told this node of one in between: then that is
# used until it has the new one.
knows_operator() {
  [ "$(call "$ME" ACL WHOAMI)" != operator ] || return 0
  [ -f "$DATA_DIR/operator" ] && OPERATOR=$(cat "$DATA_DIR/operator") && [ "$(call "$ME" ACL WHOAMI)" = operator ]
}

# Exit 1, not a restart, where the server refuses: one that starts with such a file ends at once.
apply_users() {
  [ "$(users_sum)" != "$(cat "$DATA_DIR/users.acl.sum")" ] || return 0
  put_users_in_force "$ME" "$(cat "$SECRETS_DIR/users.acl")" || exit 1
  read_operator
  remember_users
}

users_sum() { cksum <"$SECRETS_DIR/users.acl"; }

# Which are in force. Where nodes read their files by themselves, whoever deploys tells them of passwords, and no volume needs to hold one.
remember_users() {
  users_sum >"$DATA_DIR/users.acl.sum"
  [ -n "${TEND-}" ] || (umask 077 && cat "$SECRETS_DIR/operator" >"$DATA_DIR/operator")
}

# A running node is told of all passwords that changed: whom it takes, and how it logs in at others.
apply_secrets() {
  [ "$AUTH" = yes ] || return 0
  apply_users
  password=$(cat "$SECRETS_DIR/replication")
  if [ "$NODE_KIND" = data ]; then
    [ "$(call "$ME" CONFIG GET masterauth)" = "masterauth$NL$password" ] || set_secret "CONFIG SET masterauth" "$password"
  elif ! printf '%s\n' "sentinel sentinel-pass $password" | grep -Fqx -f - "$DATA_DIR/sentinel.conf"; then
    set_secret "SENTINEL SET $MASTER_NAME auth-pass" "$password" && set_secret "SENTINEL CONFIG SET sentinel-pass" "$password"
  fi
}

# Through stdin: argv is for everybody to read.
set_secret() { [ "$(printf '%s "%s"\n' "$1" "$2" | call "$ME")" = OK ] || { say "the server did not accept the new replication password" && exit 1; }; }
