# shellcheck shell=sh
# Functions that ask PostgreSQL. They run as postgres. Arguments: the directory of its programs, the data directory.
# A script exits with 2 if it cannot tell something.
programs=$1 data=$2
shift 2
cd / || exit 2
set -f
export LC_ALL=C PGCONNECT_TIMEOUT=30
newline='
'

# The port of the running server, which might still be the old one. Empty if it is not running.
port=
if [ -s "$data/postmaster.pid" ]; then
  "$programs/pg_ctl" status -D "$data" >/dev/null
  case $? in
    0) { read -r _ && read -r _ && read -r _ && read -r port; } <"$data/postmaster.pid" || exit 2 ;;
    3) ;;
    *) exit 2 ;;
  esac
fi

is_running() {
  [ -n "$port" ]
}

# Prints the rows of each query, with | between the columns. The settings in inherited keep their configured values.
inherited='' database=postgres
query() {
  for statement; do
    shift
    set -- "$@" -c "$statement"
  done
  rows=$(
    read -r version <"$data/PG_VERSION" || exit
    superuser_environment "$version"
    for setting in $inherited; do superuser_inherit "$setting"; done
    PGDATABASE=$database "$programs/psql" -XAtqw -v ON_ERROR_STOP=1 -p "$port" "$@" -c "SELECT 'end'"
  ) || exit 2
  case $rows in
    end) ;;
    *"${newline}end") printf '%s\n' "${rows%"${newline}end"}" ;;
    *) exit 2 ;;
  esac
}

# Prints the value that a setting would have after a restart, in its base unit.
configured() {
  "$programs/postgres" -D "$data" -C "$1" 2>/dev/null
}

# Runs postgres without any configuration file.
bare_postgres() {
  "$programs/postgres" -D / --config-file=/dev/null "$@"
}

# Afterwards, a failure of postgres is an answer and not a broken installation.
require_postgres() {
  [ "$(bare_postgres -C data_directory 2>/dev/null)" = / ] || exit 2
}

# Sets marked to the lines of a file from Futago's first mark on, and first_mark to the number of that line. The
# shell's "read" would make a system call for each byte before it.
read_from_first_mark() {
  first_mark=$(grep -n '#[[:blank:]]*futago[[:blank:]]' "$1")
  case $?:$first_mark in
    0:[1-9]*:*)
      first_mark=${first_mark%%:*}
      marked=$(tail -n "+$first_mark" "$1") && [ "${marked#*futago}" != "$marked" ]
      ;;
    1:) first_mark=1 marked= ;;
    *) false ;;
  esac || exit 2
}

# Prints the names of the settings in Futago's blocks of the given files, each after a blank.
names_in_blocks() {
  for file; do
    [ -e "$file" ] || continue
    inside=no
    read_from_first_mark "$file"
    printf '%s\n' "$marked" | while read -r first second third fourth _; do
      case "$first $second $third $fourth" in
        '# futago '*' begin'*) inside=yes ;;
        '# futago '*' end'*) inside=no ;;
      esac
      case $inside:$first in
        *:*[!a-z0-9_.]* | *:) ;;
        yes:*) printf ' %s' "$first" ;;
      esac
    done
  done
}

# Prints its arguments as a list of SQL strings. They are names of settings, which need no escaping.
sql_list() {
  printf "''"
  for item; do
    printf ", '%s'" "$item"
  done
}

# Sets ours to such a list of Futago's settings, including one that was just removed, and pending_query to the query
# for those of them that wait for a restart.
find_our_settings() {
  our_names=$(names_in_blocks "$data/postgresql.conf" "$data/postgresql.conf.futago-previous") || exit 2
  # shellcheck disable=SC2086 # One name per word.
  ours=$(sql_list $our_names)
  pending_query="SELECT 'pending', lower(name) FROM pg_settings WHERE pending_restart AND lower(name) IN ($ours)"
}

pending_restart() {
  find_our_settings
  query "$pending_query"
}

# Arguments: the value of listen_addresses, the virtual IP.
listens_on() {
  case $2 in *:*) any=:: ;; *) any=0.0.0.0 ;; esac
  IFS=', '
  for address in $1; do
    case $address in '*' | "$any" | "$2") unset IFS && return 0 ;; esac
  done
  unset IFS
  return 1
}
