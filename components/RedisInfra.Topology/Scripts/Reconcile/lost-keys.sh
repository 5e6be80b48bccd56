# shellcheck shell=sh
# Reports the keys that are lost when a second primary is demoted after a split brain. The two data sets are never merged.

MAX_COMPARED_KEYS=100000

# report_lost_keys LOSER WINNER: logs how many keys of database 0 only LOSER has. It compares up to MAX_COMPARED_KEYS keys, with temporary files in WORK.
report_lost_keys() {
  local keys alone
  keys=$(field "$(info "$1")" db0 | attributes keys)
  if [ "${keys:-0}" -le "$MAX_COMPARED_KEYS" ]; then
    if ! { write_key_names "$1" "$WORK/loser" && write_key_names "$2" "$WORK/winner"; }; then
      log "$1 was a second primary and becomes a replica of $2. The writes that only it accepted are lost and could not be counted [split-brain]"
      return
    fi
    alone=$(comm -23 "$WORK/loser" "$WORK/winner" | grep -c .) || :
    rm -f "$WORK/loser" "$WORK/winner"
    log "$1 was a second primary and becomes a replica of $2. $alone of its $keys keys are not on $2 and are lost [split-brain]"
  else
    log "$1 was a second primary and becomes a replica of $2. Any of its $keys keys that are not on $2 are lost [split-brain]"
  fi
}

# write_key_names HOST:PORT FILE: writes the node's sorted key names to the file. Fails after 60 s.
write_key_names() (
  # shellcheck disable=SC2030
  REQUEST_TIMEOUT=60
  cli -h "${1%:*}" -p "${1##*:}" --scan >"$2" && sort -o "$2" "$2"
)
