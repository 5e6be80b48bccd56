# shellcheck shell=sh disable=SC2154
# What an update and a destroy need under the Pulumi engine. DockerReconciler puts the variables, and a docker function for the right daemon, before this.
#
#   reconcile    bring the planned containers and their supervisors back, form the deployment, stop the dropped nodes, and store $REDISINFRA_REVISION
#   reconciled   exit 0 if reconcile has nothing to do, else say why
#   revision     print the stored revision
#   claim        store and print an id that entitles this Command to sweep
#   sweep        remove the containers that Pulumi does not have in its state, and the deployment's record
set -eu

# containers: prints a line "NAME ROLE STATE" for each container of the deployment.
containers() {
  docker ps --all --filter "label=redisinfra.stack=$stack" --filter "label=redisinfra.deployment=$deployment" \
    --format '{{.Names}} {{.Label "redisinfra.role"}} {{.State}}'
}

# in_volume SCRIPT [ARGUMENT...]: runs shell text in a temporary container that can write to the configuration volume. Nodes mount that volume read-only.
in_volume() {
  docker run --rm --network none --cap-drop ALL --user "$user" --volume "$volume:$root" --workdir "$root" --entrypoint sh "$image" -c "$@"
}

# in_first_node VERB: runs a node.sh verb for the whole deployment, inside the first node's container.
in_first_node() { docker exec --env "NODE_HOME=$form_home" "${nodes%% *}" sh "$script" "$1"; }

# recover_nodes: reconnects and resumes every planned container. Fails if one is missing. Each line of $nodes has a container's name and the options that
# connect it to the network. A container that shares a network namespace has none.
recover_nodes() {
  local name endpoint state
  echo "$nodes" | while read -r name endpoint; do
    state=$(docker container inspect --format '{{.State.Status}} {{len .NetworkSettings.Networks}}' "$name") || {
      echo "container $name is missing. Run 'pulumi up --refresh' to create it again [container-missing]" >&2
      exit 1
    }
    # shellcheck disable=SC2086 # a list of options
    [ -z "$endpoint" ] || [ "${state#* }" != 0 ] || docker network connect $endpoint "$network" "$name"
    resume "$name" "${state% *}"
  done
}

# resume NAME STATE: unpauses or starts the container, unless it is running.
resume() {
  case $2 in
    running | restarting) ;;
    paused) docker unpause "$1" ;;
    *) docker start "$1" ;;
  esac
}

# dropped_nodes: prints "NAME STATE" for each live node that is no longer planned, the last node first.
dropped_nodes() {
  local name role state
  containers | sort -r | while read -r name role state; do
    case $role/$state in
      */exited | */created) ;;
      primary/* | replica/* | sentinel/*) echo "$nodes" | cut -d ' ' -f 1 | grep -Fqx "$name" || echo "$name $state" ;;
    esac
  done
}

# stopped_helpers: prints "NAME STATE" for the planned exporter and web UI, if they exist and are not running.
stopped_helpers() {
  local name state
  containers | while read -r name _ state; do
    case " $helpers " in *" $name "*) [ "$state" = running ] || echo "$name $state" ;; esac
  done
}

# reconcile: implements the verb. All its output goes to standard error.
reconcile() {
  local dropped name state
  recover_nodes
  eval "$protect_nodes"
  in_first_node form
  # Pulumi deletes dropped nodes only after the program's checks, and the checks must see the final deployment. A dropped node leaves as it stops.
  dropped=$(dropped_nodes)
  if [ -n "$dropped" ]; then
    echo "$dropped" | while read -r name state; do
      resume "$name" "$state"
      docker stop "$name"
    done
    in_first_node form
  fi
  # A helper that cannot start may be about to be replaced, so it must not fail the update.
  stopped_helpers | while read -r name state; do resume "$name" "$state" || :; done
  # shellcheck disable=SC2016 # expanded in the container
  in_volume 'echo "$0" >revision' "$REDISINFRA_REVISION"
} >&2

# reconciled: whether reconcile has nothing to do. Otherwise it logs the differences.
reconciled() {
  local problems
  problems=$(
    dropped_nodes | sed 's/ .*/ is not part of the deployment and must be removed/'
    stopped_helpers | sed 's/ / is /'
  )
  [ -z "$problems" ] || { echo "$problems" >&2 && return 1; }
  in_first_node formed
}

# revision: prints the stored revision. Unlike in_volume, this creates nothing, so a preview may call it. It also works on a stopped container.
revision() { docker cp "${nodes%% *}:$root/revision" - | tar -xOf -; }

# claim: stores and prints this Command's ID. The provider passes a Command's last standard output to its update and its delete, so an update keeps the ID.
claim() {
  # shellcheck disable=SC2016 # expanded in the container
  in_volume 'echo "$0" | tee instance' "${PULUMI_COMMAND_STDOUT:-$(od -An -N16 -tx1 /dev/urandom | tr -d ' \n')}"
}

# sweep: removes the remaining containers and the deployment's record. By now Pulumi has deleted the containers that it knows, except the one that uploads the
# files. A replacement of this Command creates first and deletes last. The stored ID is then the new Command's, and the nodes stay.
sweep() {
  local left name
  left=$(containers)
  left=$(echo "$left" | cut -d ' ' -f 1 | grep -Fvx "$files") || :
  [ -z "$left" ] || [ "$(in_volume 'cat instance')" = "$PULUMI_COMMAND_STDOUT" ] || return 0
  for name in $left; do
    docker stop "$name"
    docker rm --force --volumes "$name"
  done
  eval "$remove_record"
}

"$1"
