# shellcheck shell=bash
# shellcheck disable=SC2154 # The other parts of the agent set the variables.
# Written by Futago, the same on both nodes. To undo: futago remove.
# During a system upgrade, the nodes can sort text differently. Whichever node starts the database, and for whatever
# reason, first checks the indexes that other libraries have sorted, and rebuilds those that are not known to be in
# order. No client can reach the server meanwhile.

# These leave time for the real start within the timeout of "op start".
readonly CHECK_SECONDS=2000 REINDEX_SECONDS=3000
# A large database must not use up the time of the small ones after it.
readonly LEAST_CHECK_SECONDS=10
read_uptime
readonly CHECK_DEADLINE=$((now + CHECK_SECONDS)) REINDEX_DEADLINE=$((now + REINDEX_SECONDS))
readonly REINDEX_DIRECTORY=$SOCKET_DIRECTORY/futago-reindex
readonly REINDEX_LOG=$DATA/futago-reindex.log

# Prints the command that sets :files. A rebuilt index has another file.
readonly LIST_FILES="SELECT format('\\set files %s', array_agg(pg_relation_filenode(id))) FROM unnest(:'indexes'::oid[]) id
  HAVING count(*) > 0"
# Prints the files whose order is still right. Only an expression can give other entries for the rows. No check finds
# the entries that a condition now excludes. A prepared transaction blocks the thorough check, and a rebuild too.
readonly CHECK_INDEXES="BEGIN; SET LOCAL session_replication_role = replica;
  CREATE EXTENSION IF NOT EXISTS amcheck SCHEMA pg_catalog;
  SELECT format('SELECT %s FROM %s.%s(%s, %L)', relfilenode, extnamespace::regnamespace,
      CASE WHEN is_locked THEN 'bt_index_check' ELSE 'bt_index_parent_check' END, c.oid, indexprs IS NOT NULL)
    FROM pg_class c JOIN pg_index ON indexrelid = c.oid, pg_extension,
      LATERAL (SELECT indrelid IN (SELECT relation FROM pg_locks WHERE pid IS NULL AND mode ~ 'Exclusive') IS TRUE) l (is_locked)
    WHERE extname = 'amcheck' AND relfilenode = ANY (:'files'::oid[]) AND indpred IS NULL ORDER BY relpages \\gexec
  ROLLBACK"
readonly LIST_REBUILDS="SELECT format('REINDEX INDEX %s;', oid::regclass) FROM pg_class
  WHERE relfilenode = ANY (:'files'::oid[]) AND relfilenode <> ALL (:'sound'::oid[]) ORDER BY array_position(:'files'::oid[], relfilenode)"
# The planner ignores an invalid index, so one that might be wrong neither stops the database nor misleads a query.
readonly INVALIDATE_REMAINING="UPDATE pg_index SET indisvalid = false FROM pg_class c
  WHERE c.oid = indexrelid AND relfilenode = ANY (:'files'::oid[]) AND relfilenode <> ALL (:'sound'::oid[])
  RETURNING format('%s in the database %s was not rebuilt, and is now invalid', indexrelid::regclass, current_database())"

# WAL archiving stays on.
start_reindexing_server() {
  local options
  options=$(private_server_options "$(<"$DATA/PG_VERSION")" "$REINDEX_DIRECTORY" "$PRIVATE_PORT" \
    "hba_file=$REINDEX_DIRECTORY/hba" ssl=off)
  rm -f "$START_LOG"
  as_postgres 60 install -d -m 700 "$REINDEX_DIRECTORY" &&
    as_postgres 60 tee "$REINDEX_DIRECTORY/hba" <<<'local all postgres trust' >/dev/null &&
    server_options=$options launch "$START_LOG" "${WITHOUT_PAM[@]}"
}

stop_private_server() {
  find_postmaster
  read_uptime
  ! postmaster_is_alive || shut_down "$IDLE_SECONDS" $((now + SHUTDOWN_SECONDS))
  read_uptime
  kill_server $((now + STOP_SECONDS))
}

# private_sql SECONDS [OPTION...]: runs standard input in $database. The settings in $inherited stay as they are. Only a
# prepared transaction can hold a lock, so waiting would not help. No encoding is converted, so any name works.
private_sql() (
  local version setting
  read -r version <"$DATA/PG_VERSION" || exit
  superuser_environment "$version" lock_timeout=200ms
  for setting in ${inherited:-}; do superuser_inherit "$setting"; done
  PGDATABASE=$database PGCLIENTENCODING=SQL_ASCII exec_as_postgres "$1" "$PROGRAMS/psql" -XAtqw \
    -h "$REINDEX_DIRECTORY" -p "$PRIVATE_PORT" -v "libc=$libc" -v "icu=$icu" "${@:2}"
)

log_reindexing() {
  as_postgres $((REINDEX_SECONDS + 600)) tee -a "$REINDEX_LOG" >/dev/null
}

# Sets first_database, databases and variables, and changes nothing.
# One database that fails must not keep the others down.
plan_reindexing() {
  local database names name list
  for database in postgres template1; do
    names=$(private_sql 60 -c "SELECT translate(encode(convert_to(datname, 'SQL_ASCII'), 'base64'), E'\\n', '')
      FROM pg_database WHERE datallowconn AND datconnlimit <> -2") && break
  done
  [ -n "$names" ] || return
  first_database=$database
  for name in $names; do
    IFS= read -r -d '' database < <(base64 -d <<<"$name")
    if list=$(private_sql 600 -v ON_ERROR_STOP=1 -f "$PARTS/collated-indexes.sql" -f - <<<"$LIST_FILES"); then
      databases+=("$database") variables+=("$list")
    else
      is_complete=false
      log_reindexing <<<"The indexes of the database $database could not be listed. The next start tries again."
    fi
  done
}

# Ends a statement that has outlived its time limit, and recovers from a crash.
reset_private_server() {
  private_sql 60 -c "SELECT pg_terminate_backend(pid) FROM pg_stat_activity
    WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()" >/dev/null || start_reindexing_server
}

# check_database NUMBER: adds :sound to its variables. An index's function can depend on the settings that clients get.
check_database() {
  local database=${databases[$1]} seconds sound
  [ -n "${variables[$1]}" ] || return 0
  read_uptime
  seconds=$((CHECK_DEADLINE - now > LEAST_CHECK_SECONDS ? CHECK_DEADLINE - now : LEAST_CHECK_SECONDS))
  sound=$(inherited='DateStyle IntervalStyle' private_sql "$seconds" -v ON_ERROR_ROLLBACK=on \
    <<<"${variables[$1]}"$'\n'"$CHECK_INDEXES" 2>/dev/null) || reset_private_server || return
  variables[$1]+=$'\n'"\\set sound {${sound//$'\n'/,}}"$'\n'
}

# reindex_database VARIABLES
reindex_database() {
  local statements invalid
  [ -n "$1" ] || return 0
  statements=$(private_sql 60 -v ON_ERROR_STOP=1 <<<"$1$LIST_REBUILDS") || return
  [ -n "$statements" ] || return 0
  read_uptime
  if ((now < REINDEX_DEADLINE)); then
    inherited='search_path DateStyle IntervalStyle' private_sql $((REINDEX_DEADLINE - now)) <<<"$statements" 2>&1 | log_reindexing
    reset_private_server || return
  fi
  invalid=$(private_sql 60 -v ON_ERROR_STOP=1 <<<"$1$INVALIDATE_REMAINING") || return
  [ -z "$invalid" ] || { log_reindexing <<<"$invalid"; echo "$invalid" >&2; }
}

# record_collations LINES
record_collations() {
  database=$first_database private_sql 60 -v "record=$1" <<<"$WRITE_COLLATION_COPY" 2>&1 | log_reindexing
  as_postgres 60 tee "$DATA/$COLLATION_RECORD" <<<"$1" >/dev/null && sync -d "$DATA/$COLLATION_RECORD" "$DATA"
}

# reindex_all CURRENT UNCHANGED: until the first index changes, the peer can take over without rebuilding anything.
reindex_all() {
  local databases=() variables=() first_database database i libc=true icu=true is_complete=true
  [[ $2 != *libc* ]] || libc=false
  [[ $2 != *icu* ]] || icu=false
  plan_reindexing || return
  for i in "${!databases[@]}"; do
    check_database "$i" || return
  done
  record_collations "$2" || return
  echo "$(date '+%F %T %Z'): rebuilding the indexes for ${1//$'\n'/, }" | log_reindexing
  for i in "${!databases[@]}"; do
    database=${databases[i]}
    reindex_database "${variables[i]}" || return
    private_sql 300 -f "$PARTS/refresh-collations.sql" 2>&1 | log_reindexing
  done
  ! $is_complete || record_collations "$1"
}

rebuild_collated_indexes() {
  local current unchanged status
  [ -e "$DATA/$COLLATION_RECORD" ] || return 0
  current=$(collation_versions "$PROGRAMS") || return
  unchanged=$(as_postgres 60 grep -sxF -e "$current" "$DATA/$COLLATION_RECORD")
  [ "$unchanged" != "$current" ] || return 0
  start_reindexing_server && reindex_all "$current" "$unchanged"
  status=$?
  stop_private_server && return "$status"
}
