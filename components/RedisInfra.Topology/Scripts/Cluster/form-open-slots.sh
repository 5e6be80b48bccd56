# shellcheck shell=sh disable=SC2030,SC2031,SC2046,SC2086
# Closes the slots that an interrupted move left open. `redis-cli --cluster fix` relies on the importing and migrating marks, which a failover
# loses, and refuses to work while a node is down. Here a slot is open if it has a mark, or has keys on a primary that does not own it.
#
# If the slot's owner still redirects clients to the target shard, the update finishes the move. Otherwise it moves the
# keys back to the owner.
#
# If the shard that should receive the keys is full, the update moves all the slot's keys to the other of the two shards
# instead. If both shards have the same key, the copy on the slot's owner is kept, because clients have been using that
# copy.
#
# If the source fails over, and clients write to the half-moved slot before an update has repaired it, the earlier
# values of the moved keys that they write are lost.

# survey_open_slots: sets OPEN to the open slots. Sets CLAIMS to a line "NODE ID ,OPEN,SLOTS, RANGES MARKS" for each primary, including those that are being
# removed, and EARLIER_CLAIMS to the previous value. ALL_CLAIMS is "no" if a node that may own slots did not answer. DOWN_TARGET is a node that is being removed,
# does not answer, and may have the keys of a slot that was moving to it. MIGRATING has the primaries that are in an atomic migration.
survey_open_slots() {
  local node id lines
  EARLIER_CLAIMS=${CLAIMS-} CLAIMS='' OPEN='' ALL_CLAIMS=yes DOWN_TARGET='' MIGRATING=''
  [ -z "${NEW_CLUSTER-}" ] && ! fully_balanced || return 0
  [ -z "$SILENT" ] || ALL_CLAIMS=no
  for node in $NODES; do
    if within "$node=-" "$PRIMARY_IDS" || within "$node" "$MOVING"; then add_claims "$node" "$(lookup "$node" "$IDS")" || ALL_CLAIMS=no; fi
  done
  for id in $(unplanned_ids); do
    lines=$(lines_of "$id")
    case $lines in *handshake[,\ ]*) continue ;; esac
    if ! is_unreachable "$lines" && add_claims "$(address_in "$lines")" "$id"; then continue; fi
    [ -z "$(echo "$lines" | slots)" ] || ALL_CLAIMS=no
    case $CLAIMS in *"->-$id]"*) ;; *) grep -qs " migrate=1[^ ]*$id" "$WORK"/* || continue ;; esac
    ! is_being_removed "$lines" || DOWN_TARGET=$(address_in "$lines")
  done
  # A failover in the last step of a move can leave its slot without an owner.
  [ "$ALL_CLAIMS" = no ] || OPEN=$OPEN$(printf %s "$CLAIMS" | sed 's/ \[.*//' | cut -d ' ' -f 4- | gaps | sed -n 's/^\([0-9]*\) \1$/,\1/p')
  OPEN=$(echo "$OPEN" | tr ',' '\n' | grep . | sort -nu | tr '\n' ' ')
}

# fully_balanced: whether all slots are spread evenly and none is moving, as after every completed move. Such a cluster is not searched for misplaced keys.
fully_balanced() {
  local total owners entry
  [ "$COMPLETE/$MOVING" = yes/ ] || return 1
  total=0 owners=0
  for entry in $OWNED; do
    [ "${entry#*=}" -ge "$SLOT_SHARE" ] || return 1
    total=$((total + ${entry#*=})) owners=$((owners + 1))
  done
  set -- $SHARDS
  [ "$total" = 16384 ] && [ "$owners" = $# ]
}

# add_claims NODE ID: adds the node's open slots to OPEN, and a primary's line to CLAIMS. Updates MIGRATING. Fails unless the node answers with that ID.
add_claims() {
  local its_id role open ranges
  read -r its_id role open ranges <<REPLY
$(call "$1" EVAL_RO "$LUA_OWN_SLOTS$LUA_MIGRATION$LUA_DESCRIBE_SLOTS" 0)
REPLY
  [ "$its_id" = "$2" ] || return 1
  OPEN=$OPEN$open
  [ "$role" != migrating ] || MIGRATING="$MIGRATING $1"
  [ "$role" = slave ] || CLAIMS="$CLAIMS$1 $2 $open $ranges$NL"
}

# close_open_slots: closes each slot in OPEN, once that is safe. Extends the deadline DEADLINE after each success. Sets REFUSED if a slot's keys fit on neither
# side.
close_open_slots() {
  local shard slot status
  # Every shard needs a primary, because it may hold some of the keys. And the move must be over.
  for shard in $SHARDS; do
    case $NL$CLAIMS in *"$NL$(shard_primary "$shard") "*) ;; *) return 0 ;; esac
  done
  [ -z "$DOWN_TARGET" ] && [ "$CLAIMS" = "$EARLIER_CLAIMS" ] && ! move_is_running && read_move_limits "$(shard_primary 0)" || return 0
  for slot in $OPEN; do
    status=0
    close_slot "$slot" || status=$?
    [ "$status" != 2 ] || { log "the keys of slot $slot can move in neither direction [slot-stuck]" && REFUSED=yes; }
    [ "$status" != 0 ] || DEADLINE=$(($(now) + FORM_SECONDS))
  done
}

# move_is_running: whether another client is moving slots, such as the redis-cli of an update that was killed.
move_is_running() {
  local node
  for node in $(printf %s "$CLAIMS" | cut -d ' ' -f 1); do call "$node" CLIENT LIST TYPE normal || :; done |
    grep -E 'cmd=(migrate|cluster\|setslot|cluster\|getkeysinslot)' | attributes idle | grep -x '[0-9]' >/dev/null
}

# close_slot SLOT: moves all the slot's keys to one primary, and clears its marks. Returns 2 if they fit on neither side, and 1 for other failures.
# The functions below read its SLOT, the slot's OWNER, and the HOLDER that has keys of the slot without owning it.
close_slot() (
  local primaries redirects node id open ranges
  SLOT=$1 OWNER='' HOLDER='' primaries='' redirects=no REQUEST_TIMEOUT=$((REQUEST_TIMEOUT + FORM_SECONDS))
  while read -r node id open ranges; do
    [ -n "$node" ] || continue
    primaries="$primaries $node"
    if in_ranges "$SLOT" "$ranges"; then
      [ -z "$OWNER" ] || return 1 # the nodes settle that by their epochs
      OWNER=$node OWNER_ID=$id
      case $ranges in *"[$SLOT->"*) redirects=yes ;; esac
    else
      case $open in *",$SLOT,"*) HOLDER=$node HOLDER_ID=$id ;; esac
    fi
  done <<LINES
$CLAIMS
LINES
  if [ -z "$OWNER" ]; then
    [ "$ALL_CLAIMS" = yes ] || return 1
    [ -n "$HOLDER" ] || HOLDER=$(shard_primary 0) HOLDER_ID=$(lookup "$HOLDER" "$IDS")
    log "assigning slot $SLOT, which has no owner, to $HOLDER [slot-closed]"
    set_slot "$HOLDER" NODE "$HOLDER_ID" && call "$HOLDER" CLUSTER BUMPEPOCH >/dev/null || return 1
  elif [ -n "$HOLDER" ]; then
    # While it imports the slot, Redis ignores the news of the source's failover, and then reports that the cluster is down.
    set_slot "$HOLDER" NODE "$OWNER_ID" && set_slot "$HOLDER" IMPORTING "$OWNER_ID" || return 1
    # Clients reach the holder's keys only while the owner redirects them. Keep that as it is, unless the keys don't fit.
    if [ "$redirects" = yes ]; then set -- finish_move roll_back_move; else set -- roll_back_move finish_move; fi
    "$1" || { [ $? = 2 ] && "$2"; } || return
  fi
  for node in $primaries; do set_slot "$node" STABLE || return 1; done
)

# in_ranges SLOT RANGES: whether the slot is in one of the ranges. Ignores importing and migrating marks.
in_ranges() {
  local range
  for range in ${2%%\[*}; do [ "$1" -lt "${range%-*}" ] || [ "$1" -gt "${range#*-}" ] || return 0; done
  return 1
}

# set_slot NODE ARGUMENT...: sends CLUSTER SETSLOT for SLOT.
set_slot() {
  local target
  target=$1 && shift && call "$target" CLUSTER SETSLOT "$SLOT" "$@" >/dev/null
}

# finish_move: moves the keys of SLOT from OWNER to HOLDER, which becomes the owner. Returns 2 if the keys do not fit.
finish_move() {
  set_slot "$OWNER" MIGRATING "$HOLDER_ID" || return 1
  move_keys "$OWNER" "$HOLDER" REPLACE || return
  set_slot "$HOLDER" NODE "$HOLDER_ID" || return 1
  set_slot "$OWNER" NODE "$HOLDER_ID" || : # it may have become a replica with its last slot
  log "finished moving slot $SLOT from $OWNER to $HOLDER [slot-closed]"
}

# roll_back_move: moves the keys of SLOT from HOLDER back to OWNER. Returns 2 if the keys do not fit.
roll_back_move() {
  set_slot "$OWNER" STABLE || return 1
  move_keys "$HOLDER" "$OWNER" '' || return
  log "returned the keys of slot $SLOT from $HOLDER to its owner $OWNER [slot-closed]"
}

# move_keys FROM TO REPLACE|'': moves the keys of SLOT, one per MIGRATE. If both nodes have a key, the owner's copy stays, because clients have been using
# it. Returns 2 if a key is too large or TO is full. Names stay in redis-cli's quoting, which is safe for any bytes.
move_keys() {
  local migrate earlier keys largest replies
  migrate="MIGRATE $(ip_of "$2") ${2##*:} \"\" 0 $MIGRATE_MS $3${OPERATOR:+ AUTH2 operator \"$OPERATOR\"} KEYS" earlier=''
  while :; do
    keys=$(call "$1" --no-raw CLUSTER GETKEYSINSLOT "$SLOT" 100) || return 1
    keys=$(printf '%s\n' "$keys" | sed -n 's/^ *[0-9]*) //p')
    [ -n "$keys" ] || return 0
    [ "$keys" != "$earlier" ] || return 1
    earlier=$keys
    largest=$(for_each_key "$1" "$keys" "ASKING${NL}MEMORY USAGE" 'SAMPLES 100' | grep -vx '"OK"' | grep -n '^[0-9]' | sort -t : -k 2n | tail -n 1)
    [ -z "$largest" ] || small_enough "$1" "$(printf '%s\n' "$keys" | sed -n "${largest%:*}p")" "${largest#*:}" || return 2
    replies=$(for_each_key "$1" "$keys" "$migrate" '')
    if [ "$(printf '%s\n' "$replies" | grep -c '^"OK"\|^"NOKEY"\|error: BUSYKEY')" != "$(printf '%s\n' "$keys" | grep -c '')" ]; then
      case $replies in *CLUSTERDOWN*) return 1 ;; esac # it recovers within the node timeout
      log "cannot move the keys of slot $SLOT from $1 to $2: $(printf '%s\n' "$replies" | grep -v BUSYKEY | sed -n 's/^ERROR,//p' | sed 1q) [keys-not-moved]"
      case $replies in *'error: OOM'*) return 2 ;; *) return 1 ;; esac
    fi
    case $replies in *BUSYKEY*) for_each_key "$1" "$keys" "ASKING${NL}UNLINK" '' >/dev/null ;; esac
  done
}

# for_each_key NODE KEYS BEFORE AFTER: sends the command "BEFORE KEY AFTER" for each line of KEYS, and prints a line for each reply.
for_each_key() {
  local key
  printf '%s\n' "$2" | while read -r key; do printf '%s %s %s\n' "$3" "$key" "$4"; done | call "$1" --csv || :
}
