# shellcheck shell=bash
# shellcheck disable=SC2154 # The other parts of the agent set the variables.
# Written by Futago, the same on both nodes. To undo: futago remove.
# During a system upgrade, the nodes can sort text differently. Whichever node starts the database, and for whatever
# reason, first rebuilds the indexes that other libraries have sorted. No client can reach the server meanwhile.

# These leave time for the real start within the timeout of "op start".
readonly REINDEX_SECONDS=3000 CHECK_SECONDS=240
read_uptime
readonly REINDEX_DEADLINE=$((now + REINDEX_SECONDS))
readonly REINDEX_DIRECTORY=$SOCKET_DIRECTORY/futago-reindex
readonly REINDEX_LOG=$DATA/futago-reindex.log

# Its first line sets :files. A rebuilt index has another file.
readonly LIST_STATEMENTS="SELECT format('\\set files %s', array_agg(pg_relation_filenode(id))) FROM unnest(:'indexes'::oid[]) id
    HAVING count(*) > 0;
  SELECT format('REINDEX INDEX %s;', id::regclass) FROM unnest(:'indexes'::oid[]) id"
# A prepared transaction blocks a rebuild, but not this check. It prints the files whose order is still right.
readonly CHECK_REMAINING="BEGIN;
  SELECT 'CREATE EXTENSION IF NOT EXISTS amcheck SCHEMA pg_catalog'
    FROM pg_class WHERE relfilenode = ANY (:'files'::oid[]) LIMIT 1 \\gexec
  SELECT format('SELECT %s FROM %s.bt_index_check(%s, true)', relfilenode, extnamespace::regnamespace, c.oid)
    FROM pg_class c, pg_extension WHERE extname = 'amcheck' AND relfilenode = ANY (:'files'::oid[]) ORDER BY relpages \\gexec
  ROLLBACK"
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

# Sets databases and statements, and changes nothing. One database that fails must not keep the others down.
plan_reindexing() {
  local database names name list
  for database in postgres template1; do
    names=$(private_sql 60 -c "SELECT translate(encode(convert_to(datname, 'SQL_ASCII'), 'base64'), E'\\n', '')
      FROM pg_database WHERE datallowconn AND datconnlimit <> -2") && break
  done
  [ -n "$names" ] || return
  for name in $names; do
    IFS= read -r -d '' database < <(base64 -d <<<"$name")
    if list=$(private_sql 600 -v ON_ERROR_STOP=1 -f "$PARTS/collated-indexes.sql" -f - <<<"$LIST_STATEMENTS"); then
      databases+=("$database") statements+=("$list")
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

# reindex_database STATEMENTS: an index's function can depend on the settings that clients get.
reindex_database() {
  read_uptime
  local remaining=$((REINDEX_DEADLINE - now)) set_files=${1%%$'\n'*} styles='DateStyle IntervalStyle' sound='' invalid
  [ -n "$1" ] || return 0
  if ((remaining > 0)); then
    inherited="search_path $styles" private_sql "$remaining" <<<"$1" 2>&1 | log_reindexing
    reset_private_server || return
    sound=$(inherited=$styles private_sql "$CHECK_SECONDS" -v ON_ERROR_ROLLBACK=on <<<"$set_files"$'\n'"$CHECK_REMAINING" 2>/dev/null) ||
      reset_private_server || return
  fi
  invalid=$(private_sql 60 -v ON_ERROR_STOP=1 -v "sound={${sound//$'\n'/,}}" <<<"$set_files"$'\n'"$INVALIDATE_REMAINING") || return
  [ -z "$invalid" ] || { log_reindexing <<<"$invalid"; echo "$invalid" >&2; }
}

# record_collations LINES
record_collations() {
  as_postgres 60 tee "$DATA/$COLLATION_RECORD" <<<"$1" >/dev/null && sync "$DATA/$COLLATION_RECORD" "$DATA"
}

# reindex_all CURRENT UNCHANGED: until the first index changes, the peer can take over without rebuilding anything.
reindex_all() {
  local databases=() statements=() database i libc=true icu=true is_complete=true
  [[ $2 != *libc* ]] || libc=false
  [[ $2 != *icu* ]] || icu=false
  plan_reindexing && record_collations "$2" || return
  echo "$(date '+%F %T %Z'): rebuilding the indexes for ${1//$'\n'/, }" | log_reindexing
  for i in "${!databases[@]}"; do
    database=${databases[i]}
    reindex_database "${statements[i]}" || return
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
