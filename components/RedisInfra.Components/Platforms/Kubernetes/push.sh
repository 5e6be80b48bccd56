#!/bin/sh
# The entry point of the Job that runs once per update on Kubernetes. It reconciles the deployment, then sends the current passwords and the application users
# to the running nodes.
set -eu
SCRIPTS=$(dirname -- "$0")
export AUTHORITIES="$NODE_HOME/authorities.crt"
sh "$SCRIPTS/node.sh" form
set -- functions
# shellcheck source=/dev/null
. "$SCRIPTS/node.sh"
load deployment
# Each change is sent once, and a server that forks or runs a slow command answers late.
# shellcheck disable=SC2034
REQUEST_TIMEOUT=$MAX_REQUEST_TIMEOUT

# own_passwords: prints ACL lines with the passwords of the built-in users. Their rules stay as they were when the pod started.
own_passwords() {
  local user file
  for user in $BUILT_IN_USERS; do
    file=$SECRETS_DIR/$user
    within "$user" "$EXTERNAL_USERS" || [ ! -f "$file" ] || echo "user $user resetpass $(hashes_of "$user" "$file")"
  done
}

# send_or_exit NODE: sends the commands on standard input, because other users can read a process's arguments. Exits unless every reply is OK. The Job then
# retries, because a node that misses one password change may be unreachable after the next.
send_or_exit() {
  local answers
  answers=$(call "$1") || { log "$1 did not answer, so it may lack the new passwords [no-answer]" && exit 1; }
  [ "$(printf '%s\n' "$answers" | sort -u)" = OK ] || { log "$1 did not accept the new passwords" && exit 1; }
}

# refuse_revoked LISTING ACL: exits if the ACL has a password that is revoked in that reply to ACL LIST.
refuse_revoked() {
  local pair listed
  case $1 in *"$END_MARK$REVOKED"*) listed=$(password_pairs "$1") ;; *) return 0 ;; esac
  for pair in $(password_pairs "$(without_ended "$2")"); do
    case $pair in *"$END_MARK"*) continue ;; esac
    # shellcheck disable=SC2295
    within "${pair%$HALF_HASH}$END_MARK$REVOKED" "$listed" || continue
    log "the Secrets have a revoked password of user ${pair%#*}. Render the current stack file, and apply that [password-revoked]"
    exit 1
  done
}

if [ -f "$SECRETS_DIR/operator" ]; then
  ACCEPTED=$SECRETS_DIR/accepted
  EXTERNAL_USERS=$(external_users)
  planned=$(own_passwords)
  passwords=$(without_ended "$planned" | sed 's/^user /ACL SETUSER /')
  replication=$(cat "$SECRETS_DIR/replication")
  used=$(hash_of "$SECRETS_DIR/replication")
  for node in $NODES; do
    users=$(list_users "$node")
    refuse_revoked "$users" "$planned"
    printf '%s\nCONFIG SET masterauth "%s"\n' "$passwords" "$replication" | send_or_exit "$node"
    close_ended "$node" "$users" "$planned"
  done
  for sentinel in $SENTINELS; do
    # A user's first password is the one in use. If the sentinel already has it, the sentinel need not reconnect. The ACL changes are sent last, so that this
    # test stays valid after an interruption.
    users=$(list_users "$sentinel")
    has=$(echo "$users" | hashes_in replication | cut -d ' ' -f 1)
    {
      [ "$has" = "$used" ] ||
        printf 'SENTINEL SET %s auth-pass "%s"\nSENTINEL CONFIG SET sentinel-pass "%s"\n' "$MASTER_NAME" "$replication" "$replication"
      if echo "$users" | is_anonymous default; then echo "$passwords" | grep -v '^ACL SETUSER default '; else echo "$passwords"; fi
    } | send_or_exit "$sentinel"
    close_ended "$sentinel" "$users" "$planned"
  done
fi

# acl_of KIND: prints the ACL lines of the application users for "data" or "sentinel" nodes. Exits if a password is missing. The lines are never written to a
# file, because the hash of a user-chosen password could be cracked.
acl_of() {
  local user rules file
  while read -r user rules; do
    file=$(mounted_password_of "$user")
    [ -f "$file" ] || { log "the Secret has no key ${file##*/}" && exit 1; }
    if within "$user" "$EXTERNAL_USERS"; then
      printf 'user %s resetkeys resetchannels clearselectors -@all on %s\n' "$user" "$rules"
    else
      acl_line "$user" "$file" "$rules"
    fi
  done <"$CONF_DIR/$1.users"
}

# apply_application_users KIND NODES: applies the application users to those nodes, or exits. The built-in users stay as they were when the pod started.
apply_application_users() {
  local acl node teams users
  # Each pod applies the teams' users itself.
  teams=$(sed 's/[^ ][^ ]*/& &./g' "$CONF_DIR/teams" 2>/dev/null) || :
  acl=$(acl_of "$1") || exit 1
  for node in $2; do
    users=$(list_users "$node") || exit 1
    refuse_revoked "$users" "$acl"
    # A removed user must not keep its access, so the Job fails and retries.
    # shellcheck disable=SC2086
    apply_acl_over "$users" "$node" "$acl" $BUILT_IN_USERS $EXTERNAL_USERS $teams || exit 1
  done
}

if [ -n "${APPLICATIONS-}" ]; then
  apply_application_users data "$NODES"
  apply_application_users sentinel "$SENTINELS"
fi

for node in ${EXTERNAL_USERS:+$NODES $SENTINELS}; do
  set_external_passwords "$node" 0 || { log "$node did not accept the passwords of the existing Secret" && exit 1; }
done
