# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Looks for corruption in the restored copy in $into. Only an error that means corruption counts as such. Any other
# error leaves one object unchecked. The findings are lines with tabs between their fields:
#   counted DATABASE TABLE ROWS | unlogged TABLES | corrupt OBJECT ERROR | not-checked OBJECT ERROR | other-collation INDEX

readonly MAXIMUM_REPORTED_OBJECTS=20
# PostgreSQL reports some corruption without the SQLSTATE XX001 or XX002, and a failed login comes without any.
# The text of a sound value can exceed the limit for an allocation, 1 GB, but only a negative length is reported as 10 GB
# or more.
readonly CORRUPTION_MESSAGES='invalid page in block|(missing|unexpected) chunk (number|size)|data is corrupt'\
'|could not (open file|read blocks? .* in file) "(base|global|pg_tblspc)/|could not access status of transaction'\
'|MultiXactId [0-9]+ (has not been created yet|does no longer exist)|invalid memory alloc request size [0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9]'

readonly DEFAULT_COLLATION=100

# SQL for the label of a row of pg_class.
readonly OBJECT_LABEL="regexp_replace(c.oid::regclass::text, '[[:cntrl:]]', '?', 'g')"

# run_checks QUERY: the query returns a kind, a label and a statement. Runs each statement, whatever became of the
# others, and prints "KIND LABEL SQLSTATE ROWS ERROR".
run_checks() {
  sql "SELECT format(\$\$%s;
      SELECT %L, %L, :'SQLSTATE', :ROW_COUNT, translate(:'LAST_ERROR_MESSAGE', E'\\t\\n\\r', '   ');\$\$, statement, kind, label)
    FROM ($1) checks (kind, label, statement)" | psql -XAtqw -F $'\t'
}

# Unlike a query, COPY does not plan, so it evaluates none of the expressions in the table's indexes and constraints.
# It also reads the values that are stored out of line.
read_tables() {
  run_checks "SELECT CASE WHEN c.oid IN ($USER_TABLES) THEN 'table' ELSE 'other' END, $OBJECT_LABEL,
      format(\$\$COPY %s TO '/dev/null' (ENCODING 'SQL_ASCII')\$\$,
        CASE relkind WHEN 'm' THEN format('(TABLE %s)', c.oid::regclass) ELSE c.oid::regclass::text END)
    FROM pg_class c WHERE relkind IN ('r', 'm') AND relispopulated AND relpersistence <> 't'
    ORDER BY c.oid::regclass::text COLLATE \"C\""
}

list_unlogged_tables() {
  local tables
  tables=$(unlogged_tables "$USER_TABLES") || return
  [ -z "$tables" ] || printf 'unlogged\t%s\n' "$(comma_separated <<<"$tables")"
}

# Prints the OIDs of the collations that another version of the C library or of ICU has sorted, as on the other node
# during a system upgrade. The second query fails before PostgreSQL 15, which records no version for a database.
outdated_collations() {
  sql "SELECT oid FROM pg_collation WHERE CASE WHEN oid IN (SELECT unnest(indcollation::oid[]) FROM pg_index)
      THEN collversion <> pg_collation_actual_version(oid) END;
    SELECT $DEFAULT_COLLATION FROM pg_database WHERE CASE WHEN datname = current_database()
      THEN datcollversion <> pg_database_collation_actual_version(oid) END" 2>/dev/null | paste -s -d ,
}

# Changes the copy. verify_heapam, which PostgreSQL 13 lacks, returns what it finds instead of raising an error.
run_amcheck() {
  local -x PGOPTIONS="$PGOPTIONS -c session_replication_role=replica"
  local outdated
  sql 'CREATE EXTENSION IF NOT EXISTS amcheck SCHEMA pg_catalog' || return
  outdated=$(outdated_collations)
  # An index can use the default collation without naming it, as for the strings inside jsonb.
  run_checks "SELECT CASE WHEN (indcollation::oid[] || $DEFAULT_COLLATION::oid) && '{$outdated}' THEN 'outdated' ELSE 'other' END,
      $OBJECT_LABEL, CASE proname
        WHEN 'bt_index_check' THEN format('SELECT %s.bt_index_check(%s, true)', pronamespace::regnamespace, c.oid)
        ELSE format(\$\$SELECT 'other', %L, 'XX001', 0, msg FROM %s.verify_heapam(%s, check_toast => true) LIMIT 1\$\$,
          $OBJECT_LABEL, pronamespace::regnamespace, c.oid) END
    FROM pg_class c JOIN pg_am am ON am.oid = relam LEFT JOIN pg_index ON indexrelid = c.oid,
      pg_proc p JOIN pg_depend ON classid = p.tableoid AND objid = p.oid AND deptype = 'e'
        JOIN pg_extension e ON e.oid = refobjid AND extname = 'amcheck'
    WHERE relpersistence <> 't' AND (
      proname = 'verify_heapam' AND amname = 'heap' AND relkind IN ('r', 'm', 't')
      OR proname = 'bt_index_check' AND pronargs = 2 AND amname = 'btree' AND relkind = 'i' AND indisvalid AND indisready)"
}

# Turns the output of the checks in $PGDATABASE into findings.
classify_checks() {
  DATABASE=${PGDATABASE//[[:cntrl:]]/?} awk -F '\t' -v OFS='\t' -v corruption="$CORRUPTION_MESSAGES" '
    BEGIN { database = ENVIRON["DATABASE"] }
    $1 == "unlogged" { print }
    NF < 5 { next }
    $3 == "00000" { if ($1 == "table") print "counted", database, $2, $4; next }
    $1 == "outdated" && $5 ~ /^(cross page )?(item order|high key) invariant violated/ { print "other-collation", database "." $2; next }
    {
      object = $1 == "database" ? database : database "." $2
      if (!seen[object]++) print ($3 ~ /^XX00[12]$/ || $5 ~ corruption ? "corrupt" : "not-checked"), object, $5
    }'
}

# check_database CHECK...
check_database() {
  local check
  for check; do
    with_owner_styles "$check" 2>"$into/errors" || printf 'database\t\t\t\t%s\n' "$(gist "$(tail -n 5 "$into/errors")")"
  done | classify_checks
}

check_closed_database() {
  alter_database "$PGDATABASE" 'ALLOW_CONNECTIONS true' && check_database "$@" &&
    alter_database "$PGDATABASE" 'ALLOW_CONNECTIONS false'
}

# check_copy CHECK...: runs those functions in each database, and writes the findings.
check_copy() {
  local -x PGHOST=$into
  local error
  if ! error=$(maintenance_database 2>&1); then
    printf 'database\t\t\t\t%s\n' "$(gist "$error")" | PGDATABASE='*' classify_checks >"$into/findings"
    return
  fi
  { for_each_database datallowconn check_database "$@" &&
    for_each_database 'NOT datallowconn' check_closed_database "$@"; } >"$into/findings"
}

# report_findings KIND
report_findings() {
  local fields count=0
  while IFS=$'\t' read -r -a fields; do
    [ "${fields[0]}" = "$1" ] || continue
    count=$((count + 1))
    [[ $1 == not-checked && $count -gt $MAXIMUM_REPORTED_OBJECTS ]] || result "${fields[@]}"
  done <"$into/findings"
  [[ $1 != not-checked || $count -le $MAXIMUM_REPORTED_OBJECTS ]] ||
    result more-not-checked $((count - MAXIMUM_REPORTED_OBJECTS))
}

# Prints the corrupt objects and their errors on one line, or nothing.
describe_corruption() {
  awk -F '\t' -v maximum="$MAXIMUM_REPORTED_OBJECTS" '
    $1 == "corrupt" && ++count <= maximum { printf "%s%s: %s", (count > 1 ? "; " : ""), $2, $3 }
    END { if (count > maximum) printf "; +%d", count - maximum }' "$into/findings"
}
