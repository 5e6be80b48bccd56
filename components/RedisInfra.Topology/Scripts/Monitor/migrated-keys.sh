# shellcheck shell=sh
# Part of the loop beside a cluster node. A promoted replica has the keys that MIGRATE brought, but not its old primary's importing mark. Redis 8.4 and later
# delete such keys when they start.
#
# Until a MIGRATE has finished, every node has the note migrate=1 in its process title, with the IDs of the targets that
# own no slot. The keys are still lost if the new primary restarts within a second of its promotion, or both before and
# after it.

# mark_migrated_keys: on a new primary, restores that mark if an update has left the note of an unfinished MIGRATE. Sets MARKED_REPLID once that is done.
mark_migrated_keys() {
  local note
  [ "$FAILOVER/$INFO_ROLE" = cluster/master ] && [ "${MARKED_REPLID-}" != "$INFO_REPLID" ] || return 0
  note=$(note_of "$LOOPBACK:$PORT" migrate) || return 0
  [ "$note" = 0 ] || call "$LOOPBACK:$PORT" EVAL_RO "$LUA_OWN_SLOTS$LUA_MIGRATION$LUA_DESCRIBE_SLOTS" 0 mark >/dev/null || return 0
  MARKED_REPLID=$INFO_REPLID
}
