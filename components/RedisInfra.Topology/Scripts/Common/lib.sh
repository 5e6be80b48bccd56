# shellcheck shell=sh disable=SC1090
# The functions that every verb uses: logging, timing, loading a node's variables and calling Redis. docs/internals/node-scripts.md explains the
# conventions of the function comments, and the shared variables.

NL='
'
CR=$(printf '\r')
# In seconds. A change that is not repeated waits this long, because one late reply would fail the update.
MAX_REQUEST_TIMEOUT=15
# The timeout of uutils notices the end of its command up to 100 ms late. Ubuntu, which uses it, keeps GNU's under another name.
if command -v gnutimeout >/dev/null; then TIMEOUT=gnutimeout; else TIMEOUT=timeout; fi

# log TEXT...: logs a line to standard error, prefixed with LOG_PREFIX. If LOG_TIME is set, the time comes first.
log() { printf '%s%s: %s\n' "${LOG_TIME:+$(log_time) }" "$LOG_PREFIX" "$*" >&2; }

# path_directive NAME PATH: prints a directive whose value is a path, which may have quotes.
path_directive() { echo "$2" | sed 's/"/\\"/g; s/.*/'"$1"' "&"/'; }

# log_time: prints the local time in the format of the server's log. Some builds of busybox have no %N.
log_time() {
  local time
  time=$(LC_ALL=C date '+%d %b %Y %H:%M:%S.%N')
  case $time in *.[0-9]????????) echo "${time%??????}" ;; *) echo "${time%.*}" ;; esac
}

# ticks: sets TICKS to a monotonic time in hundredths of a second, without starting a process. The time of day is only a fallback, because a clock correction
# would end a wait at once, or never.
ticks() {
  local up
  if read -r up _ 2>/dev/null </proc/uptime; then TICKS=$((${up%.*} * 100 + 1${up#*.} - 100)); else TICKS=$(date +%s)00; fi
}

# now: prints the same time in seconds.
now() {
  local TICKS
  ticks
  echo $((TICKS / 100))
}

# waited SECONDS: whether that much time has passed since WAIT_START.
waited() {
  local TICKS
  ticks && [ $((TICKS / 100 - WAIT_START)) -ge "$1" ]
}

# measure_request_timeout: sets REQUEST_TIMEOUT to the request timeout in seconds, which is 1 plus ten times the client's current startup time. The factor
# allows for an equally slow peer, and for the other processes around the client. A measurement is reused for a second (TIMEOUT_MEASURED_AT).
measure_request_timeout() {
  ticks
  [ $((TICKS - ${TIMEOUT_MEASURED_AT:--100})) -ge 100 ] || return 0
  TIMEOUT_MEASURED_AT=$TICKS
  "$CLI" --version >/dev/null 2>&1 || :
  ticks
  REQUEST_TIMEOUT=$((1 + (TICKS - TIMEOUT_MEASURED_AT) / 10))
  [ "$REQUEST_TIMEOUT" -le "$MAX_REQUEST_TIMEOUT" ] || REQUEST_TIMEOUT=$MAX_REQUEST_TIMEOUT
}

# slack_seconds: prints how much longer to wait for a peer on a slow host. The platforms allow a stopping node that much.
slack_seconds() { echo $((REQUEST_TIMEOUT * 5 > MAX_SWITCHOVER_SLACK_SECONDS ? MAX_SWITCHOVER_SLACK_SECONDS : REQUEST_TIMEOUT * 5 - 5)); }

# installed NAME: prints the path of a program such as server, cli or check-rdb, or fails. It prefers the one beside SERVER_PROGRAM.
installed() {
  local beside
  if [ -n "${SERVER_PROGRAM-}" ]; then
    beside=${SERVER_PROGRAM%server}$1
    if [ "$1" = server ] || [ -x "$beside" ]; then echo "$beside" && return; fi
  fi
  command -v "redis-$1" || command -v "valkey-$1"
}

# load node|deployment: runs load_facts and prepare_client.
load() {
  load_facts "$1"
  prepare_client
}

# load_facts node|deployment: sources that .env file of $NODE_HOME. Sets CONF_DIR, SECRETS_DIR, DATA_DIR, LOG_PREFIX, ME, LOOPBACK, ORDER, PERSISTENCE_MODE,
# PLANNED_FILES, LOADED_TLS, STOPPING and FAILING_BACK, and removes ME from PEERS and SENTINELS.
load_facts() {
  local prefix
  NODE_HOME=${NODE_HOME:?must be set to the home directory of a node or deployment}
  CONF_DIR=${CONF_DIR:-$NODE_HOME/conf}
  SECRETS_DIR=${SECRETS_DIR:-$NODE_HOME/secrets}
  use_data_directory "${DATA_DIR:-$NODE_HOME/data}"
  # The file leaves these out at their defaults, and they change without a restart.
  unset FAST_FAILOVER FENCE FENCE_SECONDS WAIT_FOR_LATEST BOTH_PORTS
  . "$CONF_DIR/$1.env"
  LOG_PREFIX=${NODE_NAME-${DEPLOYMENT-}}
  ME=${HOST-}:${PORT-}
  # Reach the node's own server on the loopback interface, because the network between nodes may be cut.
  case ${HOST-} in 127.*) LOOPBACK=$HOST ;; *) LOOPBACK=127.0.0.1 ;; esac
  # The files of a running node. On Docker the home is read-only.
  case ${AUTHORITIES:+pod}/$DATA_DIR in
    pod/* | "/$NODE_HOME"/*) prefix=$NODE_HOME/ ;;
    *) prefix=/tmp/${NODE_NAME-}- ;;
  esac
  # See copy_loaded_certificate and fail_back.
  LOADED_TLS=${prefix}loaded STOPPING=${prefix}stopping FAILING_BACK=${prefix}failing-back
  [ "$1" = node ] || LOADED_TLS=''
  ORDER=${PEERS-}
  SENTINELS=$(without "$ME" "$SENTINELS")
  PEERS=$(without "$ME" "${PEERS-}")
  # The .env files have the planned persistence mode under its released name.
  PERSISTENCE_MODE=${KEEPS-}
  case $PERSISTENCE_MODE in aof | both) PLANNED_FILES=aof ;; rdb) PLANNED_FILES=rdb ;; *) PLANNED_FILES='' ;; esac
  [ -z "${BOTH_PORTS-}" ] || [ "$1" != node ] || use_transport "$(last_transport)"
}

# use_transport [yes|no]: sets TLS, unless the argument is empty. While the nodes have two ports each, it also moves ME,
# PORT, FIRST, ORDER, PEERS, SENTINELS and NODES to that kind of port. BOTH_PORTS lists them as PLAIN=TLS.
use_transport() {
  TLS=${1:-${TLS:-no}}
  [ -n "${BOTH_PORTS-}" ] || return 0
  ME=$(on_used_ports "$ME") FIRST=$(on_used_ports "${FIRST-}") ORDER=$(on_used_ports "$ORDER")
  PEERS=$(on_used_ports "$PEERS") SENTINELS=$(on_used_ports "$SENTINELS")
  PORT=${ME##*:}
  [ -z "${NODES-}" ] || NODES=$(on_used_ports "$NODES")
}

# find_used_port PORT: takes either port of a node, and sets USED_PORT to the one that TLS selects. Starts no process.
find_used_port() {
  local ports
  USED_PORT=$1
  for ports in ${BOTH_PORTS-}; do
    case "=$ports=" in *"=$1="*) ;; *) continue ;; esac
    if [ "${TLS-}" = yes ]; then USED_PORT=${ports#*=}; else USED_PORT=${ports%=*}; fi
  done
}

# on_used_ports ADDRESSES: prints each HOST:PORT with the port that TLS selects. A reply can name a node by either port.
on_used_ports() {
  local address moved='' USED_PORT
  for address in $1; do
    find_used_port "${address##*:}"
    moved="$moved ${address%:*}:$USED_PORT"
  done
  echo "${moved# }"
}

# use_data_directory PATH: sets DATA_DIR, and the paths of the files in it that several scripts use.
use_data_directory() {
  DATA_DIR=$1
  # A cluster node's ID, role and slots.
  IDENTITY=$1/nodes.conf
  # A listing of the data files at the last clean stop.
  CLEAN_STOP_RECORD=$1/ended
  # Exists from a stop with a switchover until the next start.
  SWITCHOVER_RECORD=$1/switched-over
  # The time of the last attempt to take the primary role back, and the seconds to pause after it.
  FAILBACK_RECORD=$1/failed-back
  # Exists from a stop that saves a snapshot to replace the AOF until the next start.
  SNAPSHOT_REQUEST=$1/snapshot-requested
  # The number of consecutive failed starts, and a checksum of the files that they used.
  FAILED_STARTS=$1/unserved
  # The readable part of a damaged AOF, while accept-loss prepares it.
  RECOVERED_AOF=$1/appendonlydir.new
  # One line about the end of the AOF, which record_aof_offset describes.
  AOF_RECORD=$1/place
  # Why a start waits for absent peers, and the time from which it may go on without them.
  WAIT_RECORD=$1/awaited
  CONSENT_RECORD=$1/consent
}

# prepare_client: sets OPERATOR, CLI, REQUEST_TIMEOUT and UNVERIFIED. Exits if no client is installed.
prepare_client() {
  OPERATOR='' UNVERIFIED=''
  read_operator
  CLI=$(installed cli) || { log "redis-cli (or valkey-cli) is not installed"; exit 127; }
  measure_request_timeout
}

# read_operator: sets OPERATOR to the operator's password, without starting a process. Long-running loops call it again, because the password may be rotated.
read_operator() { [ "$AUTH" != yes ] || read -r OPERATOR <"$SECRETS_DIR/operator" || [ -n "$OPERATOR" ]; }

# cli ARGUMENTS...: runs redis-cli as the operator, with the timeout REQUEST_TIMEOUT.
cli() { client "$TIMEOUT $REQUEST_TIMEOUT" "$@"; }

# client PREFIX -h HOST -p PORT ARGUMENTS...: runs redis-cli as the operator. PREFIX is the command that starts it, such as "timeout 5" or "exec".
client() {
  local prefix
  prefix=$1
  shift
  ! within "${2-}:${4-}" "${UNVERIFIED-}" || set -- --insecure "$@"
  # Present the node's own certificate, because servers may require a client certificate.
  if [ "${TLS-}" = yes ] && [ -z "${USES_NEW_TLS-}" ] && [ -s "${LOADED_TLS:+$LOADED_TLS.key}" ]; then
    set -- --tls --cacert "$LOADED_TLS.crt" --cert "$LOADED_TLS.key" --key "$LOADED_TLS.key" "$@"
  elif [ "${TLS-}" = yes ]; then
    [ -z "${AUTHORITIES-}" ] || mark_authorities
    set -- --tls --cacert "${AUTHORITIES:-$SECRETS_DIR/ca.crt}" --cert "$SECRETS_DIR/tls.crt" --key "$SECRETS_DIR/tls.key" "$@"
  fi
  if [ "$AUTH" = yes ]; then
    # shellcheck disable=SC2086
    REDISCLI_AUTH=$OPERATOR $prefix "$CLI" --user operator --no-auth-warning "$@"
  else
    $prefix "$CLI" "$@"
  fi
}

# call HOST:PORT [COMMAND...]: prints the reply. Fails on an error reply or a timeout. Without a command it reads commands from standard input, to send
# several on one connection or to keep a secret out of the arguments.
call() {
  local host port
  host=${1%:*} port=${1##*:}
  shift
  cli -h "$host" -p "$port" -e "$@" 2>/dev/null
}

# call_within FACTOR HOST:PORT [COMMAND...]: like call, with that multiple of the timeout.
call_within() {
  local REQUEST_TIMEOUT=$((REQUEST_TIMEOUT * $1))
  shift
  call "$@"
}

# call_in_turn COMMAND HOST:PORT...: sends each node what `COMMAND HOST:PORT` prints, and prints the replies. One client serves all nodes, because starting it
# is the main cost of a request. They share one timeout, so a hung node silences those after it. The client starts on a port where nothing can listen.
call_in_turn() {
  local requests="$1" node
  shift
  for node in "$@"; do
    echo "connect ${node%:*} ${node##*:}"
    "$requests" "$node"
  done 2>/dev/null | call 127.0.0.1:0
}

# info HOST:PORT: prints the INFO sections on replication, persistence and keys. Fails as call does.
info() { call "$1" INFO replication persistence keyspace; }

# answers: whether this node's server replies to PING, even with an error.
answers() { [ -n "$(cli -h "$HOST" -p "$PORT" PING 2>/dev/null)" ]; }

# last_conf_has DIRECTIVE: prints "yes" or "no" for whether the last started server's configuration has that directive. Prints nothing if no server was
# started.
last_conf_has() {
  local conf
  for conf in "$DATA_DIR/redis.conf" "$DATA_DIR/sentinel.conf"; do
    [ -f "$conf" ] || continue
    if grep -Eq "^$1( |\$)" "$conf"; then echo yes; else echo no; fi
    return
  done
}

# last_transport: like last_conf_has, for whether that server connects to its peers with TLS.
last_transport() { last_conf_has 'tls-replication yes'; }

# has_certificates: whether the plan gives the node a TLS port, which its peers may not use yet.
has_certificates() { [ "${TLS-}" = yes ] || [ -n "${BOTH_PORTS-}" ]; }

# plain_ping HOST:PORT: sends PING without a password or TLS, and prints the reply or the client's error. It avoids TLS because a plain server never answers a
# TLS handshake.
plain_ping() { "$TIMEOUT" "$REQUEST_TIMEOUT" "$CLI" -h "${1%:*}" -p "${1##*:}" PING 2>&1 || :; }

# has_invalid_certificate HOST:PORT: whether the server's certificate has expired or is from another CA, or the server refuses ours.
has_invalid_certificate() {
  [ "${TLS-}" = yes ] || return 1
  is_certificate_error "$(trap '' PIPE && UNVERIFIED='' AUTH=no cli -h "${1%:*}" -p "${1##*:}" PING 2>&1)"
}

# is_certificate_error ANSWER: with TLS 1.3, a server refuses a client's certificate by closing the connection after the handshake.
is_certificate_error() {
  case $1 in
    *'certificate verify failed'* | *' alert unknown ca'* | *' alert cert'*) ;;
    *SSL_connect*) return 1 ;;
    *'reset by peer'* | *'closed the connection'* | *'Broken pipe'*) ;;
    *) return 1 ;;
  esac
}

# without WORD LIST: prints the list without that word.
without() {
  local word
  for word in $2; do [ "$word" = "$1" ] || printf '%s ' "$word"; done
}

# within WORD LIST: whether the space-separated list has that word. An empty word is never in it.
within() {
  [ -n "$1" ] || return 1
  case " $2 " in *" $1 "*) return 0 ;; esac
  return 1
}

# count WORD...: prints the number of arguments.
count() { echo $#; }
