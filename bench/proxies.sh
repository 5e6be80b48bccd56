#!/bin/sh
# usage: proxies.sh NAMESPACE DEPLOYMENT [SECONDS]
# Measures what one idle proxy of the primary Service costs: its own CPU and memory, and the primary's CPU. Needs kubectl, and an idle deployment with proxies
# on every node. It removes those proxies for the second measurement, so deploy again afterwards.
set -eu
ns=${1:?name the namespace} name=${2:?name the deployment} seconds=${3:-60}
selector="app.kubernetes.io/instance=$name,app.kubernetes.io/component=proxy-local"
proxies=$(kubectl get pods -n "$ns" -l "$selector" -o name)
proxy=$(echo "$proxies" | head -n 1)

# sum POD PROGRAM FILE EXPRESSION: adds up an awk expression over that file of each of the program's processes.
sum() {
  # shellcheck disable=SC2016 # the pod's shell expands it
  kubectl exec -n "$ns" "$1" -- sh -c 'for process in /proc/[0-9]*; do ! grep -qs "^$0" "$process/comm" || cat "$process/$1"; done' "$2" "$3" 2>/dev/null |
    awk "{ total += $4 } END { print total }"
}

# millicores POD PROGRAM: prints the program's CPU use over the period.
millicores() {
  # shellcheck disable=SC2016 # awk expands it
  before=$(sum "$1" "$2" schedstat '$1 / 1e6') && sleep "$seconds" && after=$(sum "$1" "$2" schedstat '$1 / 1e6')
  awk "BEGIN { printf \"%.1f\", ($after - $before) / $seconds }"
}

echo "a proxy: $(millicores "$proxy" haproxy)m of CPU" &
with=$(millicores "$name-node-0" redis-server)
wait
# shellcheck disable=SC2016 # awk expands it
echo "a proxy: $(sum "$proxy" haproxy status '/^RssAnon/ ? $2 / 1024 : 0') MiB of private memory"
kubectl delete -n "$ns" "daemonset/$name-proxy-local" --cascade=foreground >/dev/null
without=$(millicores "$name-node-0" redis-server)
echo "a server: ${with}m of CPU, and ${without}m with $(echo "$proxies" | wc -l) proxies fewer"
