# shellcheck shell=sh
# Repairs sentinels that do not converge on the primary by themselves.
#
# After two failovers with the same epoch, `form` announces the majority's primary with a higher one. A sentinel whose
# clock was set back stops pinging, and would miss a crash until `form` makes it monitor the primary again.

# monitor_again SENTINEL PRIMARY: makes the sentinel remove and add the primary, with the same options. Sentinel times its reconnects by the time of day, so
# after the clock is set back it may not connect for a long time. It connects to a newly added primary at once.
# Fails if a server does not answer.
monitor_again() {
  local before option password REQUEST_TIMEOUT="$MAX_REQUEST_TIMEOUT"
  # The removal erases the sentinel's options and password, so they are read first.
  before=$(call "$1" SENTINEL MASTER "$MASTER_NAME") || return 1
  if [ "$AUTH" = yes ]; then
    password=$(setting "$2" masterauth)
    [ -n "$password" ] || return 1
  fi
  log "sentinel $1 lost its connection to the primary; making it monitor $2 again"
  {
    printf 'SENTINEL %s\n' "REMOVE $MASTER_NAME" "MONITOR $MASTER_NAME ${2%:*} ${2##*:} $QUORUM"
    for option in down-after-milliseconds failover-timeout parallel-syncs; do
      echo "SENTINEL SET $MASTER_NAME $option $(pair "$before" "$option")"
    done
    # The epoch would start at 0 again, and the sentinel gives no vote for an epoch that it has passed.
    [ "$NAMED" != "$2" ] || hello_message "$2" "$EPOCH" "$1"
    # Sentinels log in as the replication user, like replicas.
    [ "$AUTH" != yes ] || printf 'SENTINEL SET %s auth-user replication auth-pass "%s"\n' "$MASTER_NAME" "$password"
  } | call "$1" >/dev/null
}

# correct_dissenting_sentinels PRIMARY: makes every sentinel of the last observe_sentinels name that primary. Sentinels disagree forever if two failovers had the
# same epoch, because only a higher epoch changes a sentinel's view.
correct_dissenting_sentinels() {
  [ -n "$(without "$1" "$NAMES")" ] && [ "$(role_of "$1")" = master ] || return 0
  log "a sentinel reports another primary than $1; correcting it"
  announce_primary "$1"
}

# reset_sentinel HOST:PORT REPLICAS SENTINELS: makes the sentinel forget all other nodes, and waits up to 15 s until it has found these numbers of them again.
reset_sentinel() {
  local reply DEADLINE
  call "$1" SENTINEL RESET "$MASTER_NAME" >/dev/null || :
  DEADLINE=$(($(now) + 15))
  while in_time; do
    sleep 0.5
    reply=$(call "$1" SENTINEL MASTER "$MASTER_NAME") || continue
    [ "$(pair "$reply" num-slaves)" -lt "$2" ] || [ "$(pair "$reply" num-other-sentinels)" -lt "$3" ] || break
  done
}
