# shellcheck shell=sh disable=SC2154
# What a node that runs knows, beside what it is to know: run/applied and conf. For local.sh, which reads it and sets what it uses.

# in_force COMMAND...: with the facts that the running node knows and is known by.
in_force() {
  if is_complete "$run/applied/node.env" NODE_NAME=; then CONF_DIR=$run/applied "$@"; else "$@"; fi
}

# fact FILE NAME: of a file of facts.
fact() {
  while IFS='=' read -r name value; do
    [ "$name" != "$2" ] || { value=${value#"'"} && echo "${value%"'"}" && return; }
  done <"$1"
}

# address_of HOME: as it was planned last.
address_of() { echo "$(fact "$1/conf/node.env" HOST):$(fact "$1/conf/node.env" PORT)"; }

# Of the nodes that the running one knows, by the addresses that it knows, those that are planned still. A place has its distance from
# the first one's port, whatever that is.
staying() {
  from=$(fact "$run/applied/node.env" FIRST) to=$(fact "$NODE_HOME/conf/node.env" FIRST)
  planned=$(fact "$NODE_HOME/conf/node.env" PEERS)
  for peer in $(fact "$run/applied/node.env" PEERS); do
    case " $planned " in *" ${to%:*}:$((${peer##*:} - ${from##*:} + ${to##*:})) "*) printf '%s ' "$peer" ;; esac
  done
}

known_differently() {
  [ -f "$run/applied/node.env" ] || return 1
  for known in HOST PORT AUTH TLS FIRST; do ! differs "$known" || return 0; done
  return 1
}

# differs FACT: whether the running node knows another.
differs() { [ "$(fact "$run/applied/node.env" "$1")" != "$(fact "$NODE_HOME/conf/node.env" "$1")" ]; }
