# shellcheck shell=sh
# Handles a new configuration that removes a module or has fewer databases. The node's keys may depend on them. Even after those keys are deleted, the AOF
# refers to them until it is rewritten.

# databases_of FILE: prints the number of databases in that configuration.
databases_of() {
  local databases
  databases=$(sed -n 's/^databases //p' "$1" | tail -n 1)
  echo "${databases:-16}"
}

# drops_databases: whether the planned configuration has fewer databases than the last started server.
drops_databases() {
  grep -qs '^databases ' "$DATA_DIR/redis.conf" "$CONF_DIR/redis.conf" && [ -f "$DATA_DIR/redis.conf" ] &&
    [ "$(databases_of "$CONF_DIR/redis.conf")" -lt "$(databases_of "$DATA_DIR/redis.conf")" ]
}

# aof_uses_dropped_database: whether the AOF refers to a database that is being removed. The server would skip that SELECT, and run the following commands on
# the wrong database, even a FLUSHDB.
aof_uses_dropped_database() {
  local highest
  drops_databases || return 1
  highest=$(databases_in_aof | sort -nu | tail -n 1)
  [ "${highest:-0}" -ge "$(databases_of "$CONF_DIR/redis.conf")" ]
}

# databases_in_aof: prints the database numbers that the AOF's commands name, one per line. Commands are stored in RESP and in the client's letter case: a
# line *COUNT, then a line $LENGTH and a line of text for each word.
databases_in_aof() {
  local number
  number='[$][0-9]+ ([0-9]{1,9})'
  cat "$DATA_DIR"/appendonlydir/*.aof 2>/dev/null | grep -a -i -E -B 2 -A 10 "^(SELECT|SWAPDB|MOVE|COPY)$CR" |
    tr -cd '\n -~' | tr '[:lower:]' '[:upper:]' | sed "s/^[*][0-9]*\$/$CR/" | tr '\n\r' ' \n' |
    sed -n -E -e "s/^ .6 SWAPDB $number $number .*/\1 \2/p" -e "s/^ (.6 SELECT|.4 MOVE .*|.4 COPY .* DB) $number .*/\2/p" | tr ' ' '\n'
}
