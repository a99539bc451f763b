# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# shellcheck disable=SC2154 # The caller sets the variables.
# Loads a dump, for an import and for a restore. Needs functions.sh. The caller provides:
#   $load_directory                      a directory for this load's files
#   $function_runner                     the name for a temporary role
#   source_sql STATEMENTS [OPTION...]    runs psql on the source, which can be as old as PostgreSQL 9.2
#   target_script                        runs the psql commands of standard input in the target
#   target_restore OPTION...             runs pg_restore on the target

# A dump names the schema of every operator, except where SQL cannot: in USING, CASE, NULLIF and IS DISTINCT FROM.
# This lists the catalog and OID of each object that uses such an operator, and the path that finds it, in hexadecimal.
list_operator_paths() {
  source_sql "WITH users AS (
      SELECT classid, objid, nspname FROM pg_depend JOIN pg_operator o ON (o.tableoid, o.oid) = (refclassid, refobjid)
        JOIN pg_namespace n ON n.oid = oprnamespace
      WHERE oprname = '=' AND nspname <> 'pg_catalog' AND classid <> 'pg_amop'::regclass
        AND (classid, objid) NOT IN (SELECT tableoid, oid FROM pg_constraint WHERE contype = 'f')),
    wholes (classid, objid, whole_class, whole) AS (
      SELECT tableoid, oid, 'pg_class'::regclass::oid, ev_class FROM pg_rewrite
      UNION ALL SELECT tableoid, oid, 'pg_class'::regclass, adrelid FROM pg_attrdef
      UNION ALL SELECT tableoid, oid, 'pg_class'::regclass, conrelid FROM pg_constraint
      UNION ALL SELECT tableoid, oid, 'pg_type'::regclass, contypid FROM pg_constraint
      UNION ALL SELECT 'pg_class'::regclass, conindid, tableoid, oid FROM pg_constraint WHERE contype = 'x')
    SELECT classid || ' ' || objid || ' ' || encode(textsend(string_agg(quote_ident(nspname), ',' ORDER BY nspname)), 'hex')
    FROM (SELECT * FROM users UNION SELECT whole_class, whole, nspname FROM users JOIN wholes USING (classid, objid)) entries
    GROUP BY classid, objid" >"$load_directory/paths"
}

# plan_load QUERY PATH: reads from the source what the load of those relations needs. PATH is the server's search path.
plan_load() {
  list_functions "$@" && list_operator_paths && begin_confinement &&
    source_sql "SELECT oid::regclass FROM pg_class c WHERE relkind = 'm' AND oid IN ($1)
      AND row_to_json(c)::text LIKE '%\"relispopulated\":true%' ORDER BY c.oid" -0 >"$load_directory/views"
}

# Splits a table of contents into batches. Prints a line "FILE PATH" for each, with "-" for no path, and a line
# "confine" wherever a table could evaluate a function that is new. Materialized views are filled separately.
split_entries() {
  PATHS=$load_directory/paths BATCH=$load_directory/batch awk '
    BEGIN { while ((getline <ENVIRON["PATHS"]) > 0) paths[$1, $2] = $3 }
    !/^[0-9]/ || /^[0-9]+; 0 [0-9]+ MATERIALIZED VIEW DATA / { next }
    $4 == "TABLE" && has_new_functions { print "confine"; has_new_functions = 0; current = "" }
    $4 == "FUNCTION" || $4 == "EXTENSION" { has_new_functions = 1 }
    {
      path = (($2, $3) in paths) ? paths[$2, $3] : ($2 == 0 && current != "") ? current : "-"
      if (path "" != current "") {
        if (file != "") close(file)
        file = ENVIRON["BATCH"] "." (++count)
        print file, path
        current = path
      }
      print >file
    }'
}

# Passes a dump on, but keeps the lock timeout that it switches off, and undoes its change of the encoding. A server
# before 17 does not know the last setting.
keeping_settings() {
  sed -e '0,/^SET lock_timeout = 0;$/{//d}' -e '1,20{/^SET transaction_timeout = 0;$/d}' && echo "SET client_encoding = 'UTF8';"
}

# print_batch FILE PATH OPTION...: the options are for pg_restore, and name the dump.
print_batch() {
  local path="''"
  [ "$2" = - ] || path="pg_catalog.convert_from(pg_catalog.decode('$2', 'hex'), 'UTF8')"
  pg_restore --file=- "--use-list=$1" "${@:3}" | keeping_settings |
    sed "0,/^\\(SELECT pg_catalog.set_config('search_path', \\)''/s//\\1$path/"
}

# print_entries OPTION...: reads a table of contents, and prints the psql commands that create its entries.
print_entries() {
  local batches file path
  batches=$(split_entries) || return
  while read -r file path; do
    case $file in
      '') ;;
      confine) print_confinement all ;;
      *) print_batch "$file" "$path" "$@" ;;
    esac || return
  done <<<"$batches"
}

# restore_entries OPTION...: like print_entries, but creates them. Only pg_restore itself can use several sessions.
restore_entries() {
  local batches file path
  batches=$(split_entries) || return
  while read -r file path; do
    case $file:$path in
      :) ;;
      confine:) print_confinement all | target_script ;;
      *:-) target_restore "--use-list=$file" "$@" </dev/null ;;
      *:no-owner) target_restore "--use-list=$file" --no-owner "$@" </dev/null ;;
      *) print_batch "$file" "$path" "$@" | target_script ;;
    esac || return
  done <<<"$batches"
}

# A check can read a table that is loaded later, and would run as the superuser. The rows have passed it on the source.
readonly SUSPEND_CHECKS_SQL="UPDATE pg_class SET relchecks = 0 WHERE oid >= 16384 AND relchecks > 0;"
readonly RESUME_CHECKS_SQL="UPDATE pg_class SET relchecks = checks FROM (
  SELECT conrelid, count(*) AS checks FROM pg_constraint WHERE contype = 'c' GROUP BY conrelid) counted WHERE oid = conrelid;"

# The entries from here on can make the superuser plan a query, or observe the load.
readonly AFTER_INDEXES='/^[0-9; ]*\(FK CONSTRAINT\|EVENT TRIGGER\) /,$'

# load_database LISTER COPIER OPTION...: into an empty database that no client can use yet. "LISTER SECTION" prints the
# table of contents, and COPIER loads the rows. The functions stay confined until the caller runs release_functions.
load_database() {
  local jobs mode
  jobs=$(nproc)
  jobs=--jobs=$((jobs < 4 ? jobs : 4))
  "$1" pre-data | restore_entries "${@:3}" &&
    { print_confinement all && echo "$SUSPEND_CHECKS_SQL"; } | target_script &&
    "$2" || return
  release_functions && mode=$(confinement_for '') &&
    { echo "$RESUME_CHECKS_SQL" && print_confinement "$mode"; } | target_script &&
    "$1" post-data | sed "${AFTER_INDEXES}d" | restore_entries "$jobs" "${@:3}" &&
    target_script <<<ANALYZE || return
  release_functions && print_confinement all | target_script &&
    "$1" post-data | sed -n "${AFTER_INDEXES}p" | restore_entries "$jobs" "${@:3}"
}

# refresh_view NAME: a superuser's function might need privileges that its stand-in lacks.
refresh_view() {
  local statement="REFRESH MATERIALIZED VIEW $1; ANALYZE $1" mode
  mode=$(confinement_for "$1") || return
  run_confined "$statement" "$mode" || { [ "$mode" = all ] && run_confined "$statement" users; }
}

# refresh_views REPORTER COMMAND...: "COMMAND NAME" refreshes a view. A view may be based on a later one, so those that
# fail are tried again for as long as others succeed. "REPORTER NAME ERROR" is called for each that remains.
refresh_views() {
  local views view failed errors number
  mapfile -d '' -t views <"$load_directory/views"
  while [ ${#views[@]} != 0 ]; do
    failed=() errors=()
    for view in "${views[@]}"; do
      "${@:2}" "$view" >/dev/null 2>"$load_directory/errors" || failed+=("$view") errors+=("$(<"$load_directory/errors")")
    done
    [ ${#failed[@]} != ${#views[@]} ] || break
    views=("${failed[@]}")
  done
  for number in "${!views[@]}"; do
    "$1" "${views[number]}" "${errors[number]}"
  done
}
