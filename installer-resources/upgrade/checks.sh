# shellcheck shell=bash
# shellcheck disable=SC2154 # futago-upgrade.sh and common.sh set the variables.
# Tries a private server before it goes into service: the copy of a rehearsal, or the old version before a rollback.

# Another library can hash or sort a key differently. A key with an expression is evaluated as the table's owner.
find_misplaced_rows() {
  sql "$ALL_SCHEMAS_SQL
    SET constraint_exclusion = off; SET session_replication_role = replica;
    SELECT :'use_all_schemas'::text UNION ALL
    SELECT unnest(CASE WHEN has_expression THEN ARRAY[
        format('CREATE FUNCTION pg_temp.misplaced() RETURNS SETOF text SECURITY DEFINER LANGUAGE sql AS %L', query),
        format('ALTER FUNCTION pg_temp.misplaced() OWNER TO %s', relowner::regrole),
        'SELECT pg_temp.misplaced()', 'DROP FUNCTION pg_temp.misplaced()'] ELSE ARRAY[query] END)
    FROM pg_class c, pg_get_partition_constraintdef(oid) bound,
      format('SELECT %L FROM ONLY %s WHERE NOT (%s) LIMIT 1', current_database() || '.' || oid::regclass, oid::regclass, bound) query,
      LATERAL (SELECT count(partexprs) > 0 FROM pg_partition_ancestors(c.oid) JOIN pg_partitioned_table ON partrelid = relid) k (has_expression)
    WHERE relispartition AND relkind = 'r' AND bound IS NOT NULL \\gexec"
}

# Changes the copy. An index's function can depend on the styles that clients get.
find_wrong_indexes() {
  local -x PGOPTIONS="$PGOPTIONS -c session_replication_role=replica"
  superuser_inherit DateStyle
  superuser_inherit IntervalStyle
  try_each "VALUES ('amcheck', 'CREATE EXTENSION IF NOT EXISTS amcheck SCHEMA pg_catalog')" &&
    try_each "SELECT c.oid::regclass, format('DO %L', format('BEGIN PERFORM %s.bt_index_parent_check(%s, true); END', extnamespace::regnamespace, c.oid))
      FROM pg_extension, pg_class c JOIN pg_am a ON a.oid = relam
      WHERE extname = 'amcheck' AND amname = 'btree' AND relkind = 'i' AND c.oid >= 16384 AND relpersistence <> 't'"
}

check_indexes_and_partitions() {
  step compare for_each_database find_misplaced_rows >"$work/errors"
  [ ! -s "$work/errors" ] || fail_with partitions "$(head -n 20 "$work/errors" | paste -s -d ' ')"
  step compare for_each_database find_wrong_indexes >"$work/errors"
  grep -av '^XX00[12]' "$work/errors" | cut -f 2- | head -n 20 | results not-checked
  ! grep -aq '^XX00[12]' "$work/errors" ||
    fail_with indexes "$(awk -F '\t' '/^XX00[12]/ && ++count <= 20 { print $2 "." $3 ": " $4 ";" }' "$work/errors")"
}

# What changes for applications, although the comparison finds it equal.
list_caveats() {
  sql "SELECT current_database(), string_agg(attrelid::regclass || '.' || quote_ident(attname), ', ')
    FROM pg_attribute JOIN pg_class c ON c.oid = attrelid
    WHERE atttypid = 'tsvector'::regtype AND relkind IN ('r', 'm') AND $(changes_text_search) HAVING count(*) > 0" |
    results stored-vectors || return
  fixes_search_path || return 0
  sql "SELECT current_database(), string_agg(DISTINCT indexrelid::regclass::text, ', ')
    FROM pg_index JOIN pg_class c ON c.oid = indrelid JOIN pg_depend ON classid = c.tableoid AND objid = indexrelid
      JOIN pg_proc p ON (p.tableoid, p.oid) = (refclassid, refobjid)
    WHERE p.oid >= 16384 AND probin IS NULL AND proconfig IS NULL AND reltuples = 0 HAVING count(*) > 0" | results empty-tables
}

report_caveats() {
  step compare for_each_database list_caveats
  ((old_version < 16 && new_version >= 16)) || return 0
  sql "SELECT string_agg(rolname, ', ') FROM pg_roles WHERE rolcreaterole AND NOT rolsuper HAVING count(*) > 0" | results role-creators
}

load_extensions() {
  try_each "SELECT DISTINCT extname, format('LOAD %L', probin) FROM pg_proc p
    JOIN pg_depend ON classid = p.tableoid AND objid = p.oid AND deptype = 'e' JOIN pg_extension e ON e.oid = refobjid
    WHERE probin IS NOT NULL"
}

# Starts the data from before the upgrade while the new version still serves.
do_try_previous() {
  local missing
  data=$upgrade/previous
  connect_to_live_server
  start_server "$data"
  missing=$(for_each_database load_extensions |
    awk -F '\t' '$1 == "58P01" || $4 ~ /^(could not load|incompatible) library/ { print $2 ", " $3 ": " $4 }') || missing='no login'
  stop_server "$data"
  [ -z "$missing" ] || fail_with start "$old_version" "$missing"
}
