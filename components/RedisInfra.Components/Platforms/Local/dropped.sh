# shellcheck shell=sh disable=SC2154
# A cluster's nodes that the plan has dropped while they own slots. No resource starts or changes them any more, but they have to run, and
# to speak as the others do, to give their keys up. For local.sh, which reads it and sets what it uses.

enlist_dropped() {
  plan=$NODE_HOME/conf/deployment.env
  [ "$(fact "$plan" FAILOVER)" = cluster ] || return 0
  nodes=$(fact "$plan" NODES) spoken=$(language "$plan")
  model=$(home_at "${nodes%% *}")
  for node in $(still_needed); do enlist "$(home_at "$node")"; done
  # Who was enlisted for a change that has been taken back is unchanged, as far as its resource knows.
  for home in "$deployment"/*/enlisted; do
    home=${home%/enlisted}
    if [ -d "$home" ] && within "$(address_of "$home")" "$nodes"; then
      enlist "$home"
      rm "$home/enlisted"
    fi
  done
}

# still_needed: the dropped owners of slots that a planned node knows of, after their dropped replicas. By the port of their bus: with TLS, servers
# from Redis 7.2 on write 0 for the other.
still_needed() {
  [ ! -f "$model/data/nodes.conf" ] || awk -v planned=" $nodes " '
    { split($2, address, /[:@,]/); $2 = address[1] ":" (address[3] - 10000) }
    index(planned, " " $2 " ") { next }
    $9 ~ /^[0-9]/ { owner[$1] = $2 }
    { leader[$2] = $4 }
    END {
      for (node in leader) if (leader[node] in owner) print node
      for (id in owner) print owner[id]
    }' "$model/data/nodes.conf"
}

# enlist HOME: none, where the node wasn't one of ours.
enlist() {
  [ -n "$1" ] || return 0
  [ "$(language "$1/conf/node.env")" = "$spoken" ] || teach "$1"
  sh "$bin/local.sh" update "$1"
}

# teach HOME: the model's passwords and encryption. Its facts last, for they say that it is done.
teach() {
  : >"$1/enlisted"
  [ ! -d "$model/secrets" ] || cp -R "$model/secrets" "$1"
  adopt "$1" conf/redis.conf '^(port |tls-|cluster-announce-(tls-)?port )'
  adopt "$1" conf/node.env '^(AUTH|TLS)='
}

# adopt HOME FILE PATTERN: the model's lines instead of its own, but for the port.
adopt() {
  {
    grep -Ev "$3" "$1/$2"
    grep -E "$3" "$model/$2" | sed "s/port [1-9][0-9]*\$/port $(fact "$1/conf/node.env" PORT)/"
  } >"$1/$2.new"
  mv "$1/$2.new" "$1/$2"
}

language() { echo "$(fact "$1" AUTH)/$(fact "$1" TLS)"; }

# home_at HOST:PORT
home_at() {
  for facts in "$deployment"/*/conf/node.env; do
    [ "$(address_of "${facts%/conf/node.env}")" != "$1" ] || { echo "${facts%/conf/node.env}" && return; }
  done
}
