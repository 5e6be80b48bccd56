#!/bin/sh
# Lists the node script commands that no test runs, and fails if coverage is below 95 %. Each shell that the tests start
# traces its commands with `set -x`. Needs root, bash, util-linux and npm. Arguments are passed to `dotnet test`.
set -eu
cd "$(dirname "$0")/.."
least=95
scripts=components/RedisInfra.Topology/Scripts
shell=$(readlink -f /bin/sh)
dotnet build tests/RedisInfra.NodeScripts.Tests -v quiet --nologo
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
chmod 755 "$work"

cat >"$work/sh" <<EOF
#!/bin/bash
BASH_ENV=$work/traced.sh exec /bin/bash "\$@"
EOF
# bash ignores PS4 in root's environment, so set it here. Descriptor 39 is low enough for scripts with a small open file limit.
cat >"$work/traced.sh" <<EOF
unset BASH_ENV
set -o posix
exec 39>>$work/trace
BASH_XTRACEFD=39
PS4='+\${BASH_SOURCE-}:\$LINENO '
set -x
EOF
chmod 755 "$work/sh"

mkfifo -m 666 "$work/trace"
# A leftover test process may keep the FIFO open, so the reader stops at a marker line instead of at end of file.
awk '
  $0 == "+over" { exit }
  match($0, /^[+]+[^ ]*[/][a-z-]+[.]sh:[0-9]+ /) {
    command = substr($0, 1, RLENGTH - 1)
    sub(/.*[/]/, "", command)
    sub(/:/, " ", command)
    if (!seen[command]++) print command
  }' <"$work/trace" >"$work/ran" &
reader=$!
exec 3>"$work/trace"
failed=0
# shellcheck disable=SC2016 # the inner shell's
unshare --mount sh -c 'mount --bind "$1" "$2" && shift 2 && exec "$@"' sh "$work/sh" "$shell" \
  env CI=true REDISINFRA_TEST_UNPACKED=yes TIER=thorough dotnet test tests/RedisInfra.NodeScripts.Tests --no-build --nologo "$@" 3>&- || failed=1
# Start the marker on a new line, because a killed shell may have left a partial one. The padding fills awk's read buffer.
{ printf '\n+over\n' && yes '' | head -n 9999; } >&3 2>/dev/null || :
wait "$reader"

npm install --silent --no-audit --no-fund --ignore-scripts --prefix "$work" mvdan-sh@0.10.1 >"$work/npm.log" 2>&1 || { cat "$work/npm.log"; exit 1; }
NODE_PATH=$work/node_modules node build/commands.cjs "$scripts"/*.sh "$scripts"/*/*.sh >"$work/all"
awk -v least="$least" '
  NR == FNR { ran[$1, $2]; next }
  {
    all++
    for (line = $2; line <= $3; line++) if (($1, line) in ran) { hit++; next }
    if (!told[$1, $2]++) missed[$1] = missed[$1] " " $2
  }
  END {
    for (file in missed) print file ":" missed[file] | "sort"
    close("sort")
    printf "%.1f %% of %d commands ran; at least %d %% have to\n", 100 * hit / all, all, least
    exit 100 * hit < least * all
  }' "$work/ran" "$work/all" || failed=1
exit "$failed"
