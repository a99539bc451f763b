# Written by Futago. Taking tables or a database over from the copy. Nothing that is there is touched: where a name is
# in use, what comes back has SUFFIX appended to it.

in_copy() { PGHOST=$own/copy "$@"; }

# SQL for a name with the suffix, within PostgreSQL's 63 bytes.
suffixed() {
  echo "(SELECT left($1, n) || :'suffix' FROM generate_series(63, 1, -1) n
    WHERE octet_length(left($1, n) || :'suffix') < 64 ORDER BY n DESC LIMIT 1)"
}

has_database() {
  local count
  count=$(sql "SELECT count(*) FROM pg_database WHERE datname = :'name'" -d template1 -v "name=$1") || exit
  [ "$count" = 1 ]
}

has_table() {
  local found
  found=$(sql "SELECT to_regclass(:'name') IS NOT NULL" -v "name=$1") || exit
  [ "$found" = t ]
}

need_copy_of() {
  need_database
  alone restore
  in_copy has_database "$1" || fail "no such database at that moment: $1"
  dump=$own/copy/dump
}

# The table that a person means, with or without schema and quotes; in other letters only where none is written so.
find_table() {
  in_copy sql "WITH named AS (
      SELECT c.oid, unnest(ARRAY[relname::text, nspname || '.' || relname, '\"' || relname || '\"', c.oid::regclass::text]) AS name
      FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
      WHERE relkind IN ('r', 'p') AND nspname NOT IN ('pg_catalog', 'information_schema'))
    SELECT DISTINCT oid::regclass FROM named
    WHERE name = :'name' OR lower(name) = lower(:'name') AND :'name' NOT IN (SELECT name FROM named)" -v "name=$1"
}

# tables SUFFIX DATABASE TABLE...: all in one transaction. Beside a table that is there come its rows alone: keys and
# triggers would tie them to tables that are in use.
do_tables() {
  local typed table beside parts names=() wanted=() said
  need_copy_of "$2"
  has_database "$2" || fail "the database is gone, too: $2"
  export PGDATABASE=$2
  for typed in "${@:3}"; do
    table=$(find_table "$typed") || exit
    [ -n "$table" ] || fail "no such table at that moment: $typed"
    [[ $table != *$'\n'* ]] || fail "several tables have that name: ${table//$'\n'/, }"
    if has_table "$table"; then
      beside=$(in_copy sql "SELECT format('%s.%I', relnamespace::regnamespace, $(suffixed relname)) AS beside,
          relowner::regrole AS owner FROM pg_class WHERE oid = :'table'::regclass \\gset
        SELECT format('DROP TABLE IF EXISTS %1\$s; CREATE TABLE %1\$s AS TABLE %2\$s; ALTER TABLE %1\$s OWNER TO %3\$s',
          :'beside', :'table', :'owner') \\gexec
        SELECT :'beside'" -v "table=$table" -v "suffix=$1") || exit
      ! has_table "$beside" && [[ " ${names[*]} " != *" $beside "* ]] || fail "that name is in use: $beside"
      table=$beside
    fi
    parts=$(in_copy sql "SELECT :'table'::regclass UNION SELECT relid FROM pg_partition_tree(:'table')" -v "table=$table") || exit
    mapfile -t -O ${#wanted[@]} wanted <<<"$parts"
    names+=("$table")
  done
  said=$({ in_copy pg_dump -Fc --strict-names -f "$dump" "${wanted[@]/#/--table=}" &&
    pg_restore --single-transaction -d "port=$port" "$dump"; } 2>&1) || fail "not taken over: $(gist "$said")"
  printf 'restored as %s\n' "${names[@]}"
}

rename_database() { sql 'ALTER DATABASE :"old" RENAME TO :"new"' -d template1 -v "old=$1" -v "new=$2"; }

# database SUFFIX DATABASE: it gets its name only when it is whole.
do_database() {
  local name=$2 said
  need_copy_of "$2"
  if has_database "$name"; then
    name=$(sql "SELECT $(suffixed ":'name'")" -v "name=$2" -v "suffix=$1") || exit
    ! has_database "$name" || fail "that name is in use: $name"
  fi
  half=futago_half_$(now)_$RANDOM
  ! has_database "$half" && rm -f "$own/copy/ready" || exit
  trap 'sql "DROP DATABASE IF EXISTS $half"' EXIT
  said=$({ in_copy rename_database "$2" "$half" && in_copy pg_dump -Fc -f "$dump" "$half" &&
    pg_restore --create --exit-on-error -d postgres "$dump" && rename_database "$half" "$name"; } 2>&1) ||
    fail "not taken over: $(gist "$said")"
  echo "restored as $name"
}
