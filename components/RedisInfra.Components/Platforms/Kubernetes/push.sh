#!/bin/sh
# Forms the deployment, then tells running nodes of passwords and of applications' users.
# shellcheck source-path=SCRIPTDIR/../../../RedisInfra.Topology/Scripts
set -eu
SCRIPTS=$(dirname -- "$0")
sh "$SCRIPTS/node.sh" form
. "$SCRIPTS/lib.sh"
. "$SCRIPTS/users.sh"
load deployment

# Whom nodes take, and how they log in at others. Their rules are those that their pods started with.
own_passwords() {
  for user in $OWN_USERS; do
    file=$SECRETS_DIR/$user
    [ ! -f "$file" ] || echo "ACL SETUSER $user resetpass $(hashes_of "$user" "$file")"
  done
}

# tell NODE: the commands on stdin, since argv is for everybody to read. A node that misses one change may be lost at the next: the Job tries again.
tell() {
  answers=$(call "$1") || answers=
  [ "$(printf '%s\n' "$answers" | sort -u)" = OK ] || { say "$1 did not accept the new passwords" && exit 1; }
}

if [ -f "$SECRETS_DIR/operator" ]; then
  ACCEPTED=$SECRETS_DIR/accepted
  passwords=$(own_passwords)
  replication=$(cat "$SECRETS_DIR/replication")
  used=$(hashes_of replication "$SECRETS_DIR/replication" | cut -d ' ' -f 1)
  for node in $NODES; do
    printf '%s\nCONFIG SET masterauth "%s"\n' "$passwords" "$replication" | tell "$node"
  done
  for sentinel in $SENTINELS; do
    # The first of a user's passwords is the one that it uses: where that is there already, connections needn't be made anew. So it comes last.
    has=$(call "$sentinel" ACL LIST | hashes_in replication | cut -d ' ' -f 1)
    {
      [ "$has" = "$used" ] ||
        printf 'SENTINEL SET %s auth-pass "%s"\nSENTINEL CONFIG SET sentinel-pass "%s"\n' "$MASTER_NAME" "$replication" "$replication"
      printf '%s\n' "$passwords"
    } | tell "$sentinel"
  done
fi

# acl_of KIND: applications' users of data nodes or sentinels, in no file: hashes of chosen passwords tell them.
acl_of() {
  while read -r user rules; do
    file=$APPLICATIONS/redis-password-$user
    [ -f "$file" ] || { say "the Secret has no key ${file##*/}" && exit 1; }
    acl_line "$user" "$file" "$rules"
  done <"$CONF_DIR/$1.users"
}

# The deployment's own users are as their pods started with them.
put_applications() {
  acl=$(acl_of "$1") || exit 1
  for node in $2; do
    # shellcheck disable=SC2086
    put_users_in_force "$node" "$acl" $OWN_USERS || exit 1 # who is to go mustn't stay: the Job tries again
  done
}

if [ -n "${APPLICATIONS-}" ]; then
  put_applications data "$NODES"
  put_applications sentinel "$SENTINELS"
fi
