# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# shellcheck disable=SC2154 # See loader.sh for what the caller provides.
# A load evaluates the owner's functions in indexes, constraints, generated columns and materialized views. Many of
# them find other objects only through a search path, which the superuser must never adopt. So for the duration of the
# load, each function gets that path as its own setting, and runs as its owner. An unprivileged role stands in for an
# owner who is a superuser.

# No schema can have this name. As a search path, it keeps the planner from inlining a function, and counts as none.
readonly PLACEHOLDER_PATH=pg_futago_restore

# variable NAME VALUE: psql's command for a value that may be too long for an argument.
variable() {
  printf "\\\\set %s '%s'\n" "$1" "$(printf %s "$2" | sed -z "s/['\\\\]/&&/g; s/\n/\\\\n/g")"
}

# list_functions QUERY PATH: on the source, finds the functions that those relations need, directly or through other
# objects. Each gets the search paths of its owner, of the database's owner and of the database, and then PATH.
list_functions() {
  source_sql "WITH RECURSIVE edges (fromclass, fromid, classid, objid) AS (
      SELECT classid, objid, refclassid, refobjid FROM pg_depend
        WHERE objid >= 16384 AND (deptype = 'n' OR deptype = 'i' AND classid = 'pg_type'::regclass)
      UNION ALL SELECT refclassid, refobjid, classid, objid FROM pg_depend
        WHERE objid >= 16384 AND deptype IN ('a', 'i') AND classid <> 'pg_trigger'::regclass),
    reached (classid, objid) AS (SELECT 'pg_class'::regclass::oid, oid FROM ($1) relations (oid)
      UNION SELECT e.classid, e.objid FROM edges e JOIN reached r ON (fromclass, fromid) = (r.classid, r.objid)),
    settings AS (SELECT setrole, setdatabase, datdba, unnest(setconfig) AS setting FROM pg_db_role_setting, pg_database d
      WHERE datname = current_database() AND setdatabase IN (0, d.oid))
    SELECT array_to_json(ARRAY(SELECT row_to_json(f) FROM (
      SELECT DISTINCT ON (1, 2) nspname, proname, concat((
          SELECT string_agg(substring(setting FROM '^search_path=(.*)'), ',' ORDER BY setrole = 0, setdatabase = 0)
          FROM settings WHERE setrole IN (0, proowner, datdba)), ',', :'path'::text) AS path
      FROM reached JOIN pg_proc p ON (p.tableoid, p.oid) = (classid, objid) JOIN pg_language l ON l.oid = prolang
        JOIN pg_namespace n ON n.oid = pronamespace
      WHERE p.oid >= 16384 AND lanname NOT IN ('c', 'internal')) f))" -v "path=$2" >"$load_directory/functions"
}

# SQL for the search path of a row of futago_functions: the listed path, its own schema, and those of extensions.
readonly FUNCTION_PATH_SQL="SELECT string_agg(format('%I, ', nspname), '' ORDER BY place) FROM (
  SELECT nspname, min(number) AS place
  FROM regexp_matches(concat_ws(',', path, '\"\$user\"', schema, 'public',
      (SELECT string_agg(extnamespace::regnamespace::text, ',') FROM pg_extension)),
    '(?:\"[^\"]*\")+|[^,[:space:]]+', 'g') WITH ORDINALITY items (item, number), pg_namespace
  WHERE nspname !~ '^pg_' AND (item[1] IN (nspname, quote_ident(nspname), '\"' || nspname || '\"')
    OR item[1] = '\"\$user\"' AND nspname = pg_get_userbyid(owner))
  GROUP BY nspname) schemas"

# print_confinement all|users|paths: prints the psql commands that change those of the listed functions that exist in
# the target. They can be repeated when more exist. "users" leaves the functions of superusers alone, and "paths" lets
# all run as their caller. A user's function that could take the place of a built-in one counts as listed.
# psql would ignore a failure to record how the changes are undone.
print_confinement() {
  variable functions "$(<"$load_directory/functions")"
  echo "SET client_encoding = 'UTF8'; SET search_path = pg_catalog, pg_temp; SET standard_conforming_strings = on;
    CREATE TEMPORARY TABLE futago_functions AS
      SELECT p.oid::regprocedure AS name, proowner::regrole AS owner, n.oid::regnamespace AS schema, md5(prosrc) AS body,
        prosecdef, rolsuper, path, needs_path, rolsuper AND needs_path AND '$1' = 'all' AS handed_over
      FROM pg_proc p JOIN pg_namespace n ON n.oid = pronamespace JOIN pg_roles r ON r.oid = proowner
        JOIN pg_language l ON l.oid = prolang
        LEFT JOIN json_to_recordset(:'functions') listed (nspname name, proname name, path text) USING (nspname, proname),
        coalesce(prosrc <> '' AND proconfig::text !~ '[{,]\"?search_path=(?!$PLACEHOLDER_PATH)', true) needs_path
      WHERE p.oid >= 16384 AND prokind = 'f' AND lanname NOT IN ('c', 'internal') AND nspname !~ '^pg_temp'
        AND NOT (rolsuper AND '$1' = 'users')
        AND (path IS NOT NULL OR NOT rolsuper AND
          (proname IN (SELECT proname FROM pg_proc WHERE oid < 16384) OR p.oid IN (SELECT oprcode FROM pg_operator)));
    CREATE TEMPORARY TABLE futago_changes (change, undo) AS
      SELECT format('ALTER FUNCTION %s SECURITY DEFINER', name), format('ALTER FUNCTION %s SECURITY INVOKER;', name)
        FROM futago_functions WHERE NOT prosecdef AND '$1' <> 'paths' AND (handed_over OR NOT rolsuper)
      UNION ALL SELECT format('ALTER FUNCTION %s OWNER TO $function_runner', name),
          format(\$\$DO 'BEGIN IF md5(prosrc) <> ''%s'' FROM pg_proc WHERE oid = %s THEN
            RAISE ''a function was replaced during the load''; END IF; END'; ALTER FUNCTION %s OWNER TO %s;\$\$,
            body, name::oid, name, owner)
        FROM futago_functions WHERE handed_over
      UNION ALL SELECT format('ALTER FUNCTION %s SET search_path = pg_catalog, %s pg_temp', name, ($FUNCTION_PATH_SQL)),
          format('ALTER FUNCTION %s RESET search_path;', name)
        FROM futago_functions WHERE needs_path;
    SELECT DISTINCT 'CREATE ROLE $function_runner BYPASSRLS' FROM futago_functions
      WHERE handed_over AND to_regrole('$function_runner') IS NULL \\gexec
    SELECT undo FROM futago_changes \\g |cat >>'$load_directory/release.sql' || kill \$PPID
    SELECT change FROM futago_changes \\gexec
    DROP TABLE futago_functions, futago_changes;"
  print_runner_grants
}

# The stand-in may read and call only what a superuser's own function names.
print_runner_grants() {
  echo "WITH runner AS (SELECT oid AS id FROM pg_roles WHERE rolname = '$function_runner'),
    words AS (SELECT DISTINCT regexp_split_to_table(lower(prosrc), '[][[:space:].,;:()''\"=+*/|<>-]+') AS word
      FROM runner, pg_proc p JOIN pg_roles r ON r.oid = proowner WHERE p.oid >= 16384 AND (rolsuper OR r.oid = id)
        AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = p.tableoid AND objid = p.oid AND deptype = 'e'))
    SELECT format('GRANT USAGE ON SCHEMA %I TO $function_runner', nspname) FROM runner, pg_namespace
      WHERE nspname !~ '^pg_' AND NOT has_schema_privilege(id, oid, 'USAGE')
    UNION ALL SELECT format('GRANT SELECT ON %s TO $function_runner', oid::regclass) FROM runner, pg_class
      WHERE oid >= 16384 AND relkind IN ('r', 'p', 'v', 'm') AND relpersistence <> 't' AND lower(relname) IN (TABLE words)
        AND NOT has_table_privilege(id, oid, 'SELECT')
    UNION ALL SELECT format('GRANT EXECUTE ON ROUTINE %s TO $function_runner', oid::regprocedure) FROM runner, pg_proc
      WHERE oid >= 16384 AND probin IS NULL AND NOT prosecdef AND lower(proname) IN (TABLE words)
        AND NOT has_function_privilege(id, oid, 'EXECUTE') \\gexec"
}

begin_confinement() {
  : >"$load_directory/release.sql"
}

# Prints the psql commands that undo every confinement since begin_confinement.
print_release() {
  echo "SET search_path = pg_catalog, pg_temp;
    \\i '$load_directory/release.sql'
    SELECT 'DROP OWNED BY $function_runner', 'DROP ROLE $function_runner' WHERE to_regrole('$function_runner') IS NOT NULL \\gexec"
}

# run_unobserved COMMANDS: in one transaction, which neither other sessions nor event triggers notice.
run_unobserved() {
  target_script <<<"BEGIN; SET lock_timeout = '30s'; SET session_replication_role = replica;
    SELECT concat(string_agg(format('ALTER EVENT TRIGGER %I DISABLE;', evtname), '')) AS disable_triggers,
      concat(string_agg(format('ALTER EVENT TRIGGER %I ENABLE %s;', evtname,
        CASE evtenabled WHEN 'A' THEN 'ALWAYS' ELSE 'REPLICA' END), '')) AS enable_triggers
    FROM pg_event_trigger WHERE evtenabled IN ('A', 'R') \\gset
    :disable_triggers
    $1
    :enable_triggers
    COMMIT"
}

release_functions() {
  run_unobserved "$(print_release)" && begin_confinement
}

# run_confined STATEMENT all|users|paths
run_confined() {
  begin_confinement && run_unobserved "$(print_confinement "$2" && echo "$1;" && print_release)"
}

# confinement_for [RELATION]: prints the mode for maintenance, which PostgreSQL runs as the owner of that relation, or of
# each. Paths are enough, unless the owner is a superuser, and a path could lead to another role's code.
confinement_for() {
  target_script <<<"$(variable relation "${1:-0}")
    WITH superusers AS (SELECT oid FROM pg_roles WHERE rolsuper),
    authors (id) AS (SELECT proowner FROM pg_proc UNION SELECT oprowner FROM pg_operator
      UNION SELECT typowner FROM pg_type WHERE typtype = 'd' UNION SELECT relowner FROM pg_class WHERE relkind = 'v')
    SELECT CASE WHEN EXISTS (TABLE authors EXCEPT TABLE superusers) AND EXISTS (
      SELECT FROM pg_class c WHERE oid >= 16384 AND relkind IN ('r', 'p', 'm') AND relowner IN (TABLE superusers)
        AND :'relation'::regclass::oid IN (0, oid)) THEN 'all' ELSE 'paths' END"
}
