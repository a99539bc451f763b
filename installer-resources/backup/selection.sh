# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Works out what a table restore brings back, and refuses what cannot come back. Changes nothing.
# Names are qualified and quoted as PostgreSQL prints them. The selection is:
#   gone_tables    OIDs in the copy of the tables that come back under their own name, without their descendants
#   gone_schemas   OIDs in the copy of the schemas that come back whole
#   schema_tables  OIDs in the copy of their tables, except those of extensions
#   beside_tables  OIDs in the copy of the tables of which only the rows come back, under a new name

oid_array() {
  local IFS=,
  echo "'{$*}'::oid[]"
}

# with_descendants OID...: SQL for those tables, their partitions and their inheritance children.
with_descendants() {
  echo "WITH RECURSIVE tree (oid) AS (SELECT unnest($(oid_array "$@"))
    UNION SELECT inhrelid FROM pg_inherits JOIN tree ON inhparent = oid) SELECT oid FROM tree"
}

# SQL for all tables that come back under their own name.
returning_tables() {
  echo "SELECT oid FROM pg_class WHERE relkind IN ('r', 'p')
    AND oid IN ($(with_descendants "${gone_tables[@]}" "${schema_tables[@]}"))"
}

# live_lacks FUNCTION NAME: FUNCTION is to_regclass or one like it.
live_lacks() {
  local missing
  missing=$(sql "SELECT $1(:'name') IS NULL" -v "name=$2") || fail_with not-here
  [ "$missing" = t ]
}

# find_relation TYPED: prints "OID KIND NAME". The schema and quotes are optional, and so is the case if nothing
# matches exactly.
find_relation() {
  in_copy sql "WITH named AS (
      SELECT c.oid, relkind,
        unnest(ARRAY[relname::text, nspname || '.' || relname, '\"' || relname || '\"', c.oid::regclass::text]) AS name
      FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
      WHERE relkind IN ('r', 'p', 'v', 'm', 'f') AND nspname NOT IN ('pg_catalog', 'information_schema')),
    found AS (SELECT * FROM named
      WHERE name = :'name' OR lower(name) = lower(:'name') AND :'name' NOT IN (SELECT name FROM named))
    SELECT DISTINCT oid, relkind, oid::regclass FROM found
    WHERE relkind IN ('r', 'p') OR NOT EXISTS (SELECT FROM found WHERE relkind IN ('r', 'p'))" -F ' ' -v "name=$1"
}

# select_table OID NAME
select_table() {
  if [ -z "$rows_only" ] && live_lacks to_regclass "$2"; then
    gone_tables+=("$1")
  elif [[ " ${beside_tables[*]} " != *" $1 "* ]]; then
    beside_tables+=("$1")
  fi
}

# select_schema TYPED: all of it if it is gone, otherwise each of its tables.
select_schema() {
  local found oid name tables
  found=$(in_copy sql "SELECT oid, oid::regnamespace FROM pg_namespace WHERE nspname !~ '^(pg_|information_schema\$)'
      AND (lower(nspname) = lower(:'name') OR quote_ident(nspname) = :'name')
    ORDER BY nspname <> :'name' LIMIT 1" -F ' ' -v "name=$1") || exit
  [ -n "$found" ] || fail_with no-table "$1"
  read -r oid name <<<"$found"
  if [ -z "$rows_only" ] && live_lacks to_regnamespace "$name"; then
    gone_schemas+=("$oid")
    tables=$(in_copy sql "SELECT oid FROM pg_class WHERE relnamespace = $oid AND (relkind = 'p' OR oid IN ($USER_TABLES))") || exit
    [ -z "$tables" ] || mapfile -t -O ${#schema_tables[@]} schema_tables <<<"$tables"
    return
  fi
  tables=$(in_copy sql "SELECT oid, oid::regclass FROM pg_class
    WHERE relnamespace = $oid AND relkind IN ('r', 'p') AND NOT relispartition" -F ' ') || exit
  [ -n "$tables" ] || fail_with no-table "$1.*"
  while read -r oid name; do
    select_table "$oid" "$name"
  done <<<"$tables"
}

# select_typed TYPED: a table, or SCHEMA.* for a schema.
select_typed() {
  local found oid kind name
  found=$(find_relation "$1") || exit
  if [[ -z $found && $1 == ?*'.*' ]]; then
    select_schema "${1%'.*'}"
    return
  fi
  [ -n "$found" ] || fail_with no-table "$1"
  [[ $found != *$'\n'* ]] || fail_with several "$(cut -d ' ' -f 3- <<<"$found" | comma_separated)"
  read -r oid kind name <<<"$found"
  [[ $kind == [rp] ]] || fail_with not-a-table "$name"
  select_table "$oid" "$name"
}

refuse_unlogged_tables() {
  local unlogged
  unlogged=$(in_copy unlogged_tables "$(with_descendants "${gone_tables[@]}" "${beside_tables[@]}")") || exit
  [ -z "$unlogged" ] || fail_with unlogged "$(comma_separated <<<"$unlogged")"
}

# live_relations NAMES: which names of an SQL array exist in the live database.
live_relations() {
  sql "$(variable names "${1:-"{}"}")
    SELECT name FROM unnest(:'names'::text[]) name WHERE to_regclass(name) IS NOT NULL"
}

# SQL for the name of a table's rows-only copy, given its row of pg_class.
beside_name() {
  echo "format('%s.%I', relnamespace::regnamespace, $(suffixed relname))"
}

refuse_names_in_use() {
  local names used
  names=$(in_copy sql "WITH wanted (name) AS (SELECT oid::regclass::text FROM ($(returning_tables)) tables
      UNION ALL SELECT $(beside_name) FROM pg_class WHERE oid = ANY ($(oid_array "${beside_tables[@]}")))
    SELECT array_agg(name) FROM wanted" -v "suffix=$suffix") || exit
  used=$(live_relations "$names") || fail_with not-here
  [ -z "$used" ] || fail_with in-use "$(comma_separated <<<"$used")"
}

# SQL for the kind and name of everything outside the selection that the returning tables and schemas need.
needed_objects() {
  echo "WITH RECURSIVE returning_objects (classid, objid) AS (
      (SELECT 'pg_class'::regclass::oid, oid FROM ($(returning_tables)) tables
        UNION SELECT 'pg_namespace'::regclass::oid, unnest($(oid_array "${gone_schemas[@]}")))
      UNION SELECT d.classid, d.objid FROM pg_depend d JOIN returning_objects r
        ON (d.refclassid, d.refobjid) = (r.classid, r.objid)
        WHERE deptype IN ('a', 'i') OR d.refclassid = 'pg_namespace'::regclass),
    needed (classid, objid) AS (
      SELECT refclassid, refobjid FROM pg_depend JOIN returning_objects USING (classid, objid) WHERE deptype = 'n'
      UNION SELECT refclassid, refobjid FROM pg_shdepend JOIN returning_objects USING (classid, objid)
        WHERE refobjid IN ($OWNING_ROLES) AND dbid = (SELECT oid FROM pg_database WHERE datname = current_database())
      EXCEPT TABLE returning_objects)
    SELECT type, identity FROM needed, pg_identify_object(classid, objid, 0)"
}

refuse_missing_objects() {
  local needed missing
  needed=$(in_copy sql "SELECT coalesce(json_agg(objects), '[]') FROM ($(needed_objects)) objects") || exit
  missing=$(sql "$(variable needed "$needed")
    SELECT type || ' ' || identity FROM json_to_recordset(:'needed') AS (type text, identity text)
    WHERE CASE type
      WHEN 'role' THEN to_regrole(identity) IS NULL
      WHEN 'type' THEN to_regtype(identity) IS NULL
      WHEN 'collation' THEN to_regcollation(identity) IS NULL
      WHEN 'function' THEN NOT EXISTS (SELECT FROM pg_proc, pg_identify_object(tableoid, oid, 0) live
        WHERE oid >= 16384 AND live.identity = json_to_recordset.identity)
      WHEN 'table' THEN to_regclass(identity) IS NULL
      WHEN 'sequence' THEN to_regclass(identity) IS NULL END
    ORDER BY 1") || fail_with not-here
  [ -z "$missing" ] || fail_with missing "$(comma_separated <<<"$missing")"
}

# The bytes that the selection takes in the copy.
selection_size() {
  in_copy sql "SELECT (SELECT coalesce(sum(pg_total_relation_size(oid)), 0) FROM ($(returning_tables)) tables)
    + (SELECT coalesce(sum(pg_table_size(oid)), 0) FROM ($(with_descendants "${beside_tables[@]}")) tables)"
}
