# shellcheck shell=sh
# Keeps an outdated node from replacing a later primary that is away. A node is outdated if another node has become the
# primary since it last had the current data. Until it has synchronized, it carries the note "outdated=TIME" with the
# time of its last write. If it is promoted all the same, the note stays, and tells the other nodes to keep their files.
#
# A node gets the note if it starts as the replica of another primary than before, or after it switched over at its last
# stop. A running primary gets it if the sentinels name a successor that does not answer. With sentinels, the node keeps
# `replica-priority 0` while its primary is silent or loading. A running node that the voters demote before its script
# does keeps no copy of its files.

# saved_outdated_note: prints the time of the note in this node's last configuration, if any.
saved_outdated_note() { note_in outdated 2>/dev/null <"$DATA_DIR/redis.conf" || :; }

# note_outdated: gives this running node the note, unless it has one already or has no data files.
note_outdated() {
  [ -z "$(saved_outdated_note)" ] && ! has_no_data_files || return 0
  replace_note "$LOOPBACK:$PORT" outdated "outdated=$(last_write_time)" || :
}

# outdated_since: prints the time for the note of a starting node, or nothing if it needs none.
outdated_since() {
  local saved
  [ "$EMPTY" = no ] || return 0
  if [ "$FAILOVER" = cluster ]; then
    [ -z "${SUCCESSOR-}" ] || { last_write_time && return; }
    grep -qs ' myself,slave' "$IDENTITY" || return 0
  else
    [ "$ROLE" != primary ] || return 0
    [ "$LAST" != primary ] || { last_write_time && return; }
  fi
  saved=$(saved_outdated_note)
  if [ -n "$saved" ]; then
    echo "$saved"
  elif [ "$ROLE" != "$LAST" ] || [ -f "$SWITCHOVER_RECORD" ]; then
    last_write_time
  fi
}

# awaits_later_primary INFO: whether this replica must stay out of elections until its primary has returned. Takes the
# last inspect_link.
awaits_later_primary() {
  waits_for_latest_primary || return 1
  within "$CURRENT" "$PEERS" || return 1
  [ -z "$CURRENT_INFO" ] || is_loading "$CURRENT_INFO" || return 1
  [ -n "$(saved_outdated_note)" ] || [ "$CURRENT" != "$(primary_of "$1")" ]
}

# report_later_primary: in the loop, logs once for each link (REPORTED_LINK) that this replica waits.
report_later_primary() {
  [ "${REPORTED_LINK-}" != "$LINK_REVISION" ] || return 0
  REPORTED_LINK=$LINK_REVISION
  note_outdated
  log "this replica is not promoted, because its primary took that role later, and may have newer writes." \
    "Start that node or, if it is lost for good, run \`redisinfra failover\` [awaiting-later-primary]"
}

# expire_outdated_note: in the loop, removes the note once this replica has synchronized, and lifts what kept it out of
# elections. Starts no process while the role and the link stay the same (OUTDATED_SEEN).
expire_outdated_note() {
  local previous="${OUTDATED_SEEN-}" has_synchronized
  OUTDATED_SEEN=$INFO_ROLE/$INFO_LINK/$INFO_NEVER_LINKED
  [ "$OUTDATED_SEEN" != "$previous" ] || return 0
  case "$previous $OUTDATED_SEEN" in
    *' slave/up/'* | 'slave/down/yes slave/down/no') has_synchronized=yes ;;
    slave/*' master/'*) has_synchronized=no ;;
    *) return 0 ;;
  esac
  [ -n "$(saved_outdated_note)" ] || return 0
  clear_stale
  [ "$has_synchronized" = no ] || replace_note "$LOOPBACK:$PORT" outdated || OUTDATED_SEEN=$previous
}
