# shellcheck shell=sh disable=SC1090
# What every verb uses: the facts, messages, commands to Redis, and reading its replies.

NL='
'
CR=$(printf '\r')
MOST_PATIENCE=15 # seconds

say() { printf '%s: %s\n' "$WHO" "$*" >&2; }

# TICKS: hundredths of a second that went by since some moment, without a process. Not the time of day, which jumps when it is
# corrected: whoever waits would give up at once, or never.
ticks() {
  if read -r up _ 2>/dev/null </proc/uptime; then TICKS=$((${up%.*} * 100 + 1${up#*.} - 100)); else TICKS=$(date +%s)00; fi
}

# Seconds of the same kind.
now() { ticks; echo $((TICKS / 100)); }

# waited SECONDS: since BEGAN.
waited() { ticks && [ $((TICKS / 100 - BEGAN)) -ge "$1" ]; }

# PATIENCE, in seconds: a peer that takes longer counts as not answering. A second, and what starting a client costs on this host
# just now, many times over: the peers' host may be as slow, and each of the programs around the client costs as much. It holds for a second.
measure_patience() {
  ticks
  [ $((TICKS - ${PATIENCE_SINCE:--100})) -ge 100 ] || return 0
  PATIENCE_SINCE=$TICKS
  "$CLI" --version >/dev/null 2>&1 || :
  ticks
  PATIENCE=$((1 + (TICKS - PATIENCE_SINCE) / 10))
  [ "$PATIENCE" -le "$MOST_PATIENCE" ] || PATIENCE=$MOST_PATIENCE
}

# installed NAME: the server's own program of that name, such as cli or check-rdb; beside the server that was planned, where one was.
installed() {
  if [ -n "${SERVER_PROGRAM-}" ]; then
    beside=${SERVER_PROGRAM%server}$1
    if [ "$1" = server ] || [ -x "$beside" ]; then echo "$beside" && return; fi
  fi
  command -v "redis-$1" || command -v "valkey-$1"
}

# load node|deployment: the facts and secrets of $NODE_HOME, and the client program.
load() {
  load_facts "$1"
  prepare_client
}

load_facts() {
  NODE_HOME=${NODE_HOME:?must be set to the home directory of a node or deployment}
  CONF_DIR=${CONF_DIR:-$NODE_HOME/conf}
  SECRETS_DIR=${SECRETS_DIR:-$NODE_HOME/secrets}
  DATA_DIR=${DATA_DIR:-$NODE_HOME/data}
  . "$CONF_DIR/$1.env"
  WHO=${NODE_NAME-${DEPLOYMENT-}}
  ME=${HOST-}:${PORT-}
  # Its own server by the loopback device: the network between nodes may be cut.
  case ${HOST-} in 127.*) OWN=$HOST ;; *) OWN=127.0.0.1 ;; esac
  ORDER=${PEERS-}
  SENTINELS=$(without "$ME" "$SENTINELS")
  PEERS=$(without "$ME" "${PEERS-}")
  # The form that the data is to have in the end.
  case ${KEEPS-} in aof | both) PLANNED_FORM=aof ;; rdb) PLANNED_FORM=rdb ;; *) PLANNED_FORM='' ;; esac
}

prepare_client() {
  OPERATOR=
  read_operator
  CLI=$(installed cli) || { say "redis-cli (or valkey-cli) is not installed"; exit 127; }
  measure_patience
}

# The operator's password, without a process: whoever runs on for long reads it again, for it may have been changed.
read_operator() { [ "$AUTH" != yes ] || read -r OPERATOR <"$SECRETS_DIR/operator" || [ -n "$OPERATOR" ]; }

# cli ARGUMENTS...: redis-cli as the operator, bounded by PATIENCE.
cli() { client "timeout $PATIENCE" "$@"; }

# client LIMIT ARGUMENTS...: redis-cli as the operator, begun by a command that bounds it, or by none.
client() {
  limit=$1
  shift
  # Its own certificate, since nodes may ask for one.
  [ "${TLS-}" != yes ] || set -- --tls --cacert "$SECRETS_DIR/ca.crt" --cert "$SECRETS_DIR/tls.crt" --key "$SECRETS_DIR/tls.key" "$@"
  if [ "$AUTH" = yes ]; then
    # shellcheck disable=SC2086
    REDISCLI_AUTH=$OPERATOR $limit "$CLI" --user operator --no-auth-warning "$@"
  else
    $limit "$CLI" "$@"
  fi
}

# call HOST:PORT [COMMAND...]: the reply; fails when the peer refuses or doesn't answer in time.
# Without a command they are read from stdin: several on one connection, or one with a secret.
call() {
  call_host=${1%:*} call_port=${1##*:}
  shift
  cli -h "$call_host" -p "$call_port" -e "$@" 2>/dev/null
}

# info HOST:PORT: what a data node says of its role, its data and its links.
info() { call "$1" INFO replication persistence keyspace; }

# Any reply is an answer, an error too.
answers() { [ -n "$(cli -h "$HOST" -p "$PORT" PING 2>/dev/null)" ]; }

# had DIRECTIVE: yes or no, by what the server that was started last keeps of its configuration; nothing where none was.
had() {
  for state in "$DATA_DIR/redis.conf" "$DATA_DIR/sentinel.conf"; do
    [ -f "$state" ] || continue
    if grep -q "^$1 " "$state"; then echo yes; else echo no; fi
    return
  done
}

# plainly HOST:PORT: what is answered there to somebody without a password who doesn't encrypt, and why nothing is. A plain server never
# answers a greeting of TLS.
plainly() { timeout "$PATIENCE" "$CLI" -h "${1%:*}" -p "${1##*:}" PING 2>&1 || :; }

# field REPLY NAME...: the value in a reply of "name:value" lines; of several names, in the reply's order, a line each. This and the next only
# within $(...), whose process keeps what they set: one of their own would double what a look at a deployment costs.
field() {
  IFS=$NL$CR
  set -f
  for line in $1; do
    case $line in "$2:"*) echo "${line#"$2:"}" ;; *) continue ;; esac
    shift
    [ $# -gt 1 ] || return 0
  done
}

# pair REPLY NAME...: the same of a reply that alternates names and values.
pair() {
  IFS=$NL$CR name=
  set -f
  for line in $1; do
    if [ "$name" = "$2" ]; then
      echo "$line"
      shift
      [ $# -gt 1 ] || return 0
    fi
    name=$line
  done
}

# without WORD LIST: the list without that word.
without() {
  for word in $2; do [ "$word" = "$1" ] || printf '%s ' "$word"; done
}

# within WORD LIST
within() {
  [ -n "$1" ] || return 1
  case " $2 " in *" $1 "*) return 0 ;; esac
  return 1
}

count() { echo $#; }
