# shellcheck shell=sh disable=SC2086
# What sentinels are told when they don't find together by themselves.

# watch_anew SENTINEL PRIMARY: a sentinel tries again a second after its last try, by the time of day: where that was set back it connects
# to nobody until then, an hour perhaps. Only what it watches anew it connects to at once.
watch_anew() {
  say "sentinel $1 lost its connection to the primary; making it monitor $2 again"
  before=$(call "$1" SENTINEL MASTER "$MASTER_NAME") || return 0
  {
    printf 'SENTINEL %s\n' "REMOVE $MASTER_NAME" "MONITOR $MASTER_NAME ${2%:*} ${2##*:} $QUORUM"
    for option in down-after-milliseconds failover-timeout parallel-syncs; do
      echo "SENTINEL SET $MASTER_NAME $option $(pair "$before" "$option")"
    done
    # As replicas log in, so do sentinels.
    [ "$AUTH" != yes ] || printf 'SENTINEL SET %s auth-user replication auth-pass "%s"\n' "$MASTER_NAME" "$(call "$2" CONFIG GET masterauth | sed -n 2p)"
  } | call "$1" >/dev/null || :
}

# Two failovers of one epoch, or a sentinel that missed one and began the next: equal epochs convince nobody, and the
# sentinels disagree for ever. Who went astray is told, in the words that sentinels have for each other, of a later epoch.

# tell_astray PRIMARY [followed]: has every sentinel name the primary that most of them name; or, whatever they name, the one
# that every data node follows.
tell_astray() {
  astray='' naming=0 latest=0
  for sentinel in $SENTINELS; do
    reply=$(call "$sentinel" SENTINEL MASTER "$MASTER_NAME") || continue
    epoch=$(pair "$reply" config-epoch)
    [ "${epoch:-0}" -le "$latest" ] || latest=$epoch
    if [ "$(named_by "$reply")" = "$1" ]; then
      naming=$((naming + 1))
    else
      astray="$astray $sentinel"
    fi
  done
  [ "${2-}" = followed ] || [ $((naming * 2)) -gt "$(count $SENTINELS)" ] || return 0
  latest=$((latest + 1))
  for sentinel in $astray; do
    # None heeds its own word.
    teller=$(without "$sentinel" "$SENTINELS") teller=${teller%% *}
    id=$(call "$teller" SENTINEL MYID) || continue
    say "sentinel $sentinel reports the wrong primary; correcting it"
    call "$sentinel" PUBLISH __sentinel__:hello \
      "${teller%:*},${teller##*:},$id,$latest,$MASTER_NAME,${1%:*},${1##*:},$latest" >/dev/null || :
  done
}
