#!/bin/sh
# Times the commands on a usual stack of two standalone deployments with five users each, then with ten times the users, and then with ten times the
# deployments. Prints the seconds of the first run, and the ratio of each other run to it.
# usage: scale.sh
set -eu

# shellcheck source=bench/project.sh
. "$(dirname "$0")/project.sh"
cd "$work"

# write_stack DEPLOYMENTS USERS
write_stack() {
  echo 'config:'
  echo '  redisinfra:defaults:'
  echo '    platform: { kind: local }'
  echo '    memory: { limit: 64Mi }'
  echo '    backup: { to: { directory: backups } }'
  echo '    auth:'
  echo '      users:'
  for user in $(seq "$2"); do echo "        team$user: { keys: [\"team$user:*\"], commands: [readwrite] }"; done
  echo '  redisinfra:deployments:'
  for number in $(seq "$1"); do echo "    d$number: { topology: { kind: standalone }, networking: { port: $((17000 + number * 10)) } }"; done
}

# time_commands DEPLOYMENTS USERS: prints a line with the command and its milliseconds for each command.
time_commands() {
  write_stack "$1" "$2" >Pulumi.local.yaml
  for command in up preview up status verify drift outputs backup backups diagnose rotate 'destroy --yes --delete-data'; do
    began=$(date +%s%N)
    # shellcheck disable=SC2086 # a command has several words
    "$here/../redisinfra" $command >said 2>&1 || { cat said >&2 && exit 1; }
    echo "${command%% *} $((($(date +%s%N) - began) / 1000000))"
  done
  rm -rf backups
}

"$here/../redisinfra" version >/dev/null # builds the CLI
time_commands 2 5 >usual
time_commands 2 50 >users
time_commands 20 5 >deployments
printf '%-10s %8s %8s %12s\n' command usual users deployments
paste usual users deployments | awk '{ printf "%-10s %6.1f s %7.1fx %11.1fx\n", $1, $2 / 1000, $4 / $2, $6 / $2 }'
