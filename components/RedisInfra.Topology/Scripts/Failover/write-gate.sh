# shellcheck shell=sh
# The write gate is a primary's min-replicas-to-write. Only this file changes it on a running server.

# No primary has this many replicas, so it refuses all writes.
CLOSED_GATE=1000

# set_write_gate NODE REASON [REPLICAS]: closes the gate, or makes it require that many replicas, by default none. The reasons are:
#   unconfirmed, isolated, superseded  close it, because another node may be the primary
#   confirmed, replica                 open it, because that doubt has ended
#   durability, resharding             change the number, and leave a closed gate closed
set_write_gate() {
  local required="${3:-0}"
  case $2 in
    unconfirmed | isolated | superseded) required=$CLOSED_GATE ;;
    durability | resharding) [ "$(setting "$1" min-replicas-to-write)" != "$CLOSED_GATE" ] || return 0 ;;
  esac
  # The loop's own connection works on a full server too, but reports no result.
  tell_server CONFIG SET min-replicas-to-write "$required"
  call "$1" CONFIG SET min-replicas-to-write "$required" >/dev/null
}

# configure NODE DIRECTIVE VALUE: applies a planned directive to a running server.
configure() { if [ "$2" = min-replicas-to-write ]; then set_write_gate "$1" durability "$3"; else call "$1" CONFIG SET "$2" "$3" >/dev/null; fi; }
