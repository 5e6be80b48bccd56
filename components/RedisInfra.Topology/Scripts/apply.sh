# shellcheck shell=sh
# Putting changed configuration in force while the node runs; exit 3 where that takes a restart.

# apply OLD_CONF: the planned configuration that was replaced.
apply() {
  RESULT=0
  if ! known && ! { require_server && read_operator && known; }; then
    needs_restart "the node does not answer with the planned address, password and TLS setting"
  elif [ "$NODE_KIND" = sentinel ]; then
    compare "$1" "$CONF_DIR/sentinel.conf"
    apply_to_sentinel
  else
    compare "$1" "$CONF_DIR/redis.conf"
    apply_to_server
  fi
  [ "$RESULT" != 0 ] || renew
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

# known: whether the server takes us for the planned user. A server without auth ignores a wrong password, so PING would not tell.
known() { if [ "$AUTH" = yes ]; then knows_operator; else [ "$(call "$ME" ACL WHOAMI)" = default ]; fi; }

needs_restart() {
  say "a restart is needed to apply this change: $1"
  RESULT=3
}

# compare OLD NEW: REMOVED and ADDED lines.
compare() {
  REMOVED=$(lines_only_in "$1" "$2")
  ADDED=$(lines_only_in "$2" "$1")
}

lines_only_in() { grep -v '^ *#' "$1" | grep . | grep -Fvx -f "$2" || :; }

# replaced LINE WORDS: whether an added line sets anew what the first WORDS words of a removed one set.
replaced() {
  printf '%s\n' "$ADDED" | cut -d ' ' -f "1-$2" | grep -Fqx "$(echo "$1" | cut -d ' ' -f "1-$2")"
}

apply_to_server() {
  case $NL$REMOVED$NL$ADDED in *"${NL}save "* | *"${NL}appendonly "*) apply_persistence ;; esac
  while read -r line; do
    case $line in
      '' | 'save '* | 'appendonly '*) ;;
      *) replaced "$line" 1 || needs_restart "removing ${line%% *}" ;;
    esac
  done <<LINES
$REMOVED
LINES
  while read -r name value; do
    case $name in
      '' | save | appendonly) ;;
      port | tls-port) needs_restart port ;; # settable, but everybody else knows the node by it
      *) set_directive "$name" "$value" ;;
    esac
  done <<LINES
$ADDED
LINES
  apply_secrets
}

# First of all: what follows may take a restart. Save points are one value in several lines; where they are new, what there is
# is saved at once.
apply_persistence() {
  had=$(call "$ME" CONFIG GET save | sed -n 2p)
  points=$(sed -n 's/^save //p' "$CONF_DIR/redis.conf" | tr '\n' ' ')
  set_directive save "${points% }"
  if [ -z "$had" ] && [ "${points% }" != '""' ]; then save_now "$ME" || exit 1; fi
  keep_as_planned || { say "cannot switch to the configured persistence mode; see the server log for the cause" && exit 1; }
  call "$ME" CONFIG REWRITE >/dev/null || :
}

set_directive() {
  value=${2#\"}
  set -- "$1" "${value%\"}"
  call "$ME" CONFIG SET "$@" >/dev/null || { require_server && call "$ME" CONFIG SET "$@" >/dev/null; } || needs_restart "$1"
}

# Sentinel takes at runtime what it keeps for its primary.
apply_to_sentinel() {
  while read -r line; do
    case $line in
      '') ;;
      *) replaced "$line" 3 || needs_restart "removing $line" ;;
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
  watched=$(named_by "$reply") moved=$(renamed "$watched")
  [ "${moved:-$watched}" = "$watched" ] || needs_restart "a new address for the primary"
  [ "$(pair "$reply" quorum)" = "$QUORUM" ] ||
    call "$ME" SENTINEL SET "$MASTER_NAME" quorum "$QUORUM" >/dev/null || needs_restart quorum
  apply_secrets
}
