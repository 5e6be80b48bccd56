# shellcheck shell=sh
# The conditions for moving a cluster's primary.

state_relieves() {
  may_set SURPLUS
  holds relieves a c 'a a b'
  fails relieves a b 'a a b'
  fails relieves a d 'a a b b c'
}
