# shellcheck shell=sh disable=SC2295
# Applies the passwords of a Kubernetes Secret that someone else manages, also between updates. Applications get a new password at different times, so the
# previous one stays valid for an overlap. The file $ACCEPTED has a line "!external USER SECONDS SOURCE HASH..." for each such user. ExternalPassword.cs
# writes it.

# The overlap with `auth.acceptFormer: false`, unless an update ends it sooner.
SHORT_OVERLAP_SECONDS=3600
# By then each peer has applied any password that was replaced before this pod saw it.
PASSWORD_RECHECK_SECONDS=30
# An update's Job may have applied another version of the Secret.
PASSWORD_REPEAT_SECONDS=600

# monitor_passwords PID: runs watch_passwords until that process exits.
monitor_passwords() {
  local pause=1
  ACCEPTED=$PASSWORDS/accepted
  while watch_passwords || :; do
    [ -z "${APPLIED_PASSWORDS-}" ] || pause=15
    sleep "$pause" && kill -0 "$1" 2>/dev/null || return 0
  done
}

# watch_passwords: starts no process until a mounted password changes, or RECHECK_AT is due. Keeps the passwords that it has applied in APPLIED_PASSWORDS.
watch_passwords() {
  local file password mounted=''
  for file in "$PASSWORDS/default" "${APPLICATIONS-}"/redis-password-*; do
    password=''
    read -r password 2>/dev/null <"$file" || :
    mounted="$mounted$password$NL"
  done
  ticks
  if [ "$mounted" != "${APPLIED_PASSWORDS-}" ]; then
    (follow_secret) || return 0
    [ -z "${APPLIED_PASSWORDS-}" ] || log "the mounted passwords have changed [passwords-changed]"
    RECHECK_AT=$((TICKS + PASSWORD_RECHECK_SECONDS * 100)) APPLIED_PASSWORDS=$mounted
  elif [ "$TICKS" -ge "$RECHECK_AT" ]; then
    ! (follow_secret) || RECHECK_AT=$((TICKS + PASSWORD_REPEAT_SECONDS * 100))
  fi
}

# follow_secret: applies the mounted passwords to this pod's server. The previous password is a peer's if this pod has never seen it, because the pod has
# just started or has missed a change.
follow_secret() {
  local peer others='' SEEN="$NODE_HOME/seen-passwords"
  [ -n "$(external_users)" ] || return 0
  load node
  if [ -z "${APPLIED_PASSWORDS-}" ]; then
    : >"$SEEN"
    for peer in $PEERS; do ! others=$(call "$peer" ACL LIST) || break; done
  else
    others=$(for peer in $PEERS $SENTINELS; do call "$peer" ACL LIST || :; done)
  fi
  set_external_passwords "$LOOPBACK:$PORT" "$SHORT_OVERLAP_SECONDS" "$others"
}

# external_users: prints the users whose passwords are in an existing Secret, on one line.
external_users() { lines_after '!external' 2>/dev/null <"$ACCEPTED" | cut -d ' ' -f 1 | tr '\n' ' '; }

# set_external_passwords HOST:PORT LEAST_SECONDS [PEERS_ACL]: gives that server's external users their mounted and their previous passwords. An overlap of 0
# lasts LEAST_SECONDS. Fails if the server does not confirm it.
set_external_passwords() {
  local acl user file own planned before='' after=''
  acl=$(call "$1" ACL LIST) || return 1
  for user in $(among "$(external_users)" "$(printf '%s\n' "$acl" | user_names_in)"); do
    file=$(password_of "$user") || continue
    # An empty password would let anyone in.
    [ -n "$(cat "$file")" ] || continue
    ! printf '%s\n' "$acl" | is_anonymous "$user" || continue
    own=$(printf '%s\n' "$acl" | hashes_in "$user")
    # Only the pod can tell whether the Secret has gone back to an earlier password. The Job may just have an older version of it.
    [ -n "${SEEN-}" ] || ! has_end "$(hash_of "$file")" "$own" || continue
    planned=$(external_hashes "$user" "$file" "$2" "$own" "$(printf '%s\n' "${3-}" | hashes_in "$user")")
    before="${before}user $user $own$NL" after="${after}user $user $planned$NL"
  done
  change_passwords "$1" "$before" "$after"
}

# external_hashes USER FILE LEAST_SECONDS OWN PEERS: prints the hashes that the user should have, given those that its server and the peers have.
external_hashes() (
  local user="$1" current seconds kept all hash previous end
  current=$(hash_of "$2")
  read -r seconds _ kept <<LINE
$(lines_after "!external $user" <"$ACCEPTED")
LINE
  [ "$seconds" != 0 ] || seconds=$3
  end=$END_MARK$(printf %012d $((seconds == 0 ? 0 : $(date +%s) + seconds)))
  kept=$(without_ended "user $user $kept" | hashes_in "$user")
  all="$kept $(revocations_of "$user") $4 $5"
  if within "${current%$HALF_HASH}$END_MARK$REVOKED" "$all"; then
    log "the Secret has a revoked password for user $user, which stays refused. Store a new one [password-revoked]"
    previous=$4 end=''
  elif [ "$seconds" = 0 ]; then
    previous=$4
  else
    previous=$(previous_hash "$user" "$current" "$4" "$5")
  fi
  {
    echo "$current"
    for hash in $all; do case $hash in *"$END_MARK$REVOKED") echo "$hash" ;; esac done
    for hash in $previous $kept; do
      case $hash in "$current" | *"$END_MARK"*) continue ;; esac
      echo "$hash"
      echo "$all" | tr ' ' '\n' | grep -F "${hash%$HALF_HASH}$END_MARK" || :
      if [ "$seconds" = 0 ] || ! has_end "$hash" "$all"; then echo "${end:+${hash%$HALF_HASH}$end}"; fi
    done
  } | sort -u | tr '\n' ' '
)

# previous_hash USER CURRENT OWN PEERS: prints the latest of these hashes that is not the current one. Adds them all to the file $SEEN, if that is set.
previous_hash() {
  local hash known='' earlier='' latest=''
  if [ -n "${SEEN-}" ]; then
    known=$(lines_after "$1" <"$SEEN" | tr '\n' ' ')
    for hash in $2 $3 $4; do within "$hash" "$known" || echo "$1 $hash"; done >>"$SEEN"
  fi
  for hash in $3; do
    case $hash in "$2" | *"$END_MARK"*) continue ;; esac
    # A password without an end was the current one until now.
    if has_end "$hash" "$3"; then earlier=$hash; else latest=$hash; fi
  done
  for hash in $4; do
    case $hash in "$2" | *"$END_MARK"*) ;; *) within "$hash" "$known $3" || latest=$hash ;; esac
  done
  echo "${latest:-$earlier}"
}

# has_end HASH HASHES: whether one of the hashes is that password's end.
has_end() { case $2 in *"${1%$HALF_HASH}$END_MARK"*) ;; *) return 1 ;; esac }

# password_of USER: prints the path of the user's mounted password, or logs a warning and fails. A missing file must not lock out the other users: the kubelet
# mounts a new file only after a delay, and a Secret that someone else wrote may lack the key.
password_of() {
  local file
  if within "$1" "$BUILT_IN_USERS"; then file=${ACCEPTED%/*}/$1; else file=$(mounted_password_of "$1"); fi
  [ ! -f "$file" ] || { echo "$file" && return; }
  log "user $1 cannot log in because no password is mounted for it"
  return 1
}
