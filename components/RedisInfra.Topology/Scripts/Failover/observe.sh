# shellcheck shell=sh disable=SC2046,SC2086
# Describes the data nodes and the voters, for every decision about a role. A node that does not answer is unknown: it counts neither as dead nor as agreeing.

# observe_nodes NODE...: asks these data nodes, and sets REQUEST_TIMEOUT and:
#   REACHABLE, MISSING  the nodes that answered, and the others
#   PRIMARIES           the nodes that are primaries
#   STREAMING           the replicas whose link is up
#   FOLLOWERS           the replicas of this node
#   UNPLANNED_PRIMARY   an unplanned primary that a replica streams from, if any
#   LOADING             the nodes that are loading their data
#   STANDINGS           four words for each other node that answered: its address, whether it has keys, its replication ID and its offset
#   AHEAD               while this node starts, the nodes that have, or may have, data that it lacks
observe_nodes() {
  local node reply upstream keys
  measure_request_timeout
  REACHABLE='' MISSING='' PRIMARIES='' STREAMING='' FOLLOWERS='' UNPLANNED_PRIMARY='' LOADING='' STANDINGS='' AHEAD=''
  for node in "$@"; do
    reply=$(info "$node") || { MISSING="${MISSING:+$MISSING }$node" && continue; }
    REACHABLE="$REACHABLE $node" upstream=$(primary_of "$reply")
    if is_primary "$reply"; then PRIMARIES="$PRIMARIES $node"; fi
    if [ "$upstream" = "$ME" ]; then FOLLOWERS="$FOLLOWERS $node"; fi
    if link_is_up "$reply"; then
      STREAMING="$STREAMING $node"
      within "$upstream" "$ME $PEERS" || UNPLANNED_PRIMARY=$upstream
    fi
    if [ -n "${EMPTY-}" ] && has_more "$node" "$reply"; then AHEAD="$AHEAD $node"; fi
    if is_loading "$reply"; then LOADING="$LOADING $node" && continue; fi
    if holds_data "$reply"; then keys=yes; else keys=no; fi
    STANDINGS="$STANDINGS $node $keys $(field "$reply" master_replid) $(known_offset "$node" "$reply")"
  done
}

# known_offset HOST:PORT INFO: prints the offset at which that node's data ends.
known_offset() { aof_offset_of "$1" "$2" || offset "$2"; }

# aof_offset_of HOST:PORT INFO: prints the offset in AOF_REPLID at which a restarted replica's AOF ended (aof-offset.sh). Fails if that is unknown, or the
# replica has connected since.
aof_offset_of() {
  [ -n "${AOF_REPLID-}" ] && never_linked "$2" &&
    setting "$1" proc-title-template | sed -n "s/.* from $AOF_REPLID \([0-9]*\).*/\1/p" | grep .
}

# observe_sentinels [PRIMARY [REQUEST...]]: asks all sentinels at once. Each first gets the command that `REQUEST... SENTINEL` prints. Sets:
#   ANSWERING, MAJORITY  the sentinels that answered, and the number that makes a majority. With a REQUEST, only those that answered last time are asked
#   SENTINEL_IDS, NAMES  SENTINEL=ID for each of them, and the primary that each names
#   AGREED               the primary that a majority names, if any
#   NAMED, EPOCH         the primary of the newest epoch, and that epoch
#   FAILING_OVER         "yes" if a sentinel is replacing its primary, "finishing" if it has promoted the new one, and otherwise "no"
#   HAS_LEADER           "yes" if such a sentinel has won its election
#   WITNESSES            the number of sentinels that have just had a reply from their primary
#   CUT_OFF              the number that have no connection to it, or are waiting for its reply
#   PRIMARY_DOUBTED      "yes" if a sentinel reports its primary as down or disconnected
#   VOTES, VOTE_EPOCH    CANDIDATE/EPOCH of the last vote of each sentinel that monitors PRIMARY, and the newest of those epochs
observe_sentinels() {
  local asked="$SENTINELS" sentinel
  [ $# -le 1 ] || asked=$ANSWERING
  set -- $(for sentinel in $asked; do describe_sentinel "$sentinel" "$@" & done; wait)
  ANSWERING='' SENTINEL_IDS='' NAMES='' AGREED='' NAMED='' EPOCH=-1 FAILING_OVER=no HAS_LEADER=no WITNESSES=0 CUT_OFF=0 PRIMARY_DOUBTED=no VOTES='' VOTE_EPOCH=-1
  MAJORITY=$(($(count $SENTINELS) / 2 + 1))
  while [ $# -gt 0 ]; do add_sentinel "$@"; shift 9; done
}

# describe_sentinel SENTINEL [PRIMARY [REQUEST...]]: prints the nine arguments of add_sentinel, or nothing without a complete answer. A PING marks where each
# reply ends. The order matters: an election shows first in the flags, then in the vote, and last in the name, so this cannot miss one.
describe_sentinel() {
  local sentinel="$1" primary="${2-}" reply vote
  reply=$({
    if [ $# -gt 2 ]; then shift 2 && "$@" "$sentinel"; fi
    printf '%s\n' "SENTINEL MASTER $MASTER_NAME" 'PING =vote'
    [ -z "$primary" ] || vote_request "$primary" - 0
    # Only GET-MASTER-ADDR-BY-NAME reports the new primary from the moment of its promotion.
    printf '%s\n' 'PING =name' 'SENTINEL MYID' "SENTINEL GET-MASTER-ADDR-BY-NAME $MASTER_NAME"
  } 2>/dev/null | call "$sentinel") || return 0
  set -f
  set -- ${reply##*=vote}
  if [ $# -eq 7 ]; then vote=${2#\*}/$3 && shift 3; elif [ -z "$primary" ]; then vote=/0; else return 0; fi
  [ $# -eq 4 ] || return 0
  set -- "$2" "$3:$4" $(pair "$reply" ip port config-epoch flags last-ping-sent last-ok-ping-reply failover-state)
  [ $# -lt 8 ] || echo "$sentinel $1 $2 $3:$4 $5 $6,${9-} $7 $8 $vote"
}

# add_sentinel SENTINEL ID NAMED MONITORED EPOCH FLAGS PING_AGE REPLY_AGE VOTE: adds one sentinel's view to the variables of observe_sentinels.
add_sentinel() {
  local named="$3" epoch="$5" flags="$6" ping_age="$7" reply_age="$8" vote="$9"
  within "$named" "$ORDER" || named=$(current_address "$3")
  named=${named:-$3}
  ANSWERING="$ANSWERING $1" SENTINEL_IDS="$SENTINEL_IDS $1=$2" NAMES="$NAMES $named" VOTES="$VOTES $vote"
  if has_majority "$named" "$NAMES"; then AGREED=$named; fi
  if [ "$epoch" -gt "$EPOCH" ] || { [ "$epoch" = "$EPOCH" ] && [ "$named" = "$AGREED" ]; }; then NAMED=$named EPOCH=$epoch; fi
  if [ "${vote#*/}" -gt "$VOTE_EPOCH" ]; then VOTE_EPOCH=${vote#*/}; fi
  if has_flag "$flags" failover_in_progress && [ "$FAILING_OVER" != yes ]; then
    if [ "$3" = "$4" ]; then FAILING_OVER=yes; else FAILING_OVER=finishing; fi
  fi
  if has_flag "$flags" failover_in_progress && ! has_flag "$flags" wait_start; then HAS_LEADER=yes; fi
  if has_flag "$flags" s_down || has_flag "$flags" disconnected; then PRIMARY_DOUBTED=yes; fi
  # A sentinel counts as connected while it tries to connect. Its ping has then been unanswered for 100 ms or more.
  if has_flag "$flags" disconnected || [ "$ping_age" -ge 100 ]; then CUT_OFF=$((CUT_OFF + 1)); fi
  if [ "$reply_age" -le 2500 ]; then WITNESSES=$((WITNESSES + 1)); fi
}

# has_majority WORD LIST: whether the word occurs MAJORITY times or more in the list.
has_majority() {
  local word found=0
  for word in $2; do [ "$word" != "$1" ] || found=$((found + 1)); done
  [ "$found" -ge "$MAJORITY" ]
}

# has_voting_majority HOST:PORT: whether that node sees enough healthy primaries for an election.
has_voting_majority() {
  local primaries all lost
  primaries=$(call "$1" CLUSTER NODES | sed -n 's/^[0-9a-f]* [^ ]* \([^ ]*master[^ ]*\) - [0-9]* [0-9]* [0-9]* [a-z]* [0-9].*/\1/p')
  # shellcheck disable=SC2086
  all=$(count $primaries)
  lost=$(echo "$primaries" | grep -c ',fail\|noaddr') || :
  [ $(((all - lost) * 2)) -gt "$all" ]
}

# most_primaries_lost ID TABLE: whether a majority of the slot owners in TABLE has no cluster bus connection from that node. Only a live node opens one.
most_primaries_lost() {
  local owners needed owner links
  owners=$(echo "$2" | slots | cut -d ' ' -f 1)
  needed=$(($(count $owners) / 2 + 1))
  for owner in $(without "$1" "$owners"); do
    links=$(call "$(echo "$2" | sed -n "s/^$owner \([^@]*\)@.*/\1/p")" CLUSTER LINKS) || continue
    case $(echo "$links" | records direction node) in *"from $1"*) return 1 ;; esac
    needed=$((needed - 1))
    [ "$needed" -gt 0 ] || return 0
  done
  return 1
}
