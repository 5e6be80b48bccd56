# shellcheck shell=sh disable=SC2046,SC2086
# Closes dead replication links. A replica that returns from a lost host is listed twice, until its old connection times
# out. The primary buffers writes for that connection, and FAILOVER would wait for it.

# watch_replica_links: acts on one sample. Starts no process while all replicas acknowledge.
watch_replica_links() {
  [ "$INFO_LAGGING" = yes ] && [ "$INFO_ACKNOWLEDGED" -gt 0 ] || return 0
  (load_facts node && close_dead_link "$LOOPBACK:$PORT")
}

# watch_own_link: reconnects this replica if its link is silent, and its primary answers but refuses writes for lack of
# replicas. After a partition, TCP can wait as long again before it retransmits on the old connection.
watch_own_link() {
  [ "$INFO_SILENT" = yes ] || return 0
  has_field "$(info "$INFO_HOST:$INFO_PORT")" min_slaves_good_slaves:0 || return 0
  tell_server CLIENT KILL TYPE master
}

# close_dead_link PRIMARY: closes the first dead connection of a replica that has connected again. Only their order
# relates the entries of INFO to those of CLIENT LIST. If two replicas connected at the same moment, this may close the
# wrong connection. That replica then resumes at the end of both lists, so the next attempt is right.
close_dead_link() {
  local primary="$1" reply entries position
  reply=$(printf '%s\n' 'INFO replication' 'CLIENT LIST TYPE replica' | call "$primary") || return 0
  entries=$(follower_entries "$reply")
  position=$(dead_link_position $entries) || return 0
  set -- $(echo "$reply" | grep 'flags=' | attributes id)
  [ $# -eq "$(count $entries)" ] || return 0
  shift "$position"
  call "$primary" CLIENT KILL ID "$1" >/dev/null || :
}

# dead_link_position ENTRY...: prints how many entries come before the first silent one whose planned replica also has
# a later entry. Fails if there is none.
dead_link_position() {
  local entries="$*" entry address position=-1
  set -- $(printf '%s\n' "$@" | attributes ip port | tr ' ' :)
  for entry in $entries; do
    address=$1 position=$((position + 1))
    shift
    is_lagging "$entry" || continue
    within "$address" "$PEERS" || continue
    within "$address" "$*" || continue
    echo "$position"
    return
  done
  return 1
}
