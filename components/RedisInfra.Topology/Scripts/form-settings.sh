# shellcheck shell=sh
# What somebody changed in running nodes by hand, found and taken back. The deployment's home has what nodes take while they run: directives
# in redis.conf and sentinel.conf, users in data.acl and sentinel.acl; none of them where the platform sees to it otherwise. The shell compares: on
# a busy host each further process costs more than the question.

# note_settings: what is planned, as NAME VALUE in the words of the answers, and the questions that bring these.
note_settings() {
  names=''
  if [ -f "$CONF_DIR/redis.conf" ]; then
    while read -r name value; do
      case $value in '"'*'"') value=${value#'"'} value=${value%'"'} ;; esac
      echo "$name $value"
      names="$names $name"
    done <"$CONF_DIR/redis.conf"
  fi >"$WORK/data.planned"
  if [ -f "$CONF_DIR/sentinel.conf" ]; then
    while read -r _ name _ value; do echo "$name $value"; done <"$CONF_DIR/sentinel.conf"
  fi >"$WORK/sentinel.planned"
  # A value may be empty, and the last lines of an answer that are get lost: so a PING comes last.
  { printf 'ROLE\nCONFIG GET%s\n' "$names" && ask_users data && echo PING; } >>"$WORK/data.questions"
  { ask_users sentinel && echo PING; } >>"$WORK/sentinel.questions"
}

# ask_users KIND: what a user's rules amount to the server itself says of one who has them for a moment, and is off.
ask_users() {
  acl=$SECRETS_DIR/$1.acl trials=''
  [ "$AUTH" = yes ] && [ -f "$acl" ] || return 0
  while read -r _ user _ _ rules; do
    echo "ACL SETUSER planned:$user reset off $rules"
    trials="$trials planned:$user"
  done <"$acl"
  printf '%s\n' 'ACL LIST' "ACL DELUSER$trials"
}

# unmet_settings: a line for each difference, by what was answered to `ask`.
unmet_settings() {
  for node in $NODES; do settings_astray "$node" data >"$WORK/$node.astray" & done
  for node in $SENTINELS; do settings_astray "$node" sentinel >"$WORK/$node.astray" & done
  wait
  for node in $NODES $SENTINELS; do
    while read -r name value; do
      case $name in
        user) echo "$node differs from the plan in ACL user $value [user-differs]" ;;
        *) echo "$node does not have the planned setting $name ${value:-\"\"} [setting-differs]" ;;
      esac
    done <"$WORK/$node.astray"
  done
}

# settings_astray NODE KIND: NAME VALUE of directives and options, as planned, that it has otherwise; and `user NAME` of who may something else
# there than planned, is missing, or isn't planned.
settings_astray() {
  reply=$NL$(said "$1")$NL
  case $reply in *"${NL}PONG$NL"*) ;; *) return 0 ;; esac
  while read -r name value; do
    case $name/$reply in
      # What a primary asks for a write replicas don't: see guard.sh.
      min-replicas-to-write/*"${NL}slave$NL"*) ;;
      *"$NL$name$NL$value$NL"*) ;;
      *) echo "$name $value" ;;
    esac
  done <"$WORK/$2.planned"
  planned=' '
  while read -r _ verb user _; do [ "$verb" != SETUSER ] || planned="$planned$user "; done <"$WORK/$2.questions"
  # Not read: the shell asks for each character by itself. What it sets here ends with its process.
  IFS=$NL
  set -f
  for line in $reply; do
    case $line in 'user '*) ;; *) continue ;; esac
    user=${line#user } rules=${user#* * } user=${user%% *}
    case $user/$reply in
      planned:*/*"${NL}user ${user#planned:} on $rules$NL"*) ;;
      planned:*)
        real=$(echo "$reply" | sed -n "s/^user ${user#planned:} on //p")
        [ "$(by_word "$real")" = "$(by_word "$rules")" ] || echo "user ${user#planned:}"
        ;;
      # One who is planned was compared above; or who asked before, and was cut off, has just deleted what there was to compare with.
      *) case $planned in *" planned:$user "*) ;; *) echo "user $user" ;; esac ;;
    esac
  done
}

# A server that has just started tells single commands in another order each time, until it has sorted its tables.
by_word() { echo "$1" | tr ' ' '\n' | sort; }

# Settings are applied once the deployment is healthy, but a refused slot move may need a higher limit to get there. Lower limits wait until then.
raise_move_limits() {
  while read -r name value; do
    case $name in cluster-node-timeout | maxmemory | proto-max-bulk-len) ;; *) continue ;; esac
    for node in $NODES; do
      current=$(pair "$(said "$node")" "$name")
      [ "${current:-0}" -gt 0 ] || continue # no answer, or no limit
      [ "$current" -lt "$value" ] || continue
      say "raising $name to $value on $node before slots move"
      call "$node" CONFIG SET "$name" "$value" >/dev/null </dev/null || :
    done
  done <"$WORK/data.planned"
}

put_settings_in_force() {
  for node in $NODES $SENTINELS; do [ ! -s "$WORK/$node.late" ] || answer_of "$node"; done
  unmet_settings >/dev/null
  for node in $NODES $SENTINELS; do
    [ ! -s "$WORK/$node.astray" ] || put_back "$node"
  done
}

put_back() {
  if within "$1" "$NODES"; then kind=data; else kind=sentinel; fi
  users=''
  while read -r name value; do
    [ "$name" != user ] || { users="$users $value" && continue; }
    say "restoring $name ${value:-\"\"} on $1"
    if [ "$kind" = data ]; then set -- "$1" CONFIG SET; else set -- "$1" SENTINEL SET "$MASTER_NAME"; fi
    call "$@" "$name" "$value" >/dev/null || say "$1 will apply $name at its next start"
    [ "$name" != save ] || [ -z "$value" ] || save_now "$1" || :
  done <"$WORK/$1.astray"
  [ "$kind" != data ] || call "$1" CONFIG REWRITE >/dev/null || :
  [ -n "$users" ] || return 0
  say "restoring ACL users on $1:$users"
  put_users_in_force "$1" "$(cat "$SECRETS_DIR/$kind.acl")"
}
