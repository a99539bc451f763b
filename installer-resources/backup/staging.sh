# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Changes the copy so that a plain dump of the selection fits into the live database as it is now.
# What the load needs besides the dump is left in files of SQL in the copy's directory.

# live_subset FUNCTION NAMES: the names of an SQL array that exist in the live database, as an array.
live_subset() {
  sql "$(variable names "${2:-"{}"}")
    SELECT coalesce(array_agg(name), '{}') FROM unnest(:'names'::text[]) name WHERE $1(name) IS NOT NULL"
}

# Sets live_roles, live_schemas, live_types and live_tables: those of the copy that still exist.
# Rows alone rely on built-in types only, because the others may have been altered since.
compare_with_live() {
  local roles schemas types tables
  roles=$(in_copy sql 'SELECT array_agg(oid::regrole::text) FROM pg_roles') &&
    schemas=$(in_copy sql 'SELECT array_agg(oid::regnamespace::text) FROM pg_namespace') &&
    types=$(in_copy sql "SELECT array_agg(DISTINCT atttypid::regtype::text) FROM pg_attribute
      WHERE attrelid = ANY ($(oid_array "${beside_tables[@]}")) AND NOT attisdropped
        AND ('$rows_only' = '' OR atttypid < 16384)") &&
    tables=$(in_copy sql "WITH returning_tables AS ($(returning_tables))
      SELECT array_agg(oid::regclass::text) FROM pg_class WHERE oid IN (
        SELECT inhparent FROM pg_inherits WHERE inhrelid IN (TABLE returning_tables)
        UNION SELECT indexrelid FROM pg_index WHERE indrelid IN (TABLE returning_tables)
        UNION SELECT objid FROM pg_depend WHERE classid = 'pg_class'::regclass AND refobjid IN (TABLE returning_tables))") ||
    return
  live_roles=$(live_subset to_regrole "$roles") &&
    live_schemas=$(live_subset to_regnamespace "$schemas") &&
    live_types=$(live_subset to_regtype "$types") &&
    live_tables=$(live_subset to_regclass "$tables")
}

# stage STATEMENTS: runs them in the copy. They can use the view "returning_tables".
stage() {
  in_copy sql "$(variable roles "$live_roles" && variable schemas "$live_schemas" && variable types "$live_types" &&
    variable tables "$live_tables")
    SET session_replication_role = replica; CREATE TEMPORARY VIEW returning_tables AS $(returning_tables); $1" -v "suffix=$suffix"
}

# SQL for the columns of a rows-only table, given the original's row of pg_class. A column whose type is gone becomes text.
beside_columns() {
  echo "(SELECT string_agg(format('%I%s', attname, CASE WHEN atttypid::regtype::text <> ALL (:'types') THEN '::text' END),
    ', ' ORDER BY attnum) FROM pg_attribute WHERE attrelid = pg_class.oid AND attnum > 0 AND NOT attisdropped)"
}

# A rows-only table has no keys or triggers, which would tie it to tables in use. Only its owner can read it, because
# it has no row-level security either. RestoredTable finds the table by its comment. In the copy, it stays empty.
# Prints the new tables' OIDs.
stage_beside_tables() {
  stage "CREATE TEMPORARY TABLE beside AS SELECT oid, relowner, relname, $(beside_name) AS name, $(beside_columns) AS columns
      FROM pg_class WHERE oid = ANY ($(oid_array "${beside_tables[@]}"));
    SELECT format('DROP TABLE IF EXISTS %s CASCADE', name),
      format('CREATE TABLE %s AS SELECT %s FROM %s WITH NO DATA', name, columns, oid::regclass),
      format('COMMENT ON TABLE %s IS %L', name, 'Rows that Futago restored from table ' || relname),
      CASE WHEN relowner::regrole::text = ANY (:'roles') THEN format('ALTER TABLE %s OWNER TO %s', name, relowner::regrole) END
    FROM beside \\gexec
    UPDATE pg_class SET relacl = NULL WHERE oid IN (SELECT name::regclass FROM beside);
    SELECT name::regclass::oid FROM beside"
}

# Prints, as JSON, the tables whose rows go into each rows-only table. This must precede the detaching of partitions.
list_row_sources() {
  stage "WITH RECURSIVE sources (target, columns, source) AS (
      SELECT $(beside_name), $(beside_columns), oid FROM pg_class WHERE oid = ANY ($(oid_array "${beside_tables[@]}"))
      UNION SELECT target, columns, inhrelid FROM pg_inherits JOIN sources ON inhparent = source
        WHERE NOT to_jsonb(pg_inherits) @> '{\"inhdetachpending\": true}')
    SELECT array_to_json(ARRAY(SELECT sources FROM sources JOIN pg_class ON oid = source
      WHERE relkind <> 'p' AND relpersistence <> 't'))"
}

# query_row_sources STATEMENTS: runs them in the copy. They can use the table "sources", which has that list.
query_row_sources() {
  in_copy sql "$(variable sources "$(<"$own/copy/sources")")
    SET session_replication_role = replica;
    CREATE TEMPORARY TABLE sources AS SELECT target::regclass, columns, source::regclass
      FROM json_to_recordset(:'sources') AS (target text, columns text, source oid); $1"
}

# Prints the statements that create the missing schemas of single tables, with their owner and privileges.
stage_schemas() {
  stage "CREATE TEMPORARY TABLE missing AS SELECT * FROM pg_namespace
      WHERE oid::regnamespace::text <> ALL (:'schemas') AND oid <> ALL ($(oid_array "${gone_schemas[@]}"))
        AND oid IN (SELECT relnamespace FROM pg_class
          WHERE oid IN (TABLE returning_tables) OR oid = ANY ($(oid_array "${beside_tables[@]}")));
    SELECT format('CREATE SCHEMA %I AUTHORIZATION %s;', nspname,
      CASE WHEN nspowner::regrole::text = ANY (:'roles') THEN nspowner::regrole::text ELSE 'postgres' END) FROM missing;
    SELECT format('GRANT %s ON SCHEMA %I TO %s%s;', privilege_type, nspname,
      CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END, CASE WHEN is_grantable THEN ' WITH GRANT OPTION' END)
    FROM missing, aclexplode(nspacl) WHERE grantee = 0 OR grantee::regrole::text = ANY (:'roles')"
}

# pg_dump leaves a schema's extensions out. Prints the statements that create them.
stage_extensions() {
  stage "SELECT format('CREATE EXTENSION IF NOT EXISTS %I SCHEMA %s CASCADE;', extname, extnamespace::regnamespace)
    FROM pg_extension WHERE extnamespace = ANY ($(oid_array "${gone_schemas[@]}")) ORDER BY oid"
}

stage_functions() {
  local views
  views="SELECT oid FROM pg_class WHERE relkind = 'm' AND relnamespace = ANY ($(oid_array "${gone_schemas[@]}"))"
  plan_restore "$(returning_tables) UNION ($(with_descendants "${beside_tables[@]}")) UNION $views" || return
  # Rows alone need no functions in the live database.
  [ -z "$rows_only" ] || echo '[]' >"$own/copy/functions"
}

# A table that was renamed has kept the names of its indexes and sequences.
stage_name_conflicts() {
  stage "SELECT format('ALTER TABLE %s RENAME TO %I', oid::regclass, $(suffixed relname)) FROM pg_class
    WHERE relkind IN ('i', 'I', 'S') AND oid::regclass::text = ANY (:'tables') \\gexec"
}

# SQL for the returning partitions whose parent is not restored with them.
single_partitions() {
  echo "SELECT c.oid::regclass AS name, inhparent::regclass AS parent, pg_get_expr(relpartbound, c.oid) AS bound
    FROM pg_class c JOIN pg_inherits ON inhrelid = c.oid
    WHERE relispartition AND c.oid IN (TABLE returning_tables) AND inhparent NOT IN (TABLE returning_tables)"
}

# A partition is loaded as a table of its own and attached last, when it has its indexes. Prints those statements.
# Foreign keys to its parent are in the way of detaching it, so those of returning tables are added afterwards.
stage_partitions() {
  stage "CREATE TEMPORARY TABLE single AS $(single_partitions);
    SELECT format('ALTER TABLE %s ATTACH PARTITION %s %s;', parent, name, bound) FROM single WHERE parent::text = ANY (:'tables');
    CREATE TEMPORARY TABLE keys AS SELECT DISTINCT c.oid, conrelid::regclass, conname
      FROM single, pg_partition_ancestors(parent), pg_constraint c WHERE confrelid = relid AND conparentid = 0;
    SELECT format('ALTER TABLE %s ADD CONSTRAINT %I %s;', conrelid, conname, pg_get_constraintdef(oid)) FROM keys
      WHERE conrelid IN (TABLE returning_tables);
    SELECT format('ALTER TABLE %s DROP CONSTRAINT %I', conrelid, conname) FROM keys \\gexec
    SELECT format('ALTER TABLE %s DETACH PARTITION %s', parent, name) FROM single \\gexec"
}

# Prints the live tables that the end of the load has to lock against writes, as an SQL array.
tables_to_lock() {
  stage "SELECT quote_literal(coalesce(array_agg(DISTINCT oid::regclass::text), '{}')) FROM (
    SELECT confrelid FROM pg_constraint WHERE contype = 'f' AND conrelid IN (TABLE returning_tables)
    UNION SELECT partdefid FROM ($(single_partitions)) single JOIN pg_partitioned_table ON partrelid = parent
    EXCEPT TABLE returning_tables) tables (oid) WHERE oid <> 0"
}

# Foreign keys are added as NOT VALID, so that the referenced table is locked only briefly. PostgreSQL does not allow
# that for partitioned tables. Prints the statements that validate them.
stage_foreign_keys() {
  stage "WITH deferred AS (UPDATE pg_constraint SET convalidated = false FROM pg_class c
      WHERE c.oid = conrelid AND contype = 'f' AND convalidated AND relkind = 'r' AND NOT relispartition
        AND conparentid = 0 AND conrelid IN (TABLE returning_tables) AND conrelid <> ALL ($1)
      RETURNING conrelid, conname)
    SELECT format('ALTER TABLE %s VALIDATE CONSTRAINT %I', conrelid::regclass, conname) FROM deferred"
}

# Prints "CODE TABLE" for what a restored table does not bring with it.
find_omissions() {
  stage "SELECT DISTINCT 'large-objects', attrelid::regclass FROM pg_attribute JOIN pg_type t ON t.oid = atttypid
      WHERE attnum > 0 AND 'oid'::regtype IN (t.oid, typbasetype)
        AND (attrelid IN (TABLE returning_tables) OR attrelid = ANY ($(oid_array "${beside_tables[@]}")));
    SELECT DISTINCT 'unpublished', prrelid::regclass FROM pg_publication_rel WHERE prrelid IN (TABLE returning_tables);
    SELECT 'unlogged', oid::regclass FROM pg_class WHERE relpersistence = 'u' AND oid IN (TABLE returning_tables);
    SELECT 'detached', name FROM ($(single_partitions)) single WHERE parent::text <> ALL (:'tables')"
}

# Sets omissions and staged_tables, and writes the files.
stage_selection() {
  local directory=$own/copy partitions created
  compare_with_live && omissions=$(find_omissions) || return
  partitions=$(stage "SELECT quote_literal(coalesce(array_agg(name::oid), '{}')) FROM ($(single_partitions)) single") &&
    stage_schemas >"$directory/schemas.sql" &&
    stage_extensions >"$directory/extensions.sql" &&
    stage_functions &&
    forget_dropped_roles &&
    tables_to_lock >"$directory/locks" &&
    list_row_sources >"$directory/sources" &&
    created=$(stage_beside_tables) &&
    stage_name_conflicts &&
    stage_partitions >"$directory/attach.sql" &&
    stage_foreign_keys "$partitions" >"$directory/validate.sql" || return
  read -r -a staged_tables <<<"${created//$'\n'/ }"
}
