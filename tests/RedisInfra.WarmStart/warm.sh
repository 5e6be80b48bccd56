#!/bin/sh
# usage: warm.sh ASSEMBLY [ARGUMENT...]
# Does what `dotnet ASSEMBLY` does, but in an idle process that has run the program before. Loading and compiling its
# code is most of a short command's work. The output appears when the command ends, and the command gets no input.
set -eu
pool=${REDISINFRA_WARM_POOL:-}

namespaces_of() { readlink "/proc/$1/ns/pid" "/proc/$1/ns/net" "/proc/$1/ns/mnt"; }

# What a process gets only at its start.
start_conditions() {
  env | grep -E '^(DOTNET_|SSL_CERT_|TZ=)' | sort
  grep -E '^(Umask|Uid|Gid)' /proc/self/status
  cat /proc/self/cgroup /proc/self/limits
}

start_host() {
  # The host must outlive its caller's process group, and timeout gives it another one.
  # shellcheck disable=SC2016 # the inner shell expands them
  REDISINFRA_WARM_HOST=$host DOTNET_STARTUP_HOOKS=$(dirname "$0")/RedisInfra.WarmStart.dll \
    timeout 0 sh -c 'dotnet "$1"; echo "$? ended" 1<>"$0/replies"' "$host" "$1" \
    </dev/null >>"$host/output" 2>>"$host/error" 3>&- 4>&- &
}

[ -w "$pool" ] || exec dotnet "$@"
read -r owner <"$pool/owner"
[ "$(namespaces_of self)" = "$(namespaces_of "$owner")" ] || exec dotnet "$@"

kind=$({ echo "$1" && start_conditions; } | cksum)
number=0
while :; do
  host=$pool/${kind% *}-$number
  ! (set -C && : >"$host.busy") 2>/dev/null || break
  number=$((number + 1))
  [ "$number" -lt 1000 ] || { echo "warm: cannot claim a process in $pool" >&2 && exit 1; }
done

is_running=true
if [ ! -d "$host" ]; then
  is_running=false
  mkdir "$host"
  mkfifo "$host/requests" "$host/replies"
fi
exec 3<>"$host/requests" 4<>"$host/replies"
$is_running || start_host "$1"

shift
for argument; do printf '%s\0' "$argument"; done >"$host/arguments"
env -0 >"$host/environment"
echo "$$ $PWD" >&3
read -r status state <&4

cat "$host/output"
cat "$host/error" >&2
: >"$host/output"
: >"$host/error"
[ "$state" = idle ] || rm -r "$host"
rm "$host.busy"
exit "$status"
