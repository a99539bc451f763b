# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# A load evaluates the owner's functions in indexes, constraints, generated columns and materialized views. Many of
# them find other objects only through a search path, which the superuser must never adopt. So for the duration of the
# load, each function gets that path as its own setting, and runs as its owner:
#   - A superuser's function gets only the schemas that no other role can write to.
#   - If that is not enough, the load is repeated, and an unprivileged role temporarily owns that function.

readonly FUNCTION_RUNNER=futago_restore_functions
# No schema can have this name. As a function's search path, it only keeps the planner from inlining the function.
readonly PLACEHOLDER_PATH=pg_futago_restore

# list_functions QUERY: in the copy, finds the functions that those relations need, directly or through other objects.
# Writes their names and search paths to a file, and sets the placeholder, which a dump of the functions takes along.
list_functions() {
  in_copy sql "SET session_replication_role = replica;
    CREATE TEMPORARY TABLE needed AS
      WITH RECURSIVE edges (fromclass, fromid, classid, objid) AS (
        SELECT classid, objid, refclassid, refobjid FROM pg_depend WHERE objid >= 16384 AND deptype = 'n'
        UNION ALL SELECT refclassid, refobjid, classid, objid FROM pg_depend
          WHERE objid >= 16384 AND deptype IN ('a', 'i') AND classid <> 'pg_trigger'::regclass),
      reached (classid, objid) AS (SELECT 'pg_class'::regclass::oid, oid FROM ($1) relations (oid)
        UNION SELECT e.classid, e.objid FROM edges e JOIN reached r ON (fromclass, fromid) = (r.classid, r.objid))
      SELECT p.oid, proowner, pronamespace, coalesce(proconfig::text ~ '[{,]\"?search_path=', false) AS has_path
      FROM reached JOIN pg_proc p ON (p.tableoid, p.oid) = (classid, objid) JOIN pg_language l ON l.oid = prolang
      WHERE p.oid >= 16384 AND prokind = 'f' AND lanname NOT IN ('c', 'internal');
    SELECT coalesce(json_agg(json_build_object('name', oid::regprocedure::text, 'schemas', ($(schemas_of_function)))), '[]')
      FROM needed f;
    SELECT format('ALTER FUNCTION %s SET search_path = $PLACEHOLDER_PATH', oid::regprocedure)
      FROM needed WHERE NOT has_path \\gexec" >"$own/copy/functions"
}

# SQL for the schemas in which the function f looks: the search paths that are configured for its owner, for the
# database's owner and for the database, then the server's, the function's own schema, and those of extensions.
schemas_of_function() {
  echo "WITH paths (rank, path) AS (
      SELECT (setrole = 0)::int * 2 + (setdatabase = 0)::int, substring(setting FROM '^search_path=(.*)')
        FROM pg_db_role_setting, unnest(setconfig) setting, pg_database d
        WHERE datname = current_database() AND setdatabase IN (0, d.oid) AND setrole IN (0, f.proowner, datdba)
      UNION ALL SELECT 4, setting FROM pg_file_settings WHERE name = 'search_path'
      UNION ALL SELECT 5, '\"\$user\", ' || f.pronamespace::regnamespace || ', public'
      UNION ALL SELECT 6, extnamespace::regnamespace::text FROM pg_extension)
    SELECT array_agg(nspname ORDER BY place) FROM (
      SELECT nspname, min(rank * 1000 + number) AS place
      FROM paths, regexp_matches(path, '(?:\"[^\"]*\")+|[^,[:space:]]+', 'g') WITH ORDINALITY items (item, number), pg_namespace
      WHERE nspname !~ '^pg_' AND (item[1] IN (nspname, quote_ident(nspname), '\"' || nspname || '\"')
        OR item[1] = '\"\$user\"' AND nspname = pg_get_userbyid(f.proowner))
      GROUP BY nspname) schemas"
}

# SQL for whether only superusers can create, or own, anything in the schema n.
readonly IS_TRUSTED_SCHEMA="NOT EXISTS (SELECT FROM pg_roles r WHERE NOT rolsuper AND rolname !~ '^pg_' AND (
  has_schema_privilege(r.oid, n.oid, 'CREATE') OR pg_has_role(r.oid, n.nspowner, 'MEMBER')
  OR EXISTS (SELECT FROM pg_depend d JOIN pg_shdepend s USING (classid, objid)
    WHERE (d.refclassid, d.refobjid) = (n.tableoid, n.oid) AND s.deptype = 'o' AND s.refobjid = r.oid
      AND s.dbid = (SELECT oid FROM pg_database WHERE datname = current_database()))))"

# print_confinement as-owner|unprivileged: prints the psql commands that change those of the listed functions that exist
# in the live database. They can be repeated when more exist. The statements that undo them are appended to a file.
print_confinement() {
  variable functions "$(<"$own/copy/functions")"
  echo "CREATE TEMPORARY TABLE futago_functions AS
      SELECT p.oid::regprocedure AS name, proowner::regrole AS owner, prosecdef, rolsuper, schemas, needs_path,
        rolsuper AND needs_path AND '$1' = 'unprivileged' AS handed_over
      FROM json_to_recordset(:'functions') listed (name text, schemas text[])
        JOIN pg_proc p ON p.oid >= 16384 AND p.oid::regprocedure::text = listed.name JOIN pg_roles r ON r.oid = proowner,
        coalesce(proconfig::text !~ '[{,]\"?search_path=(?!$PLACEHOLDER_PATH)', true) needs_path
      WHERE needs_path OR NOT (rolsuper OR prosecdef);
    CREATE TEMPORARY TABLE futago_changes (change, undo) AS
      SELECT format('ALTER FUNCTION %s SECURITY DEFINER', name), format('ALTER FUNCTION %s SECURITY INVOKER;', name)
        FROM futago_functions WHERE NOT prosecdef AND (handed_over OR NOT rolsuper)
      UNION ALL SELECT format('ALTER FUNCTION %s OWNER TO $FUNCTION_RUNNER', name),
          format('ALTER FUNCTION %s OWNER TO %s;', name, owner)
        FROM futago_functions WHERE handed_over
      UNION ALL SELECT format('ALTER FUNCTION %s SET search_path = pg_catalog, %s pg_temp', name, (
            SELECT string_agg(format('%I, ', nspname), '' ORDER BY number)
            FROM unnest(schemas) WITH ORDINALITY wanted (nspname, number) LEFT JOIN pg_namespace n USING (nspname)
            WHERE handed_over OR NOT rolsuper OR n.oid IS NOT NULL AND $IS_TRUSTED_SCHEMA)),
          format('ALTER FUNCTION %s RESET search_path;', name)
        FROM futago_functions WHERE needs_path
      UNION SELECT format('GRANT USAGE ON SCHEMA %I TO $FUNCTION_RUNNER', nspname),
          format('REVOKE USAGE ON SCHEMA %I FROM $FUNCTION_RUNNER;', nspname)
        FROM futago_functions JOIN pg_namespace n ON nspname = ANY (schemas)
        WHERE handed_over AND NOT has_schema_privilege('public', n.oid, 'USAGE');
    SELECT undo FROM futago_changes \\g |cat >>'$own/copy/release.sql'
    SELECT change FROM futago_changes \\gexec
    DROP TABLE futago_functions, futago_changes;"
}

# print_first_confinement as-owner|unprivileged
print_first_confinement() {
  : >"$own/copy/release.sql" || return
  [ "$1" = as-owner ] || echo "CREATE ROLE $FUNCTION_RUNNER;"
  print_confinement "$1"
}

# print_release as-owner|unprivileged
print_release() {
  echo "\\i '$own/copy/release.sql'"
  [ "$1" = as-owner ] || echo "DROP ROLE $FUNCTION_RUNNER;"
}

# run_confined STATEMENT as-owner|unprivileged: in one transaction, so that no other session sees the changes.
run_confined() {
  sql "BEGIN; SET lock_timeout = '30s'; SET session_replication_role = replica;
    $(print_first_confinement "$2")
    $1;
    $(print_release "$2")
    COMMIT"
}

# load_with_functions COMMAND...: a guarded load whose last argument is how the functions of superusers run.
load_with_functions() {
  guarded_load "$@" as-owner && return
  [ "$(<"$own/copy/functions")" != '[]' ] && grep -q 'does not exist' "$own/copy/errors" && guarded_load "$@" unprivileged
}
