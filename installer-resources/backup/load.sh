# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# What every load into the live database shares: the check of free space, the floor, and the row counts.

readonly LOADER_NAME=futago-restore SHRINK_TOLERANCE_BYTES=$((8 * 1024 * 1024))

# The tables that hold the user's rows.
readonly USER_TABLES="SELECT oid FROM pg_class c WHERE relkind = 'r' AND relpersistence <> 't' AND oid >= 16384
  AND relnamespace <> 'information_schema'::regnamespace
  AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = c.oid AND deptype = 'e')"

in_copy() {
  PGHOST=$own/copy "$@"
}

# shellcheck disable=SC2034 # What library/loader.sh needs.
load_directory=$own/copy function_runner=futago_restore_functions

source_sql() {
  in_copy sql "$@"
}

target_script() {
  psql -XAtqw -v ON_ERROR_STOP=1
}

# PostGIS adds its schemas to the search path that the session began with. pg_restore itself does not use that path.
# The script of a later pg_restore has to be adapted to this server.
target_restore() {
  local -x PGOPTIONS=" $PGOPTIONS"
  superuser_inherit search_path
  if is_copy_newer; then
    pg_restore --file=- "$@" | keeping_settings | without_locale_provider | target_script
  else
    pg_restore --exit-on-error --dbname= "$@"
  fi
}

# Before PostgreSQL 15, every database uses the C library, and there is no clause that says so.
without_locale_provider() {
  if (($(<"$data/PG_VERSION") < 15)); then
    sed '1,40s/^\(CREATE DATABASE futago_half_.*\) LOCALE_PROVIDER = libc /\1 /'
  else
    cat
  fi
}

# After the rollback of an upgrade.
is_copy_newer() {
  (($(<"$own/copy/data/PG_VERSION") > $(<"$data/PG_VERSION")))
}

# plan_restore QUERY
plan_restore() {
  local path
  path=$(in_copy sql "SELECT setting FROM pg_file_settings WHERE name = 'search_path' ORDER BY seqno DESC LIMIT 1") &&
    plan_load "$1" "$path" || return
  # The queries on the copy must not inline a function that needs a search path. The dump takes this setting along.
  in_copy sql "SET session_replication_role = replica; $(variable functions "$(<"$own/copy/functions")")
    SELECT format('ALTER FUNCTION %s SET search_path = $PLACEHOLDER_PATH', p.oid::regprocedure)
    FROM pg_proc p JOIN pg_namespace n ON n.oid = pronamespace
      JOIN json_to_recordset(:'functions') listed (nspname name, proname name) USING (nspname, proname)
    WHERE prokind = 'f' AND prosrc <> '' AND proconfig IS NULL AND prolang = (SELECT oid FROM pg_language WHERE lanname = 'sql') \\gexec"
}

# suffixed EXPRESSION: SQL for that name with :'suffix' appended, within PostgreSQL's 63 bytes. A name that has to be
# shortened gets a hash, so that it stays distinct.
suffixed() {
  echo "(SELECT shortened FROM generate_series(63, 1, -1) n,
      concat(left($1, n), CASE WHEN n < length($1) THEN '_' || left(md5($1), 4) END, :'suffix') shortened
    WHERE octet_length(shortened) < 64 ORDER BY n DESC LIMIT 1)"
}

# in_server_encoding COMMAND...: converting to UTF-8 and back would change or reject some characters.
in_server_encoding() {
  local encoding
  encoding=$(in_copy sql 'SHOW server_encoding') || return
  PGCLIENTENCODING=$encoding "$@"
}

has_database() {
  local count
  count=$(server_sql "SELECT count(*) FROM pg_database WHERE datname = :'name' AND datconnlimit <> -2" -v "name=$1") ||
    fail_with not-here
  [ "$count" = 1 ]
}

# load_from_copy COMMAND...: a load that is killed cannot clean up, and the server would finish its last statement.
load_from_copy() {
  local interruption watcher_database
  need_database
  lock_for_restore
  supervise "$own/copy" "$@" && return
  [ "$interruption" != not-here ] || fail_with not-here
  [ "$interruption" = no-room ] || exit 1
  watcher_database=$(maintenance_database) && stop_load && drop_unfinished_databases >/dev/null
  [ ! -L "$own/copy" ] || interruption='live-room'
  remove_copy "$own/copy"
  fail_with "$interruption" "$own/copy"
}

# need_copy_of DATABASE
need_copy_of() {
  { [ -e "$own/copy/ready" ] && cd "$own/copy"; } || fail_with no-copy "$own/copy"
  need_login
  (($(<"$own/copy/data/PG_VERSION") >= $(<"$data/PG_VERSION"))) || connect_as_version_of "$own/copy/data"
  ! is_copy_newer || { use_programs_of "$own/copy/data" && connect_as_version_of "$data"; }
  in_copy has_database "$1" || fail_with no-table "$1"
}

# allows_connections DATABASE
allows_connections() {
  [ "$(server_sql "SELECT datallowconn FROM pg_database WHERE datname = :'name'" -v "name=$1")" = t ]
}

# open_in_copy DATABASE: it may have been closed at the time of the backup.
open_in_copy() {
  in_copy allows_connections "$1" && return
  consume_copy
  in_copy alter_database "$1" 'ALLOW_CONNECTIONS true' || exit
}

# A load changes the copy to suit it, so the next restore makes a new one.
consume_copy() {
  rm -f "$own/copy/ready" || exit
}

# need_space_for BYTES: a load writes the data once as files and once as WAL, which is recycled at max_wal_size.
need_space_for() {
  local wal floor free needed
  wal=$(server_sql "SELECT least($1, pg_size_bytes(current_setting('max_wal_size')))") || fail_with not-here
  await_growth "$mount" $(($1 + wal))
  floor=$(floor_bytes "$data") && free=$(free_bytes "$data") || exit
  needed=$(($1 + wal + floor))
  ((free > needed)) || fail_with live-room "$mount: $((needed >> 20)) MiB needed, $((free >> 20)) MiB free"
}

# Every moment counts, so the database for this session is chosen before the load starts.
stop_load() {
  PGDATABASE=$watcher_database sql "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = '$LOADER_NAME'" >/dev/null
}

# watch_free_space PID: while that process runs, ends the load as soon as a file system reaches its floor.
watch_free_space() {
  local -A floors=()
  local directory lowest free
  for directory in "$data" "$data/pg_wal/" "$data"/pg_tblspc/*/; do
    floors[$directory]=$(floor_bytes "$directory")
    # A tablespace that is already below its floor stops the load only if it keeps shrinking.
    lowest=$(($(free_bytes "$directory") - SHRINK_TOLERANCE_BYTES))
    ((floors[$directory] <= lowest)) || floors[$directory]=$lowest
  done
  while kill -0 "$1" 2>/dev/null; do
    while read -r free directory; do
      ((free < floors[$directory])) || continue
      echo "$directory" >"$own/copy/floor-reached"
      stop_load
    done < <(exec stat -f -c '%a*%S %n' "${!floors[@]}")
    sleep 0.1
  done
}

# guarded_load COMMAND...: its standard output is left in the file "loaded", and its errors in "errors".
guarded_load() {
  local loader watcher_database
  watcher_database=$(maintenance_database 2>"$own/copy/errors") || return
  rm -f "$own/copy/floor-reached"
  # The server would finish a running statement without its client, and without the floor.
  trap 'stop_load; exit 1' HUP INT TERM
  PGAPPNAME=$LOADER_NAME with_owner_styles "$@" >"$own/copy/loaded" 2>"$own/copy/errors" &
  loader=$!
  watch_free_space "$loader"
  wait "$loader"
}

# Reports why a guarded load has failed.
load_failed() {
  local errors
  errors=$(<"$own/copy/errors")
  [ ! -e "$own/copy/floor-reached" ] || fail_with live-room "$(<"$own/copy/floor-reached")"
  [[ $errors != *'lock timeout'* ]] || fail_with locked
  fail_with not-taken "$(gist "$errors")"
}

# count_rows QUERY: prints "ROWS TABLE" for the tables whose OIDs the query returns.
count_rows() {
  sql "SELECT format('SELECT count(*) || %L FROM ONLY %s', ' ' || translate(name, E'\\n\\r', '??'), name)
    FROM (SELECT oid::regclass::text COLLATE \"C\" FROM ($1) tables (oid)) names (name) ORDER BY name \\gexec"
}

# unlogged_tables QUERY: which of those tables are unlogged. They are empty in every restored copy.
unlogged_tables() {
  sql "SELECT oid::regclass FROM pg_class WHERE relpersistence = 'u' AND relkind = 'r' AND oid IN ($1) ORDER BY relname"
}

# report_rows SOURCE RESULT: both are the output of count_rows.
report_rows() {
  local source restored table
  while read -r source table && read -r -u 3 restored _; do
    [ -z "$table" ] || result rows "$table" "$source" "$restored"
  done <<<"$1" 3<<<"$2"
}

# Prints pg_restore's option for a copy whose tablespaces no longer all exist.
tablespace_option() {
  local names present
  names=$(in_copy server_sql 'SELECT array_agg(spcname) FROM pg_tablespace') || return
  present=$(server_sql "SELECT array_agg(spcname) @> :'names' FROM pg_tablespace" -v "names=$names") || return
  [ "$present" = t ] || echo --no-tablespaces
}

report_empty_view() {
  result view-not-refreshed "REFRESH MATERIALIZED VIEW $1" "$(gist "$2")"
}

# One that cannot be refreshed does not fail the whole restore.
refresh_materialized_views() {
  refresh_views report_empty_view guarded_load refresh_view
}
