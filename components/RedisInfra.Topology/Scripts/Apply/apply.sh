# shellcheck shell=sh
# Applies a changed configuration to a running node. The verb exits with 3 if the change needs a restart. LiveSettings.cs has that rule, and provides
# RESTART_DIRECTIVES and KNOWN_DIRECTIVES.

# apply OLD_CONF: applies the certificates, the differences between OLD_CONF and the planned configuration, and the secrets. Sets and returns RESULT, which is 0,
# or 3 for a restart.
apply() {
  RESULT=0
  if ! log_in_as_planned && ! { require_server && read_operator && log_in_as_planned; }; then
    needs_restart "the node does not answer with the planned address, password and TLS setting"
    return "$RESULT"
  fi
  # This comes first even if the node restarts, because a primary with an expired certificate cannot switch over.
  reload_certificate
  if [ "$NODE_KIND" = sentinel ]; then
    diff_conf "$1" "$CONF_DIR/sentinel.conf"
    apply_to_sentinel
  else
    diff_conf "$1" "$CONF_DIR/redis.conf"
    apply_to_server
  fi
  return "$RESULT"
}

# require_server: waits until the server accepts commands. If it does not, this exits unless a restart is both safe and a remedy.
require_server() {
  (
    await_server && exit
    case $NODE_KIND/$CONDITION in data/busy | data/full) ;; *) ! may_signal || exit 0 ;; esac
    report_condition
    exit 1
  ) || exit 1
}

# log_in_as_planned: fails unless the server logs us in as the planned user. May change OPERATOR, as log_in_as_operator does. A server without auth ignores a
# wrong password, so PING would not tell.
log_in_as_planned() { if [ "$AUTH" = yes ]; then log_in_as_operator; else [ "$(call "$ME" ACL WHOAMI)" = default ]; fi; }

# needs_restart REASON: logs the reason, and sets RESULT to 3.
needs_restart() {
  log "a restart is needed to apply this change: $1"
  RESULT=3
}

# diff_conf OLD NEW: sets REMOVED and ADDED to the lines that only the old or only the new file has.
diff_conf() {
  REMOVED=$(lines_only_in "$1" "$2")
  ADDED=$(lines_only_in "$2" "$1")
}

# lines_only_in FILE OTHER: prints the directives of FILE that OTHER lacks.
lines_only_in() { grep -v '^ *#' "$1" | grep . | grep -Fvx -f "$2" || :; }

# is_replaced_line LINE WORDS: whether a line of ADDED starts with the same first WORDS words as this removed line.
is_replaced_line() {
  printf '%s\n' "$ADDED" | cut -d ' ' -f "1-$2" | grep -Fqx "$(echo "$1" | cut -d ' ' -f "1-$2")"
}

# apply_to_server: applies REMOVED, ADDED and the secrets to a data node. Sets RESULT to 3 if that needs a restart.
apply_to_server() {
  local line name value
  case $NL$REMOVED$NL$ADDED in *"${NL}save "* | *"${NL}appendonly "*) apply_persistence ;; esac
  while read -r line; do
    case $line in
      '' | 'save '* | 'appendonly '*) ;;
      *) is_replaced_line "$line" 1 || needs_restart "removing ${line%% *}" ;;
    esac
  done <<LINES
$REMOVED
LINES
  while read -r name value; do
    case $name in '' | save | appendonly) continue ;; esac
    if within "$name" "$RESTART_DIRECTIVES" || ! within "$name" "$KNOWN_DIRECTIVES"; then
      needs_restart "$name"
    else
      set_directive "$name" "$value"
    fi
  done <<LINES
$ADDED
LINES
  apply_secrets
}

# apply_persistence: applies the save points and the persistence mode, or exits. It runs first, because a later directive may cause a restart. The "save"
# lines form one value. If snapshots were off until now, one is saved at once.
apply_persistence() {
  local had points
  had=$(setting "$ME" save)
  points=$(sed -n 's/^save //p' "$CONF_DIR/redis.conf" | tr '\n' ' ')
  set_directive save "${points% }"
  if [ -z "$had" ] && [ "${points% }" != '""' ]; then save_now "$ME" || exit 1; fi
  apply_persistence_mode || { log "cannot switch to the configured persistence mode; see the server log for the cause" && exit 1; }
  call "$ME" CONFIG REWRITE >/dev/null || :
}

# set_directive NAME VALUE: runs CONFIG SET, with one retry. Sets RESULT to 3 if the server refuses.
set_directive() {
  local value
  value=${2#\"}
  set -- "$1" "${value%\"}"
  configure "$ME" "$@" || { require_server && configure "$ME" "$@"; } || needs_restart "$1"
}

# apply_to_sentinel: applies REMOVED, ADDED, the quorum and the secrets to a sentinel. Only the options of its monitored primary can change at runtime. Any
# other change sets RESULT to 3.
apply_to_sentinel() {
  local line keyword option name value reply watched moved
  while read -r line; do
    case $line in
      '') ;;
      *) is_replaced_line "$line" 3 || needs_restart "removing $line" ;;
    esac
  done <<LINES
$REMOVED
LINES
  while read -r keyword option name value; do
    case $keyword/$name in
      /) ;;
      "sentinel/$MASTER_NAME") call "$ME" SENTINEL SET "$name" "$option" "$value" >/dev/null || needs_restart "$option" ;;
      *) needs_restart "$keyword $option" ;;
    esac
  done <<LINES
$ADDED
LINES
  reply=$(call "$ME" SENTINEL MASTER "$MASTER_NAME")
  watched=$(named_by "$reply") moved=$(current_address "$watched")
  [ "${moved:-$watched}" = "$watched" ] || needs_restart "a new address for the primary"
  [ "$(pair "$reply" quorum)" = "$QUORUM" ] ||
    call "$ME" SENTINEL SET "$MASTER_NAME" quorum "$QUORUM" >/dev/null || needs_restart quorum
  apply_secrets
}
