# shellcheck shell=sh
# On Kubernetes, loads the reconciler from the form Job's ConfigMap, for the verbs that need it. An update changes that
# ConfigMap and the scripts' one after the other, so ScriptPacker.cs writes the same digest into both.

case ${1-} in
  form | formed | leave)
    RECONCILER=${CONF_DIR:-${NODE_HOME-}/conf}/reconciler.sh RECONCILER_DIGEST=''
    # shellcheck source=/dev/null
    [ ! -f "$RECONCILER" ] || . "$RECONCILER"
    if [ "$RECONCILER_DIGEST" != "$SCRIPTS_DIGEST" ]; then
      LOG_PREFIX=node.sh
      log "$RECONCILER is missing or from another release. Only the form Job can run \"$1\", once the update has" \
        "changed both of its ConfigMaps [scripts-mismatch]"
      exit 1
    fi
    ;;
esac
