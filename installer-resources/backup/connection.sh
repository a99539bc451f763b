# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# How this program, and the pgBackRest that it starts, connect to the live server and to restored copies.

{{superuser}}

superuser_environment "$(pg_ctl --version 2>/dev/null | sed -n 's/^[^0-9]*\([0-9]*\).*/\1/p')" synchronous_commit=local
export PGHOST=/var/run/postgresql PGPORT=$port

# sql STATEMENTS [OPTION...]: values are passed as variables (-v), never within the statements.
sql() {
  psql -XAtqw -v ON_ERROR_STOP=1 "${@:2}" <<<"$1"
}

# with_owner_styles COMMAND...: the owner's functions may convert text to dates and intervals. In indexes and generated
# columns, they must get the same results as they do for the owner.
with_owner_styles() {
  local -x PGOPTIONS=$PGOPTIONS
  superuser_inherit DateStyle
  superuser_inherit IntervalStyle
  "$@"
}

# maintenance_database [EXCLUDED]: prints a database for statements about the whole server. The owner may have dropped
# "postgres". A template is the last choice, because a session in it blocks CREATE DATABASE.
maintenance_database() {
  local database answer first_error=''
  for database in postgres template1; do
    if answer=$(sql "SELECT datname FROM pg_database
      WHERE datallowconn AND datconnlimit <> -2 AND datname <> :'excluded' AND datname !~ '^futago_half_'
      ORDER BY datname <> 'postgres' OR current_database() <> 'postgres', datistemplate, datname = 'postgres', oid
      LIMIT 1" -d "$database" -v "excluded=${1:-}" 2>&1); then
      printf '%s\n' "$answer"
      # In a trap, a bare "return" would return the status from before the trap.
      return 0
    fi
    first_error=${first_error:-$answer}
  done
  echo "$first_error" >&2
  return 1
}

# server_sql STATEMENTS [OPTION...]: for statements that work in any database.
server_sql() {
  local database
  database=$(maintenance_database) || return
  PGDATABASE=$database sql "$@"
}

# alter_database NAME CLAUSE [OPTION...]: some clauses are not allowed in a session in that database.
alter_database() {
  local database
  database=$(maintenance_database "$1") || return
  PGDATABASE=$database sql "ALTER DATABASE :\"name\" $2" -v "name=$1" "${@:3}"
}

# Points PGDATABASE at the live server's maintenance database, or fails with the reason why no login is possible.
need_login() {
  local answer
  need_database
  if ! answer=$(maintenance_database 2>&1); then
    pg_isready -q || fail_with not-here
    fail_with no-login "$(gist "${answer#*FATAL: }")"
  fi
  export PGDATABASE=$answer
}

# for_each_database CONDITION COMMAND...: runs it with PGDATABASE set to each matching database.
for_each_database() {
  local names name
  names=$(server_sql "SELECT encode(convert_to(datname, 'UTF8'), 'base64') FROM pg_database
    WHERE datconnlimit <> -2 AND datname <> 'template0' AND ($1) ORDER BY datname" -R ,) || return
  for name in $(tr -d '\n' <<<"$names" | tr , ' '); do
    IFS= read -r -d '' name < <(base64 -d <<<"$name")
    PGDATABASE=$name "${@:2}" </dev/null || return
  done
}
