#!/bin/sh
# usage: remove.sh DIRECTORY
# Removes a deployment's directory and ends its processes, including those that the engine never recorded. Needs no other file.
root=$(readlink -m "$1")

# end_processes: kills every process under $root, or exits after 300 attempts. Each process holds its run/lock open as file descriptor 9, even after the
# directory was deleted.
end_processes() {
  local tries pids link pid
  tries=300
  # shellcheck disable=SC2012 # one process reads all the links
  while pids=$(QUOTING_STYLE=literal ls -l /proc/[0-9]*/fd/9 2>/dev/null | while read -r link; do
    case $link in *" -> $root/"*run/lock*) link=${link#* /proc/} && echo "${link%%/*}" ;; esac
  done) && [ -n "$pids" ]; do
    [ $((tries -= 1)) -gt 0 ] || { echo "cannot end these processes under $root: $pids" >&2 && exit 1; }
    for pid in $pids; do kill -KILL "-$pid" 2>/dev/null || kill -KILL "$pid" 2>/dev/null; done
    sleep 0.05
  done
}

# refuse_moved DIRECTORY: exits if a process that was started there still runs, and its own directory is now somewhere else. The loop that trims its log is in
# its session, and still has the original HOME.
refuse_moved() {
  local environment session lock
  grep -lszF "HOME=$1/" /proc/[0-9]*/environ | while read -r environment; do
    session=$(sed 's/.*) //' "${environment%/*}/stat" 2>/dev/null | cut -d ' ' -f 4)
    lock=$(readlink "/proc/$session/fd/9") || continue
    case $lock in "$root"/*) ;; */run/lock)
      echo "process $session still runs, because its directory was moved to ${lock%/run/lock}. Move it back into $1, and destroy again [nodes-moved]" >&2
      exit 1
      ;;
    esac
  done || exit 1
}

refuse_moved "$1"
end_processes
for home in "$root"/* "$root"; do
  [ -d "$home/conf" ] && (cd "$home" && rm -rf conf data run secrets enlisted instance revision)
  [ "$home" = "$root" ] || rmdir "$home" 2>/dev/null
done
# Again, because a process may have been starting.
end_processes
if [ -f "$root/pointer" ]; then
  pointer=$(cat "$root/pointer")
  rm -f "$pointer" && rmdir "${pointer%/*}" 2>/dev/null
fi
rm -rf "${root:?}/bin" "$root/dissolved" "$root/pointer" "$root/record.json" "$root/record.json.new"
[ "$(ls -A "$root" 2>/dev/null)" != .gitignore ] || rm "$root/.gitignore"
rmdir "$1" "${1%/*}" 2>/dev/null
exit 0
