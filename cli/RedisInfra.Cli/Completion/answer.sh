#!/bin/sh
# usage: answer.sh LINE
# Prints the completions for the last word of LINE, one per line, or nothing for a file name. Every shell runs this to avoid waiting
# for .NET to start. The CLI generates these tables and puts them in front of the script:
#   options   each command, with its options
#   values    each option, with its allowed values
#   settings  each setting of a deployment, with its allowed values
#   keys      each setting of the stack, with its allowed values
set -euf
: "${options:=}" "${values:=}" "${settings:=}" "${keys:=}"
line=$1
now=
case $line in *[![:blank:]]) now=${line##*[[:blank:]]} ;; esac

# usage: row WORD TABLE. Prints the rest of the row that starts with WORD.
row() {
  while read -r word rest; do
    [ "$word" != "$1" ] || { printf '%s\n' "$rest"; return; }
  done <<TABLE
$2
TABLE
}

first() {
  while read -r word _; do printf '%s\n' "$word"; done <<TABLE
$1
TABLE
}

# Prints the nearest directory, from --cwd upwards, that has a Pulumi.yaml.
project() {
  directory=$(cd -- "${cwd:-.}" 2>/dev/null && pwd) || return 0
  until [ -z "$directory" ] || [ -f "$directory/Pulumi.yaml" ]; do directory=${directory%/*}; done
  [ -z "$directory" ] || printf '%s\n' "$directory"
}

stacks() {
  set +f
  for file in "$(project)"/Pulumi.*.yaml; do
    file=${file##*/Pulumi.}
    [ "$file" = '*.yaml' ] || printf '%s\n' "${file%.yaml}"
  done
  set -f
}

# Prints the keys directly under redisinfra:deployments in the stack file.
deployments() {
  file=$(project)/Pulumi.${stack:-local}.yaml
  [ ! -f "$file" ] || awk '
    { match($0, /^ */); depth = RLENGTH }
    /^ *(#|$)/ { next }
    inside && depth <= top { exit }
    inside { if (!below) below = depth; if (depth == below) { sub(/^ */, ""); sub(/:.*/, ""); print } }
    /^ *"?(redisinfra:)?deployments"?:/ { inside = 1; top = depth }' "$file"
}

# Prints the setting paths that continue the last word, one segment at a time, like directory names.
# usage: paths PREFIX END, which also offers the allowed values after END; or paths PREFIX -, which omits defaults. and deployments.NAME.
paths() {
  names=
  [ "$2" = - ] || names="defaults $(deployments | sed 's/^/deployments./')"
  printf '%s\n=\n%s\n' "$settings" "$keys" | now=$now names=$names awk -v prefix="$1" -v end="$2" '
    function offer(path) {
      if (index(path, now) != 1) return
      if (now !~ /=/ && match(substr(path, length(now) + 1), /[.=]/)) path = substr(path, 1, length(now) + RSTART)
      if (path != now && !seen[path]++) print path
    }
    BEGIN { now = ENVIRON["now"]; count = split(ENVIRON["names"], name); if (end == "-") end = "" }
    $1 == "=" { name[1] = ""; count = 1; next }
    {
      if (!count) offer(prefix $1)
      for (i = 1; i <= count; i++) {
        path = prefix (name[i] ? name[i] "." : "") $1 end
        offer(path)
        if (end) for (j = 2; j <= NF; j++) offer(path $j)
      }
    }'
}

command='' last='' stack='' cwd='' place=0
# shellcheck disable=SC2086 # the words of a line
set -- ${line%"$now"}
[ $# -eq 0 ] || shift
for word; do
  case $last in
    --stack | -s) stack=$word ;;
    --cwd) cwd=$word ;;
  esac
  case $word in
    --stack=*) stack=${word#*=} ;;
    -*) ;;
    *)
      if [ -n "$last" ] && [ -n "$(row "$last" "$values")" ]; then
        : # the value of an option
      elif [ -z "$command" ] || [ -n "$(row "$command/$word" "$options")" ]; then
        command=${command:+$command/}$word
      else
        place=$((place + 1))
      fi ;;
  esac
  last=$word
done

case $(row "${last:-none}" "$values") in
  STACK) stacks ;;
  DEPLOYMENT) deployments ;;
  OVERRIDE) paths redisinfra: = ;;
  FILE) ;;
  '')
    case $now,$command,$place in
      -*) row "${command:-redisinfra}" "$options" | tr ' ' '\n' ;;
      *,,* | *,help,0) first "$options" | sed '/\//d; /^redisinfra$/d' ;;
      *,config,0) first "$options" | sed -n 's,^config/,,p' ;;
      *,config/*,0) paths '' '' ;;
      *,config/set,1)
        case $last in
          defaults.*) row "${last#defaults.}" "$settings" ;;
          deployments.*) row "${last#deployments.*.}" "$settings" ;;
          *) row "$last" "$keys" ;;
        esac | tr ' ' '\n' ;;
      *,status,0 | *,diagnose,0 | *,logs,0) deployments ;;
      *,explain,0) paths '' - ;;
      *,completion,0) printf '%s\n' bash zsh fish pwsh ;;
    esac ;;
  *) row "$last" "$values" | tr ' ' '\n' ;;
esac | now=$now awk 'index($0, ENVIRON["now"]) == 1 && length($0)'
