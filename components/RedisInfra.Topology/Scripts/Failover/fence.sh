# shellcheck shell=sh disable=SC2046,SC2086
# Part of the loop beside a data node. It closes a primary's write gate while another node may have replaced it, because its writes would be lost.
#
# The sentinels can also replace a primary that is not cut off, for example while it is paused. A primary therefore asks
# them whether it is being replaced whenever it resumes after a pause, loses a replica, or has just been promoted. A
# fenced primary asks every second.
#
# Two primaries can still both take writes in these cases, for the time given:
# - The old primary resumes after a long Lua script, after a pause that also stopped its monitor loop, or within a
#   moment of the failover's start. It acknowledges the script's own writes, and accepts the writes that queued up
#   during the pause. It also accepts new writes until its monitor loop has asked the sentinels. That query takes a
#   second longer if a sentinel does not answer.
# - The old primary is saturated with slow commands. Until it has answered the monitor loop once and then run the loop's
#   next command, which takes up to about four rounds of slow commands.
# - The detection time is below about 4 s, or the host is too slow to run the monitor loop on time. Until the monitor
#   loop fences it.
# - The old primary is cut off, and you set `failover.fence: false`. With sentinels, until they reach the old primary
#   again or `min-replicas-to-write` stops its writes. In a cluster, for `failover.nodeTimeout`.
# - A sentinel completes a failover just after the old primary has returned. For about a second.
# - Someone sends `SENTINEL FAILOVER`. Use the CLI's `failover` instead. For about a second.
# - The old primary is new or newly promoted, and is cut off before its first replica has synchronized. Or it is cut off
#   while its monitor loop is not running. The check `protection` reports a loop that is not running. With sentinels,
#   until they reach the old primary again. In a cluster, for `failover.nodeTimeout`.
# - In a cluster, the old primary is cut off together with a replica, or while it is saturated or at `maxclients`. For
#   `failover.nodeTimeout`.
# - An update removes the old primary from the deployment, and cannot make it switch over. After 20 s, if no replica is
#   connected to it, the update promotes another node. Until the update stops it.
# - With `replication`, you promote a replica while the old primary still runs. Until the next update, which keeps a
#   copy of its data.

# After a change, the role is reviewed at every sample for the longest detection time, and then at every tenth.
CLOSE_REVIEW_SAMPLES=60
# The sentinels learn of a promotion within this many samples.
ANNOUNCEMENT_SAMPLES=2
# The voters usually confirm a restarted primary within this time.
CONFIRMATION_SECONDS=4

# begin_guarding: resets the state that the functions below keep between samples:
#   CLOSED_FOR, WAIT_START  the reason for which the gate is closed, if it is, and the start of the loop
#   MOST_ACKNOWLEDGED       the highest number of replicas that have acknowledged this primary at once
#   LAST_ACKNOWLEDGED       that number in the last sample
#   STEADY_SAMPLES          the number of samples since this node was promoted or lost a replica
#   WAS_REPLICA             "yes" from a sample as a replica until the sentinels confirm this node as their primary
#   SAMPLED_AT, HEARD_AT    the time of the last sample, and the last time at which this primary was not cut off
#   NEEDS_NO_REPLICA        "yes" if the plan requires no replica for writes
#   HAD_REPLICA             "yes" once a replica has received this primary's data
#   EXCLUDES_FOLLOWERS      "yes" while exclude_followers has raised the gate
begin_guarding() {
  CLOSED_FOR='' WAIT_START=$(now)
  MOST_ACKNOWLEDGED=0 LAST_ACKNOWLEDGED=0 STEADY_SAMPLES=0 WAS_REPLICA=no
  SAMPLED_AT=0 HEARD_AT=0 NEEDS_NO_REPLICA='' HAD_REPLICA=no EXCLUDES_FOLLOWERS=no
}

# resume_guarding GATE: takes over that value of the gate from the start or from an earlier loop. Arms the fence if the
# server has had replicas, because it may be cut off before this loop sees one. Updates the state of begin_guarding.
resume_guarding() {
  case $1 in
    0 | '') ;;
    1) HAD_REPLICA=yes ;;
    "$CLOSED_GATE") if [ -n "${HOLDS_WRITES-}" ]; then CLOSED_FOR=unconfirmed; else CLOSED_FOR=isolated; fi ;;
    *) HAD_REPLICA=yes EXCLUDES_FOLLOWERS=yes ;;
  esac
  if [ -z "$CLOSED_FOR" ]; then
    [ -z "${IS_FIRST_LOOP-}" ] || return 0
    # Only a server that has had a replica or a primary has a backlog.
    if has_field "$(info "$LOOPBACK:$PORT")" repl_backlog_active:0; then return 0; fi
  fi
  MOST_ACKNOWLEDGED=$(replicas_to_hear)
}

# guard_writes: acts on one sample, and updates that state. Starts no process while nothing changes.
guard_writes() {
  if [ "$INFO_ROLE" = slave ]; then guard_replica; else guard_primary; fi
  # The time that a review took is no pause of the server.
  ticks
  SAMPLED_AT=$TICKS LAST_ACKNOWLEDGED=$INFO_ACKNOWLEDGED
}

# guard_replica: keeps the gate open, because a promoted node must accept writes at once. Resets a primary's state.
guard_replica() {
  CLOSED_FOR='' MOST_ACKNOWLEDGED=0 STEADY_SAMPLES=0 WAS_REPLICA=yes
  NEEDS_NO_REPLICA='' HAD_REPLICA=no EXCLUDES_FOLLOWERS=no
  [ "$INFO_ASKS" = no ] || set_write_gate "$LOOPBACK:$PORT" replica
}

# guard_primary: reviews the role if that is due, and then the number of required replicas.
guard_primary() {
  count_acknowledgements
  if may_be_replaced; then review_role; fi
  # Clients are waiting, so this does not wait for the next sample.
  while [ "$CLOSED_FOR" = unconfirmed ] && ! waited "$CONFIRMATION_SECONDS"; do
    sleep 0.1
    review_role
  done
  [ -n "$CLOSED_FOR" ] || guard_durability
  guard_suspended_gate
}

# guard_durability: requires the planned replicas once the first one has synchronized. Updates HAD_REPLICA and
# EXCLUDES_FOLLOWERS.
guard_durability() {
  if [ "$INFO_ACKNOWLEDGED" = 0 ]; then
    if [ "$INFO_GOOD" -gt 0 ] && [ "$INFO_GOOD" -le "$INFO_FOLLOWERS" ]; then exclude_followers; fi
    return 0
  fi
  HAD_REPLICA=yes
  if [ "$EXCLUDES_FOLLOWERS" = yes ] && require_planned_replicas followers; then EXCLUDES_FOLLOWERS=no; fi
  [ -z "$NEEDS_NO_REPLICA" ] || return 0
  if [ "$INFO_ASKS" = no ]; then require_planned_replicas durability; fi
}

# exclude_followers: raises the gate above the number of followers, because the server takes them for replicas. Sets
# EXCLUDES_FOLLOWERS.
exclude_followers() {
  local required
  [ "$(load_facts node && echo "$LEAST_REPLICAS")" = 1 ] || return 0
  required=$(setting "$LOOPBACK:$PORT" min-replicas-to-write)
  [ "${required:-0}" -gt 0 ] && [ "$required" -le "$INFO_GOOD" ] || return 0
  EXCLUDES_FOLLOWERS=yes
  set_write_gate "$LOOPBACK:$PORT" followers $((INFO_GOOD + 1))
}

# count_acknowledgements: updates STEADY_SAMPLES, MOST_ACKNOWLEDGED, NEEDS_NO_REPLICA and HEARD_AT from the sample.
count_acknowledgements() {
  ticks
  STEADY_SAMPLES=$((STEADY_SAMPLES + 1))
  if [ "$INFO_ACKNOWLEDGED" -lt "$LAST_ACKNOWLEDGED" ]; then STEADY_SAMPLES=0; fi
  if [ "$INFO_ACKNOWLEDGED" -gt "$LAST_ACKNOWLEDGED" ]; then NEEDS_NO_REPLICA=''; fi
  if [ "$INFO_ACKNOWLEDGED" -gt "$MOST_ACKNOWLEDGED" ]; then MOST_ACKNOWLEDGED=$INFO_ACKNOWLEDGED; fi
  if [ "$INFO_ACKNOWLEDGED" -eq "$MOST_ACKNOWLEDGED" ]; then HEARD_AT=$TICKS; fi
}

# has_paused SECONDS: whether the last sample is at least that old, because the server or this loop has stalled.
has_paused() {
  local TICKS
  ticks
  [ $((TICKS - SAMPLED_AT)) -ge $(($1 * 100)) ]
}

# may_be_replaced: whether to review this primary's role now.
may_be_replaced() {
  if [ -n "$CLOSED_FOR" ]; then return 0; fi
  within "$FAILOVER" 'sentinel cluster' || return 1
  if [ "$MOST_ACKNOWLEDGED" -gt 0 ] && has_paused 2; then return 0; fi
  # During the first sync, no sample would show that this primary is cut off.
  if [ "$MOST_ACKNOWLEDGED" -gt "$INFO_ACKNOWLEDGED" ] && [ "$HAD_REPLICA" = no ]; then return 0; fi
  [ "$STEADY_SAMPLES" -le "$CLOSE_REVIEW_SAMPLES" ] || [ $((STEADY_SAMPLES % 10)) -eq 0 ] || return 1
  # A lost replica may have been promoted.
  if [ "$INFO_ACKNOWLEDGED" -lt "$MOST_ACKNOWLEDGED" ]; then return 0; fi
  # This node's own promotion may have arrived after the sentinels had chosen another node.
  [ "$FAILOVER/$WAS_REPLICA" = sentinel/yes ] || return 1
  # A replica's loop waits for its lost primary, so a shorter gap is usual before a promotion.
  [ "$STEADY_SAMPLES" -gt "$ANNOUNCEMENT_SAMPLES" ] || has_paused 5
}

# review_role: sets the gate by the verdict of judge_role. Updates the state of begin_guarding.
review_role() {
  local verdict REVIEW_START
  ticks
  REVIEW_START=$TICKS
  # A subshell reads the current plan, whose port and passwords may not be this server's yet.
  verdict=$(load node && judge_role) || return 0
  if [ "$verdict" = confirmed ]; then HEARD_AT=$REVIEW_START WAS_REPLICA=no; fi
  case $verdict in
    confirmed | undisputed)
      lift_fence
      forget_removed_replicas
      ;;
    isolated) fence isolated ;;
    superseded)
      fence superseded
      (load node && follow_successor)
      ;;
  esac
}

# fence REASON: closes the gate, and only then explains it. Sets CLOSED_FOR.
fence() {
  # A command that times out may still take effect, and the next review repeats it.
  set_write_gate "$LOOPBACK:$PORT" "$1" || :
  [ -n "$CLOSED_FOR" ] || log "refusing writes, because this primary is $1, and another node may be taking its role [fenced]"
  CLOSED_FOR=$1
}

# lift_fence: opens the gate if it is closed, and then resets CLOSED_FOR and HEARD_AT. A primary that has had no replica
# yet requires none, because their full syncs take as long as the data is large.
lift_fence() {
  [ -n "$CLOSED_FOR" ] || return 0
  if [ "$HAD_REPLICA" = yes ]; then
    require_planned_replicas confirmed || return 0
  else
    set_write_gate "$LOOPBACK:$PORT" confirmed || return 0
  fi
  [ "$CLOSED_FOR" = unconfirmed ] || log "this node is still the primary, and accepts writes again [unfenced]"
  CLOSED_FOR='' HEARD_AT=$REVIEW_START
}

# forget_removed_replicas: lowers MOST_ACKNOWLEDGED if all the replicas of the current plan acknowledge.
forget_removed_replicas() {
  local planned
  planned=$(load_facts node && replicas_to_hear) || return 0
  if [ "$INFO_ACKNOWLEDGED" -ge "$planned" ]; then MOST_ACKNOWLEDGED=$INFO_ACKNOWLEDGED; fi
}

# follow_successor: makes this node a replica if a majority of the sentinels names another live primary. They would do that only after several seconds, during
# which clients still use this node. Sets the variables of observe_sentinels.
follow_successor() {
  observe_sentinels
  within "$AGREED" "$PEERS" || return 0
  case $(role_of "$AGREED") in
    master) is_elected "$AGREED" || return 0 ;;
    '') follow_lost_successor "$AGREED" && return ;;
    *) return 0 ;;
  esac
  # The sentinels demote a server that is too slow for this.
  [ "$(role_of "$ME")" = master ] || return 0
  log "becoming a replica of $AGREED, which the sentinels report as the primary [demoted]"
  keep_writes_before_demotion "$AGREED" || :
  demote "$ME" "$AGREED"
}

# follow_lost_successor PRIMARY: makes this node an excluded replica of a successor that does not answer. The sentinels
# would otherwise elect this node again, and its data would replace the successor's.
follow_lost_successor() {
  waits_for_latest_primary && demote_to_silent "$ME" "$1" || return 0
  call "$ME" CONFIG SET replica-priority 0 >/dev/null || :
  note_outdated
  log "became a replica of $1, which the sentinels report as the primary, but which does not answer [demoted]"
}

# require_planned_replicas REASON: sets the gate to the current plan's number of replicas. Sets NEEDS_NO_REPLICA.
require_planned_replicas() {
  local least ORDER
  least=$(load_facts node && echo "$LEAST_REPLICAS") || return 1
  # The gate compares a cluster with the current plan's nodes.
  ORDER=$(load_facts node && echo "$ORDER") || return 1
  set_write_gate "$LOOPBACK:$PORT" "$1" "$least" || return 1
  [ "$least" != 0 ] || NEEDS_NO_REPLICA=yes
}
