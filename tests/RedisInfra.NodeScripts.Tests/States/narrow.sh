# shellcheck shell=sh disable=SC2034,SC2317
# States between the last server's configuration and the next one's.

CONF_DIR=$NODE_HOME/conf

# changes FROM TO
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

logs() { printf '*2\r\n$%s\r\n%s\r\n$%s\r\n%s\r\n\0\377\r\n' ${#1} "$1" ${#2} "$2" >>appendonlydir/appendonly.aof.1.incr.aof; }

state_logs_dropped_database() {
  changes 'databases 32' ''; fails logs_dropped_database
  mkdir appendonlydir
  logs SELECT 15; logs DEL 30; fails logs_dropped_database
  logs SELECT 16; logs SELECT 2; holds logs_dropped_database
  changes 'databases 32' 'databases 17'; fails logs_dropped_database
}
