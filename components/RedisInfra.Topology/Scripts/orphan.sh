# shellcheck shell=sh
# When a replica lost its primary. A server forgets that with a restart, and a primary whose log was cut would take it for one that was away, and take
# it back. So it is noted at a stop, and stands in the next server's title.

ORPHANED=$DATA_DIR/orphaned # by the server's clock; holds while the data files are as that stop left them

# clock_of HOST:PORT: in seconds.
clock_of() { call "$1" TIME | sed 1q | grep -x '[0-9][0-9]*'; }

note_orphaned() {
  down=$(field "$(info "$ME" || :)" master_link_down_since_seconds)
  case $down in
    '') rm -f "$ORPHANED" ;;
    -1) ;; # it hasn't heard of one since the last note
    *) ! clock=$(clock_of "$ME") || echo $((clock - down)) >"$ORPHANED" || : ;; # a disk may be full
  esac
}

# all_orphaned_at_the_end PEERS: each of them, for those who were restarted can't say who has come furthest.
all_orphaned_at_the_end() {
  [ -n "$1" ] || return 1
  for peer in $1; do
    reply=$(info "$peer") && holds_data "$reply" || return 1
    at=$(call "$peer" CONFIG GET proc-title-template | sed -n '2s/.* orphaned at \([0-9]*\).*/\1/p')
    [ -n "$at" ] && clock=$(clock_of "$peer") && unwritten_for $((clock - at)) || return 1
  done
}
