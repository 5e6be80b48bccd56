# shellcheck shell=sh
# The background loops sample their server once a second. In a pod they publish the result, so that other scripts need not start a client.

SAMPLE_SECONDS=1

# sample_server PID COMMAND...: prints the command's reply every second until that process has ended. It uses one connection, so no process is started per
# sample. The lines "sampler_started:" and "sampler_ended:" enclose each connection's replies.
sample_server() {
  local server="$1"
  shift
  while kill -0 "$server"; do
    read_operator || :
    echo sampler_started:
    client '' -h "$LOOPBACK" -p "$PORT" -r -1 -i "$SAMPLE_SECONDS" "$@" || :
    echo sampler_ended:
    sleep "$SAMPLE_SECONDS"
  done 2>/dev/null
}

# publish_sample REVISION ROLE STALE: in a pod, writes the latest sample. REVISION changes whenever the role or the replication link does.
publish_sample() {
  [ -n "${IN_POD-}" ] || return 0
  ticks
  # Overwritten in place, so that a reader never finds it empty.
  echo "$TICKS $*" 1<>"$NODE_HOME/sample"
}

# read_sample: sets SAMPLE_REVISION, SAMPLE_ROLE and SAMPLE_STALE. Fails if the server has not answered for five seconds.
read_sample() {
  local taken
  SAMPLE_REVISION='' SAMPLE_ROLE='' SAMPLE_STALE=no
  read -r taken SAMPLE_REVISION SAMPLE_ROLE SAMPLE_STALE 2>/dev/null <"$NODE_HOME/sample" || return 1
  ticks
  [ $((TICKS - taken)) -le 500 ]
}
