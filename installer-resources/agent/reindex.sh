# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# During a system upgrade, the nodes can sort text differently. Whichever node starts the database, and for whatever
# reason, first rebuilds the indexes that other libraries have sorted. No client can reach the server meanwhile.

# This leaves time for the real start within the timeout of "op start".
readonly REINDEX_SECONDS=3000
readonly REINDEX_DIRECTORY=$SOCKET_DIRECTORY/futago-reindex
readonly REINDEX_LOG=$DATA/futago-reindex.log

# Its first line sets :files. A rebuilt index has another file.
readonly LIST_STATEMENTS="SELECT format('\\set files %s', array_agg(pg_relation_filenode(id))) FROM unnest(:'indexes'::oid[]) id
    HAVING count(*) > 0;
  SELECT format('REINDEX INDEX %s;', id::regclass) FROM unnest(:'indexes'::oid[]) id"
# The planner ignores an invalid index, so one that cannot be rebuilt neither stops the database nor misleads a query.
readonly INVALIDATE_REMAINING="UPDATE pg_index SET indisvalid = false WHERE pg_relation_filenode(indexrelid) = ANY (:'files'::oid[])
  RETURNING format('%s in the database %s was not rebuilt, and is now invalid', indexrelid::regclass, current_database())"

# WAL archiving stays on. Without worker processes, the jobs of extensions do not run.
start_private_server() {
  local options
  printf -v options -- '-c %s ' "unix_socket_directories=$REINDEX_DIRECTORY" "hba_file=$REINDEX_DIRECTORY/hba" \
    listen_addresses= ssl=off autovacuum=off max_worker_processes=0 max_logical_replication_workers=0 synchronous_standby_names=
  rm -f "$START_LOG"
  as_postgres 60 install -d -m 700 "$REINDEX_DIRECTORY" &&
    as_postgres 60 tee "$REINDEX_DIRECTORY/hba" <<<'local all postgres trust' >/dev/null &&
    server_options="-p $PRIVATE_PORT $options" launch "$START_LOG" "${WITHOUT_PAM[@]}"
}

stop_private_server() {
  find_postmaster
  read_uptime
  ! postmaster_is_alive || shut_down "$IDLE_SECONDS" $((now + SHUTDOWN_SECONDS))
  read_uptime
  kill_server $((now + STOP_SECONDS))
}

# private_sql SECONDS [OPTION...]: runs standard input in $database. $inherited names a setting to leave as it is.
private_sql() (
  local version
  read -r version <"$DATA/PG_VERSION" || exit
  superuser_environment "$version" lock_timeout=10s
  [ -z "${inherited:-}" ] || superuser_inherit "$inherited"
  PGDATABASE=$database exec_as_postgres "$1" "$PROGRAMS/psql" -XAtqw -h "$REINDEX_DIRECTORY" -p "$PRIVATE_PORT" \
    -v "libc=$libc" -v "icu=$icu" "${@:2}"
)

log_reindexing() {
  as_postgres $((REINDEX_SECONDS + 600)) tee -a "$REINDEX_LOG" >/dev/null
}

# Sets databases and statements, and changes nothing.
plan_reindexing() {
  local database names name
  for database in postgres template1; do
    names=$(private_sql 60 -c "SELECT translate(encode(convert_to(datname, 'UTF8'), 'base64'), E'\\n', '')
      FROM pg_database WHERE datallowconn AND datconnlimit <> -2") && break
  done
  [ -n "$names" ] || return
  for name in $names; do
    IFS= read -r -d '' database < <(base64 -d <<<"$name")
    databases+=("$database")
    statements+=("$(private_sql 600 -v ON_ERROR_STOP=1 -f "$PARTS/collated-indexes.sql" -f - <<<"$LIST_STATEMENTS")") || return
  done
}

# reindex_database STATEMENTS: an index's function can rely on the usual search path.
reindex_database() {
  local remaining=$((REINDEX_SECONDS - SECONDS)) set_files=${1%%$'\n'*} invalid
  [ -n "$1" ] || return 0
  ((remaining <= 0)) || inherited=search_path private_sql "$remaining" <<<"$1" 2>&1 | log_reindexing
  invalid=$(private_sql 300 -v ON_ERROR_STOP=1 <<END
SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity WHERE backend_type = 'client backend' AND pid <> pg_backend_pid() \\gset
$set_files
$INVALIDATE_REMAINING
END
  ) || return
  [ -z "$invalid" ] || { log_reindexing <<<"$invalid"; echo "$invalid" >&2; }
}

# record_collations LINES
record_collations() {
  as_postgres 60 tee "$DATA/$COLLATION_RECORD" <<<"$1" >/dev/null && sync "$DATA/$COLLATION_RECORD" "$DATA"
}

# reindex_all CURRENT UNCHANGED: until the first index changes, the peer can take over without rebuilding anything.
reindex_all() {
  local databases=() statements=() database i libc=true icu=true
  [[ $2 != *libc* ]] || libc=false
  [[ $2 != *icu* ]] || icu=false
  plan_reindexing && record_collations "$2" || return
  echo "$(date '+%F %T %Z'): rebuilding the indexes for ${1//$'\n'/, }" | log_reindexing
  for i in "${!databases[@]}"; do
    database=${databases[i]}
    reindex_database "${statements[i]}" || return
    private_sql 300 -f "$PARTS/refresh-collations.sql" 2>&1 | log_reindexing
  done
  record_collations "$1"
}

rebuild_collated_indexes() {
  local current unchanged status
  [ -e "${DATA%/*}/$COLLATION_WATCH" ] || return 0
  current=$(collation_versions "$PROGRAMS") || return
  unchanged=$(as_postgres 60 grep -sxF -e "$current" "$DATA/$COLLATION_RECORD")
  [ "$unchanged" != "$current" ] || return 0
  start_private_server && reindex_all "$current" "$unchanged"
  status=$?
  stop_private_server && return "$status"
}
