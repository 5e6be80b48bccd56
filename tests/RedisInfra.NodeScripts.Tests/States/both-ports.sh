# shellcheck shell=sh disable=SC2034
# The predicates for nodes with a plain-text port and a TLS port.

state_has_certificates() {
  fails has_certificates
  TLS=yes; holds has_certificates
  TLS=no BOTH_PORTS=1=101; holds has_certificates
}

state_is_used_port() {
  BOTH_PORTS='1=101 10=110'
  holds is_used_port 1; fails is_used_port 101
  TLS=yes; holds is_used_port 101; fails is_used_port 10
  holds is_used_port 11; holds is_used_port ''
}

state_has_other_transport() {
  TLS=yes BOTH_PORTS=1=101
  : >"$WORK/s:101"; fails has_other_transport s:101
  tells s:101 port 101 announce-port 101; fails has_other_transport s:101
  tells s:101 port 101 announce-port 1; holds has_other_transport s:101
  tells s:101 port 1 announce-port 101; holds has_other_transport s:101
}

state_has_switched_sentinel() {
  SENTINELS='s:1 t:1'
  tells s:1 announce-port 101; fails has_switched_sentinel
  tells t:1 announce-port 1; holds has_switched_sentinel
}
