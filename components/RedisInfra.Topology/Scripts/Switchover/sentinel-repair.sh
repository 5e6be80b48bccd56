# shellcheck shell=sh disable=SC2086
# Repairs sentinels that do not converge on the primary by themselves.

# monitor_again SENTINEL PRIMARY: makes the sentinel remove and add the primary, with the same options. Sentinel times its reconnects by the time of day, so
# after the clock is set back it may not connect for a long time. It connects to a newly added primary at once.
monitor_again() {
  local before option
  log "sentinel $1 lost its connection to the primary; making it monitor $2 again"
  before=$(call "$1" SENTINEL MASTER "$MASTER_NAME") || return 0
  {
    printf 'SENTINEL %s\n' "REMOVE $MASTER_NAME" "MONITOR $MASTER_NAME ${2%:*} ${2##*:} $QUORUM"
    for option in down-after-milliseconds failover-timeout parallel-syncs; do
      echo "SENTINEL SET $MASTER_NAME $option $(pair "$before" "$option")"
    done
    # Sentinels log in as the replication user, like replicas.
    [ "$AUTH" != yes ] || printf 'SENTINEL SET %s auth-user replication auth-pass "%s"\n' "$MASTER_NAME" "$(setting "$2" masterauth)"
  } | call "$1" >/dev/null || :
}

# Sentinels disagree forever if two failovers had the same epoch, because only a higher epoch changes a sentinel's view. That also happens if a sentinel
# missed one failover and began the next. The repair is a hello message with a higher epoch, as sentinels send to each other.

# correct_dissenting_sentinels PRIMARY [followed]: makes every sentinel name that primary, provided that a majority already does. With "followed" no majority
# is needed, because the caller knows that the data nodes replicate from it.
correct_dissenting_sentinels() {
  local dissenting votes latest sentinel reply epoch
  dissenting='' votes=0 latest=0
  for sentinel in $SENTINELS; do
    reply=$(call "$sentinel" SENTINEL MASTER "$MASTER_NAME") || continue
    epoch=$(pair "$reply" config-epoch)
    [ "${epoch:-0}" -le "$latest" ] || latest=$epoch
    if [ "$(named_by "$reply")" = "$1" ]; then
      votes=$((votes + 1))
    else
      dissenting="$dissenting $sentinel"
    fi
  done
  [ "${2-}" = followed ] || [ $((votes * 2)) -gt "$(count $SENTINELS)" ] || return 0
  for sentinel in $dissenting; do
    log "sentinel $sentinel reports the wrong primary; correcting it"
    announce_primary "$sentinel" "$1" $((latest + 1)) "$SENTINELS" >/dev/null
  done
}

# announce_primary SENTINEL PRIMARY EPOCH SENTINELS: sends the sentinel a hello message that names the primary of that epoch. Prints the primary that it names
# afterwards, if it answers. A sentinel ignores its own hello messages, so this one is sent in the name of another of SENTINELS.
announce_primary() {
  local sender id
  for sender in $(without "$1" "$4"); do
    id=$(call "$sender" SENTINEL MYID) || continue
    printf '%s\n' "PUBLISH __sentinel__:hello ${sender%:*},${sender##*:},$id,$3,$MASTER_NAME,${2%:*},${2##*:},$3" "$(primary_query)" | call "$1" |
      sed -n '2{N;s/\n/:/p;}'
    return
  done
}
