# shellcheck shell=sh
# Reads the fields of a reply by name. Servers add and reorder fields between versions, so no other file matches a field by its position or its neighbours.
# Call field and pair only inside $(...), because they change IFS and turn off globbing. A subshell of their own would double the cost of an inspection.

# has_field REPLY NAME:VALUE...: whether a reply of "name:value" lines has all these lines. Starts no process.
has_field() {
  local reply="$NL$1$NL" wanted
  shift
  for wanted in "$@"; do
    case $reply in *"$NL$wanted$CR"* | *"$NL$wanted$NL"*) ;; *) return 1 ;; esac
  done
}

# field REPLY NAME...: prints the values of these names in a reply of "name:value" lines, one per line.
field() {
  local reply="$1" name line
  shift
  IFS=$NL$CR
  set -f
  for name in "$@"; do
    for line in $reply; do
      case $line in "$name:"*) echo "${line#"$name:"}" && break ;; esac
    done
  done
}

# pair REPLY NAME...: like field, for a reply whose lines alternate between names and values.
pair() {
  local reply="$1" name previous line
  shift
  IFS=$NL$CR
  set -f
  for name in "$@"; do
    previous=''
    for line in $reply; do
      if [ "$previous" = "$name" ]; then echo "$line" && break; fi
      previous=$line
    done
  done
}

# has_attribute ENTRY NAME=VALUE: whether an entry has that attribute. An entry is a list of NAME=VALUE items, as in CLIENT LIST and some fields of INFO.
has_attribute() { case ",$1," in *[,:\ ]"$2"[,\ "$CR"]*) ;; *) return 1 ;; esac }

# attributes NAME...: reads one entry per line. Prints a line with the values of these attributes for each, and "-" for a value that is missing or empty.
attributes() {
  local entry name value row
  while read -r entry; do
    entry=",$entry" row=''
    for name in "$@"; do
      case $entry in *[,:\ ]"$name="*) value=${entry#*[,:\ ]"$name="} ;; *) value='' ;; esac
      value=${value%%[,\ "$CR"]*}
      row="$row ${value:--}"
    done
    printf '%s\n' "${row# }"
  done
}

# records NAME...: like attributes, for a list of records whose lines alternate between names and values, such as SENTINEL REPLICAS. The client prints nothing
# between two records, so a record ends where a name repeats. A comma in a value is printed as "+".
records() {
  local name value entry=''
  {
    while read -r name; do
      # An empty list is one empty line.
      [ -n "$name" ] || continue
      read -r value || :
      within "$name" "$*" || continue
      case $entry in *" $name="*) echo "$entry" && entry='' ;; esac
      entry="$entry $name=$value"
    done
    [ -z "$entry" ] || echo "$entry"
  } | tr , + | attributes "$@"
}

# has_flag FLAGS FLAG: whether a comma-separated list has that flag.
has_flag() { case ",$1," in *",$2,"*) ;; *) return 1 ;; esac }

# setting HOST:PORT DIRECTIVE: prints the server's value of that directive, or nothing if it does not answer.
setting() { call "$1" CONFIG GET "$2" | sed -n "/^$2\$/{n;p;}"; }

# lookup KEY LIST: prints the first value for that key in a list of KEY=VALUE words.
lookup() {
  local entry
  for entry in $2; do
    case $entry in "$1="*) echo "${entry#*=}" && return ;; esac
  done
}

# values LIST: prints the values of a list of KEY=VALUE words.
values() {
  local entry
  for entry in $1; do printf '%s ' "${entry#*=}"; done
}
