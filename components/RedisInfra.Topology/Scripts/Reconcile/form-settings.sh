# shellcheck shell=sh
# Finds and reverts manual changes to running nodes. The deployment's home has the settings that can change at runtime: directives in redis.conf and
# sentinel.conf, and users in data.acl and sentinel.acl. A file is absent if the platform applies its settings in another way. The comparison uses shell
# built-ins, because on a busy host an extra process costs more than the query.

# prepare_setting_queries: writes the planned "NAME VALUE" lines to $WORK/KIND.planned, spelled as servers report them. Appends the commands that read them to
# $WORK/KIND.questions.
prepare_setting_queries() {
  local names name value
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
  # PING comes last, because command substitution would drop an empty value at the end of the reply.
  { printf 'CONFIG GET%s\n' "$names" && user_queries data && echo PING; } >>"$WORK/data.questions"
  { user_queries sentinel && echo PING; } >>"$WORK/sentinel.questions"
}

# user_queries KIND: prints the commands that create a disabled copy of each planned user, list all users, and delete the copies. The server thus prints
# planned and actual rules in the same normal form.
user_queries() {
  local acl copies user rules
  acl=$SECRETS_DIR/$1.acl copies=''
  [ "$AUTH" = yes ] && [ -f "$acl" ] || return 0
  while read -r _ user _ _ rules; do
    echo "ACL SETUSER planned:$user reset off $rules"
    copies="$copies planned:$user"
  done <<USERS
$(without_ended "$(cat "$acl")")
USERS
  printf '%s\n' 'ACL LIST' "ACL DELUSER$copies"
}

# unmet_settings: prints a line for each setting or user that differed from the plan in the last inspection. Writes each node's differences to
# $WORK/NODE.astray.
unmet_settings() {
  local node name value
  for node in $NODES; do differing_settings "$node" data >"$WORK/$node.astray" & done
  for node in $SENTINELS; do differing_settings "$node" sentinel >"$WORK/$node.astray" & done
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

# differing_settings NODE KIND: prints the planned "NAME VALUE" of each setting that differs, and "user NAME" for each user that differs, is missing or is not
# planned. It changes IFS and turns off globbing, so it must run in a subshell.
differing_settings() {
  local reply name value planned verb user line rules real
  reply=$NL$(last_reply "$1")$NL
  # A server that cannot save answers the final PING with an error, and a planned setting may be the remedy.
  case $reply in *"${NL}PONG$NL"* | *"${NL}MISCONF "*) ;; *) return 0 ;; esac
  while read -r name value; do
    # Replicas run with 0 on purpose. See fence.sh.
    if [ "$name" = min-replicas-to-write ] && is_replica "$reply"; then continue; fi
    case $reply in *"$NL$name$NL$value$NL"*) ;; *) echo "$name $value" ;; esac
  done <"$WORK/$2.planned"
  planned=' '
  while read -r _ verb user _; do [ "$verb" != SETUSER ] || planned="$planned$user "; done <"$WORK/$2.questions"
  # Word splitting is faster than `read`, which makes a system call for each character.
  IFS=$NL
  set -f
  for line in $reply; do
    case $line in 'user '*) ;; *) continue ;; esac
    user=${line#user } rules=${user#* * } user=${user%% *}
    case $user/$reply in
      planned:*/*"${NL}user ${user#planned:} on $rules$NL"*) ;;
      planned:*)
        real=$(echo "$reply" | lines_after "user ${user#planned:} on")
        [ "$(sorted_words "$real")" = "$(sorted_words "$rules")" ] || echo "user ${user#planned:}"
        ;;
      # A planned user was compared above, unless an interrupted earlier run has just deleted its copy.
      *) case $planned in *" planned:$user "*) ;; *) echo "user $user" ;; esac ;;
    esac
  done
}

# sorted_words TEXT: prints the words in sorted order. A server that has just started lists a user's commands in a varying order.
sorted_words() { echo "$1" | tr ' ' '\n' | sort; }

# raise_move_limits: raises the limits that can block a slot move to their planned values. Other settings, and lower limits, are applied only once the
# deployment is healthy.
raise_move_limits() {
  local name value node current
  while read -r name value; do
    case $name in cluster-node-timeout | maxmemory | proto-max-bulk-len | client-query-buffer-limit) ;; *) continue ;; esac
    for node in $NODES; do
      current=$(pair "$(last_reply "$node")" "$name")
      [ "${current:-0}" -gt 0 ] || continue # no answer, or no limit
      [ "$current" -lt "$value" ] || continue
      log "raising $name to $value on $node before slots move"
      call "$node" CONFIG SET "$name" "$value" >/dev/null </dev/null || :
    done
  done <"$WORK/data.planned"
}

# restore_all_settings: reverts the settings and users that differ from the plan, on every node.
restore_all_settings() {
  local node
  for node in $NODES $SENTINELS; do [ ! -s "$WORK/$node.late" ] || query_node "$node"; done
  unmet_settings >/dev/null
  for node in $NODES $SENTINELS; do
    [ ! -s "$WORK/$node.astray" ] || restore_settings "$node"
  done
}

# restore_settings NODE: reverts the differences that $WORK/NODE.astray lists.
restore_settings() {
  local kind users name value REQUEST_TIMEOUT="$MAX_REQUEST_TIMEOUT"
  if within "$1" "$NODES"; then kind=data; else kind=sentinel; fi
  users=''
  while read -r name value; do
    [ "$name" != user ] || { users="$users $value" && continue; }
    log "restoring $name ${value:-\"\"} on $1"
    case $kind/$name in
      sentinel/*) call "$1" SENTINEL SET "$MASTER_NAME" "$name" "$value" >/dev/null ;;
      # Every node and voter has just agreed on this primary.
      data/min-replicas-to-write) set_write_gate "$1" confirmed "$value" ;;
      *) configure "$1" "$name" "$value" ;;
    esac || log "$1 will apply $name at its next start"
    [ "$name" != save ] || [ -z "$value" ] || save_now "$1" || :
  done <"$WORK/$1.astray"
  [ "$kind" != data ] || call "$1" CONFIG REWRITE >/dev/null || :
  [ -n "$users" ] || return 0
  log "restoring ACL users on $1:$users"
  apply_acl "$1" "$(cat "$SECRETS_DIR/$kind.acl")"
}
