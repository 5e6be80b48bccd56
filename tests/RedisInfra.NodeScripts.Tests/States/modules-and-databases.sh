# shellcheck shell=sh disable=SC2034,SC2317
# Tests of the predicates about removed modules and databases, and about the commands in an AOF.

CONF_DIR=$NODE_HOME/conf

# changes FROM TO: writes the configuration of the last started server, and the planned one.
changes() { echo "$1" >redis.conf && echo "$2" >"$CONF_DIR/redis.conf"; }

state_drops_databases() {
  changes '' ''; fails drops_databases
  changes '' 'databases 100'; fails drops_databases
  changes 'databases 16' ''; fails drops_databases
  changes 'databases 17' ''; holds drops_databases
  changes '' 'databases 2'; holds drops_databases
  rm redis.conf; fails drops_databases
}

state_narrows() {
  fails narrows
  changes 'loadmodule /a.so 1' "loadmodule /b.so${NL}loadmodule /a.so 2"; fails narrows
  changes "loadmodule /a.so${NL}loadmodule /b.so" 'loadmodule /a.so'; holds narrows
  changes 'loadmodule /a.so' 'loadmodule /a.so.2'; holds narrows
  changes '' 'databases 2'; holds narrows
}

# logs WORD...: appends that command to the AOF.
logs() {
  printf '*%s\r\n' $#
  for word; do printf '$%s\r\n%s\r\n' ${#word} "$word"; done
} >>appendonlydir/appendonly.aof.1.incr.aof

# only WORD...: replaces the AOF with a snapshot header and that command.
only() { printf 'REDIS\0\377\r\n' >appendonlydir/appendonly.aof.1.incr.aof && logs "$@"; }

state_aof_uses_dropped_database() {
  changes 'databases 32' ''; fails aof_uses_dropped_database
  mkdir appendonlydir
  only SELECT 15; logs DEL 30; logs SET DB 30; logs MOVE 30 1; logs COPY 30 31; logs COPY a b DB 15; fails aof_uses_dropped_database
  logs SELECT 16; logs SELECT 2; holds aof_uses_dropped_database
  changes 'databases 32' 'databases 17'; fails aof_uses_dropped_database
  only swapdb 17 0; holds aof_uses_dropped_database
  only SWAPDB 0 17; holds aof_uses_dropped_database
  only Move "any*$NL$(printf '\377')" 17; holds aof_uses_dropped_database
  only COPY a b replace db 17; holds aof_uses_dropped_database
  only SET key MOVE; logs SELECT 17; holds aof_uses_dropped_database
}

state_aof_has_denied_commands() {
  mkdir appendonlydir; echo 'appendonly yes' >redis.conf
  echo 'user default reset on ~* +@all -@dangerous +sort -hset -function|load' >"$SECRETS_DIR/users.acl"
  only RESTORE key 0 value; fails aof_has_denied_commands
  only MULTI; logs SET key 'hset me'; fails aof_has_denied_commands
  only MULTI; logs SORT list STORE sorted; fails aof_has_denied_commands
  for command in restore FLUSHDB HSET FUNCTION; do only multi; logs $command; holds aof_has_denied_commands; done
  echo 'appendonly no' >redis.conf; fails aof_has_denied_commands
}

state_replays_as_default_user() {
  SERVER=server
  server() { echo "$version sha=00000000:0"; }
  for version in 'Redis server v=7.0.15' 'Redis server v=8.0.2' 'Valkey server v=9.1.0' ''; do holds replays_as_default_user; done
  for version in 'Redis server v=8.8.0' 'Redis server v=8.10.1'; do fails replays_as_default_user; done
}
