# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Restores tables and schemas from the copy into a live database, all in one transaction. Nothing that exists is
# changed: beside a table that still exists, its old rows come back in a table whose name has a suffix.

readonly LOCK_TIMEOUT=1s LOCK_ATTEMPTS=20
readonly SCHEMA_ENTRIES='^[0-9]+; [0-9]+ [0-9]+ SCHEMA '
# The entries of a dump that come last, because they lock live tables or refer to something that does.
readonly LAST_ENTRIES='^[0-9]+; [0-9]+ [0-9]+ (FK CONSTRAINT |COMMENT [^ ]+ CONSTRAINT )'

# dump_definitions NAME OPTION...: pg_dump cannot select schemas and tables at once, so each kind has its own dump.
dump_definitions() {
  local dump=$own/copy/$1
  printf '%s\0' "${@:2}" >"$dump.options"
  in_copy pg_dump --format=custom --schema-only --strict-names --file="$dump" "${@:2}" || return
  pg_restore --list "$dump" >"$dump.list" || return
  grep -aE "$SCHEMA_ENTRIES|^;" "$dump.list" >"$dump.schemas"
  grep -aEv "$SCHEMA_ENTRIES|$LAST_ENTRIES" "$dump.list" >"$dump.first"
  grep -aE "$LAST_ENTRIES|^;" "$dump.list" >"$dump.last"
}

# Sets dumps, in the order in which they are loaded.
dump_selection() {
  local directory=$own/copy schemas=() names tables definitions
  if [ ${#gone_schemas[@]} != 0 ]; then
    names=$(in_copy sql "SELECT unnest($(oid_array "${gone_schemas[@]}"))::regnamespace") || return
    mapfile -t schemas <<<"$names"
    dump_definitions schemas "${schemas[@]/#/--schema=}" || return
    dumps=("$directory/schemas")
  fi
  names=$(in_copy sql "SELECT oid::regclass FROM pg_class WHERE oid = ANY ($(oid_array "${staged_tables[@]}"))
    OR oid IN ($(returning_tables)) AND relnamespace <> ALL ($(oid_array "${gone_schemas[@]}"))") || return
  [ -n "$names" ] || return 0
  mapfile -t tables <<<"$names"
  dump_definitions tables "${tables[@]/#/--table=}" || return
  definitions=$(pg_restore --file=- --section=pre-data "$directory/tables") || return
  # The tables come first, for the schemas' views, unless they use something in those schemas.
  if [ ${#schemas[@]} != 0 ] && grep -aqFf <(printf '%s.\n' "${schemas[@]}") <<<"$definitions"; then
    dumps+=("$directory/tables")
  else
    dumps=("$directory/tables" "${dumps[@]}")
  fi
}

# print_definitions LIST [OPTION...]
print_definitions() {
  local dump
  for dump in "${dumps[@]}"; do
    print_entries ${tablespaces:+"$tablespaces"} "${@:2}" "$dump" <"$dump.$1" || return
  done
}

print_rows() {
  local dump options
  for dump in "${dumps[@]}"; do
    mapfile -d '' -t options <"$dump.options"
    in_server_encoding in_copy pg_dump --section=data "${options[@]}" | keeping_settings || return
  done
}

# The rows-only tables get their rows straight from the originals, in the formats that pg_dump would use.
print_beside_rows() {
  query_row_sources "SET DateStyle = ISO; SET IntervalStyle = postgres; SET extra_float_digits = 3;
    SELECT format('SELECT %L', format('COPY %s FROM stdin (ENCODING %L);', target, getdatabaseencoding())),
      format('COPY (SELECT %s FROM ONLY %s) TO STDOUT (ENCODING %L)', columns, source, getdatabaseencoding()),
      format('SELECT %L', '\\.')
    FROM sources \\gexec"
}

# Writers queue behind a lock request, so each attempt is short and is followed by a pause.
print_locking() {
  echo "SELECT set_config('futago.locks', $(<"$own/copy/locks"), true) \\g /dev/null
    DO \$\$ DECLARE name text; BEGIN
      FOR attempt IN 1..$LOCK_ATTEMPTS LOOP
        BEGIN
          FOREACH name IN ARRAY current_setting('futago.locks')::text[] LOOP
            CONTINUE WHEN to_regclass(name) IS NULL;
            EXECUTE format('LOCK TABLE %s IN SHARE ROW EXCLUSIVE MODE', name);
          END LOOP;
          RETURN;
        EXCEPTION WHEN lock_not_available THEN
          IF attempt = $LOCK_ATTEMPTS THEN RAISE; END IF;
          PERFORM pg_sleep(2);
        END;
      END LOOP;
    END \$\$;"
}

# Prints a statement for each table that reports its rows and fails unless they are as many as in the copy.
print_row_checks() {
  printf '%s\n' "CREATE FUNCTION pg_temp.compare(name text, source bigint, restored bigint) RETURNS text AS \$\$ BEGIN
      IF source <> restored THEN RAISE '% would have % rows instead of %', name, restored, source; END IF;
      RETURN format('rows %s %s %s', source, restored, translate(name, E'\\n\\r', '??'));
    END \$\$ LANGUAGE plpgsql;"
  query_row_sources "SELECT format('SELECT format(%L, %L, sum(n), %L) FROM (VALUES %s) counts (n)',
      'SELECT pg_temp.compare(%L, %s, count(*)) FROM ONLY %s;', oid::regclass, oid::regclass,
      string_agg(format('((SELECT count(*) FROM ONLY %s))', coalesce(source, oid::regclass)), ', '))
    FROM pg_class LEFT JOIN sources ON target = oid
    WHERE relkind = 'r' AND (oid IN ($(returning_tables)) OR oid = ANY ($(oid_array "${staged_tables[@]}")))
    GROUP BY oid, relname ORDER BY relname \\gexec"
}

# COMMIT is printed only if everything before it was. The objects are created by a role that exists only in this
# transaction, so that nobody's default privileges are added to those that they had. Event triggers stay off.
print_transaction() {
  local creator=futago_restore_$$
  echo "BEGIN; SET lock_timeout = '$LOCK_TIMEOUT'; SET session_replication_role = replica;" &&
    echo "CREATE ROLE $creator SUPERUSER; SET ROLE $creator;" &&
    cat "$own/copy/schemas.sql" &&
    print_definitions schemas &&
    echo "RESET ROLE;" &&
    cat "$own/copy/extensions.sql" &&
    print_confinement all &&
    echo "SET ROLE $creator;" &&
    print_definitions first --section=pre-data &&
    echo "RESET ROLE;" &&
    print_confinement all &&
    print_rows &&
    print_beside_rows &&
    print_row_checks &&
    print_definitions first --section=post-data &&
    print_locking &&
    print_definitions last &&
    cat "$own/copy/attach.sql" &&
    print_release &&
    echo "DROP ROLE $creator; COMMIT; SELECT 'committed';"
}

load_selection() {
  print_transaction | target_script
}

# A key whose referenced rows were deleted since stays NOT VALID, which still checks new rows.
validate_foreign_keys() {
  local statement
  while IFS= read -r statement; do
    run_confined "$statement" all 2>/dev/null || result key-not-valid "$statement"
  done <"$own/copy/validate.sql"
}

report_tables() {
  local names kind source restored name
  names=$(in_copy sql "SELECT unnest($(oid_array "${gone_schemas[@]}"))::regnamespace || '.*'
    UNION ALL SELECT unnest($(oid_array "${gone_tables[@]}" "${staged_tables[@]}"))::regclass::text")
  while IFS= read -r name; do
    result restored "$name"
  done <<<"$names"
  while read -r kind source restored name; do
    [ "$kind" != rows ] || result rows "$name" "$source" "$restored"
  done <"$own/copy/loaded"
  while IFS='|' read -r kind name; do
    [ -z "$kind" ] || result "$kind" "$name"
  done <<<"$omissions"
  [ -z "$tablespaces" ] || result default-tablespace
  names=$(sql 'SELECT pubname FROM pg_publication WHERE puballtables')
  [ -z "$names" ] || result published "$(comma_separated <<<"$names")"
}

# tables SUFFIX DATABASE TABLE...
do_tables() {
  load_from_copy restore_tables "$@"
}

restore_tables() {
  local suffix=$1 typed size tablespaces omissions
  local gone_tables=() gone_schemas=() schema_tables=() beside_tables=() staged_tables=() dumps=()
  rows_only=${rows_only:-}
  need_copy_of "$2"
  has_database "$2" || fail_with no-database "$2"
  allows_connections "$2" || fail_with closed "$2"
  open_in_copy "$2"
  export PGDATABASE=$2
  for typed in "${@:3}"; do
    select_typed "$typed"
  done
  refuse_unlogged_tables
  refuse_names_in_use
  refuse_missing_objects
  size=$(selection_size) && tablespaces=$(tablespace_option) || exit
  need_space_for "$size"

  consume_copy
  { stage_selection && in_server_encoding dump_selection; } 2>"$own/copy/errors" || fail_with not-taken "$(gist "$(<"$own/copy/errors")")"
  guarded_load load_selection || load_failed
  grep -qx committed "$own/copy/loaded" || fail_with not-taken "the transaction did not commit"
  report_tables
  validate_foreign_keys
  refresh_materialized_views
}

# rows SUFFIX DATABASE TABLE...: only the rows, also of tables that are gone. They need nothing else to exist.
do_rows() {
  rows_only=yes
  do_tables "$@"
}
