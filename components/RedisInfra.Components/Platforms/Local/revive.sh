# shellcheck shell=sh disable=SC2154
# Nodes that ended: no supervisor watches a process of this machine. For local.sh, which reads it and sets what it uses.

revive() {
  running || { say "the process exited and is being restarted. Last lines of its log:" && tail -n 5 "$run/log" >&2 && configured && launch run; }
}

# diagnose HOME...: after a failure, prints the causes that the logs of these nodes show.
diagnose() {
  for home in "$@"; do
    if [ ! -f "$home/conf/node.env" ] || [ ! -f "$home/run/log" ]; then continue; fi
    failing=$(sh "$bin/local.sh" probe "$home" 2>/dev/null || echo failing)
    tail -n 300 "$home/run/log" | sh "$bin/diagnose.sh" "${home##*/}" "$failing" >&2 || :
  done
  # A full disk also stops the logs.
  ! df -Pk "$deployment" | grep -q ' 0  *[0-9]*% ' || say "the disk that holds $deployment is full. Free space [disk-full]"
}

# the_dead: the names of the deployment's nodes that have ended.
the_dead() {
  for facts in "$deployment"/*/conf/node.env; do
    home=${facts%/conf/node.env}
    sh "$bin/local.sh" alive "$home" || echo "${home##*/}"
  done
}

# Whoever ended since it was started would be waited for in vain.
revive_planned() {
  planned=$(planned_addresses)
  for name in $(the_dead); do
    ! within "$(address_of "$deployment/$name")" "$planned" || sh "$bin/local.sh" revive "$deployment/$name"
  done
}

# Who is dropped by the same change speaks as before until it is gone. It may alone have what dead nodes lack, and couldn't give it to them once
# they have changed: so they come back as they were first, and take it.
gather() {
  [ -z "${gathered-}" ] && drops_others || return 0
  gathered=yes recalled=''
  for name in $(the_dead); do
    displaced "$deployment/$name/run/applied/node.env" || ! sh "$bin/local.sh" recall "$deployment/$name" || recalled="$recalled $name"
  done
  eventually "$(time_to_load)" serve_again ||
    say "continuing, although not every node has finished synchronizing. For the cause, see run/log in the directories of${recalled:- the nodes}"
}

# displaced FACTS: whether what was that node's address is another's from now on.
displaced() {
  differs FIRST || return 1
  case " $(fact "$NODE_HOME/conf/node.env" PEERS) " in *" $(fact "$1" HOST):$(fact "$1" PORT) "*) ;; *) return 1 ;; esac
}

drops_others() {
  [ -f "$run/applied/node.env" ] && { differs TLS || differs AUTH; } || return 1
  stay=$(staying)
  for peer in $(fact "$run/applied/node.env" PEERS); do
    case " $stay" in *" $peer "*) ;; *) return 0 ;; esac
  done
  return 1
}

# Twice, for who was replaced leads until the others tell it.
serve_again() {
  sleep 0.2
  all_ready && { [ -z "$recalled" ] || { sleep 3 && all_ready; }; }
}

# Who has ended again isn't waited for.
all_ready() {
  for name in $recalled "${NODE_HOME##*/}"; do
    ! sh "$bin/local.sh" alive "$deployment/$name" || sh "$bin/local.sh" ready "$deployment/$name" 2>/dev/null || return 1
  done
}

# From here on this shell knows what the node's process does, or did when it ended, whatever is planned since.
as_it_was() {
  [ ! -f "$run/applied/node.env" ] || export CONF_DIR="$run/applied"
  [ ! -d "$run/secrets" ] || export SECRETS_DIR="$run/secrets"
}
