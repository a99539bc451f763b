# shellcheck shell=bash
# shellcheck disable=SC2154 # futago-upgrade.sh sets the paths.
# How the program reports to Futago, and how it connects to a server.

readonly AS_POSTGRES=(setpriv --reuid postgres --regid postgres --init-groups bash --norc "$self")

# fail_with CODE [VALUE...]
fail_with() {
  result failed "$@"
  exit 1
}

# step CODE COMMAND...: fails with the command's last errors. The caller might have redirected standard output.
step() {
  local errors
  { errors=$("${@:2}" 2>&1 >&3); } 3>&1 || fail_with "$1" "$(tail -n 8 <<<"$errors" | cut -b 1-400)" >&2
}

milliseconds() {
  date +%s%3N
}

# version_of DIRECTORY
version_of() {
  local version
  read -r version <"$1/PG_VERSION" && [[ $version =~ ^[0-9]+$ ]] && echo "$version"
}

# program VERSION NAME [ARGUMENT...]
program() {
  "${programs_pattern/VERSION/$1}/$2" "${@:3}"
}

is_installed() {
  [ -x "${programs_pattern/VERSION/$1}/pg_upgrade" ]
}

# control DIRECTORY FIELD: prints a field of pg_controldata.
control() {
  program "$(version_of "$1")" pg_controldata "$1" | sed -n "s/^$2: *//p" | grep .
}

# Sets old_version, and points the client programs at the live server. Every later version accepts its settings.
connect_to_live_server() {
  old_version=$(version_of "$data") || fail_with no-database
  superuser_environment "$old_version" row_security=off log_statement=none log_min_duration_statement=-1
  export PGHOST=/var/run/postgresql PGPORT=$port PGAPPNAME=futago-upgrade
}

# sql STATEMENTS [OPTION...]
sql() {
  program "$old_version" psql -XAtqw -F $'\t' -v ON_ERROR_STOP=1 "${@:2}" <<<"$1"
}

# for_each_database COMMAND...: runs it with PGDATABASE set to each database that accepts connections.
for_each_database() {
  local names name
  names=$(sql "SELECT encode(convert_to(datname, 'UTF8'), 'base64') FROM pg_database
    WHERE datallowconn AND datconnlimit <> -2 ORDER BY datname COLLATE \"C\"" -R ,) || return
  for name in $(tr -d '\n' <<<"$names" | tr , ' '); do
    IFS= read -r -d '' name < <(base64 -d <<<"$name")
    PGDATABASE=$name "$@" </dev/null || return
  done
}

# try_each QUERY: the query returns an object and a statement. Runs each statement, whatever became of the others, and
# prints "SQLSTATE DATABASE OBJECT ERROR" for those that fail.
try_each() {
  sql "SELECT format(\$\$%s;
      SELECT :'SQLSTATE', current_database(), %L, translate(:'LAST_ERROR_MESSAGE', E'\\t\\n\\r', '   ') WHERE :ERROR;\$\$,
      statement, translate(object::text, E'\\t\\n\\r', '???'))
    FROM ($1) checks (object, statement)" | program "$old_version" psql -XAtqw -F $'\t' 2>/dev/null
}

# From 17 on, maintenance runs the functions of indexes and materialized views with a fixed search path.
fixes_search_path() {
  ((old_version < 17 && new_version >= 17))
}

# The errors of a function that relies on the search path: it does not find a table, function, type or schema.
readonly NOT_FOUND_STATES='^(42P01|42883|42704|3F000)'
