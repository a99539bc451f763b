# shellcheck shell=bash
# shellcheck disable=SC2154 # futago-upgrade.sh and common.sh set the variables.
# What Futago needs in order to propose an upgrade. Nothing here changes a database.

# An empty data directory and the WAL that pg_upgrade writes.
readonly OVERHEAD_BYTES=$((192 * 1024 * 1024))
# The extensions that are no longer part of PostgreSQL 17.
readonly REMOVED_EXTENSIONS="'adminpack', 'old_snapshot'"
# Each with the first version that does not have it. The new server itself finds any others, once it is installed.
readonly REMOVED_SETTINGS="('operator_precedence_warning', 14), ('vacuum_cleanup_index_scale_factor', 14),
  ('stats_temp_directory', 15), ('force_parallel_mode', 16), ('promote_trigger_file', 16), ('vacuum_defer_cleanup_age', 16),
  ('db_user_namespace', 17), ('old_snapshot_threshold', 17), ('trace_recovery_messages', 17)"

bytes_in() {
  du -sbx --exclude=pg_wal "$1" 2>/dev/null | awk '{ bytes = $1 } END { printf "%.0f\n", bytes }'
}

# kept_since NAME: when that data was taken out of service. Earlier releases left only the time of its last shutdown.
kept_since() {
  grep -sx '[0-9]\+' "$upgrade/$1.since" || stat -c %Y "$upgrade/$1/global/pg_control"
}

# Needs no running server.
root_state() {
  local name version seconds
  is_mounted || fail_with no-database
  result version "$(version_of "$data")"
  for name in previous discarded; do
    [ ! -d "$upgrade/$name" ] ||
      result "$name" "$(version_of "$upgrade/$name")" "$(bytes_in "$upgrade/$name")" "$(kept_since "$name")"
  done
  [ ! -e "$upgrade/unfinished" ] || result unfinished "$(<"$upgrade/unfinished")"
  [ ! -e "$upgrade/backed-up" ] || result backed-up
  if read -r version seconds 2>/dev/null <"$upgrade/rehearsed"; then
    result rehearsed "$version" "$seconds" $(($(date +%s) - $(stat -c %Y "$upgrade/rehearsed")))
  fi
  ! is_running || result running "$(<"$status/mode")"
  echo end
}

server_obstacles() {
  sql "SELECT 'tablespace', spcname::text FROM pg_tablespace WHERE oid >= 16384
    UNION ALL SELECT 'slot', slot_name::text FROM pg_replication_slots WHERE NOT temporary
    UNION ALL SELECT 'subscription', subname::text FROM pg_subscription
    UNION ALL SELECT 'prepared', gid FROM pg_prepared_xacts
    UNION ALL SELECT CASE WHEN datconnlimit = -2 THEN 'invalid-database' ELSE 'closed' END, datname::text FROM pg_database
      WHERE datconnlimit = -2 OR NOT datallowconn AND datname <> 'template0'
    UNION ALL SELECT 'open-template', datname::text FROM pg_database WHERE datallowconn AND datname = 'template0'
    UNION ALL SELECT DISTINCT 'setting', removed.name FROM (VALUES $REMOVED_SETTINGS) removed (name, version)
      JOIN (SELECT name FROM pg_file_settings UNION SELECT split_part(unnest(setconfig), '=', 1) FROM pg_db_role_setting) used
        ON lower(used.name) = removed.name
      WHERE version <= $new_version" | results obstacle
}

# pg_upgrade keeps the files, but the values of these types refer to OIDs that it does not keep, or changed their format.
database_obstacles() {
  sql "WITH RECURSIVE types (oid) AS (
      SELECT oid FROM pg_type WHERE typnamespace = 'pg_catalog'::regnamespace
        AND (typname ~ '^reg(collation|config|dictionary|namespace|oper|operator|proc|procedure)\$'
          OR typname = 'aclitem' AND $old_version < 16 AND $new_version >= 16)
      UNION SELECT t.oid FROM pg_type t, types WHERE types.oid IN (typbasetype, typelem)
        OR EXISTS (SELECT FROM pg_attribute WHERE attrelid = typrelid AND atttypid = types.oid AND NOT attisdropped))
    SELECT 'column', current_database(), c.oid::regclass || '.' || quote_ident(attname), atttypid::regtype::text
    FROM pg_attribute JOIN pg_class c ON c.oid = attrelid
    WHERE atttypid IN (TABLE types) AND NOT attisdropped AND relkind IN ('r', 'm', 'i') AND c.oid >= 16384 AND relpersistence <> 't'
    UNION ALL SELECT 'invalid-index', current_database(), indexrelid::regclass::text, ''
    FROM pg_index JOIN pg_class c ON c.oid = indexrelid WHERE relkind = 'i' AND indisready AND NOT indisvalid
    UNION ALL SELECT 'removed-extension', current_database(), extname::text, '' FROM pg_extension
    WHERE extname IN ($REMOVED_EXTENSIONS) AND $new_version >= 17" | results obstacle
}

# This session has that search path too. ANALYZE calls the index functions with the owner's privileges, and the error
# at the end undoes it.
search_path_obstacles() {
  try_each "SELECT DISTINCT indrelid::regclass, format('DO %L', format(\$\$BEGIN
        SET LOCAL lock_timeout = '3s'; SET LOCAL default_statistics_target = 1; ANALYZE %s; RAISE 'undo'; END\$\$, indrelid::regclass))
      FROM pg_index JOIN pg_depend ON classid = 'pg_class'::regclass AND objid = indexrelid
      WHERE refclassid = 'pg_proc'::regclass AND refobjid >= 16384" |
    { grep -aE "$NOT_FOUND_STATES" || :; } | cut -f 2- | results obstacle search-path
}

list_extensions() {
  sql "SELECT extname FROM pg_extension WHERE extname NOT IN ($REMOVED_EXTENSIONS) OR $new_version < 17
    UNION SELECT 'pg_stat_statements' WHERE current_setting('shared_preload_libraries') ~ 'pg_stat_statements'" | results extension
}

# The new server reads the live configuration, and exits before it looks at the data.
rejected_settings() {
  local complaints
  complaints=$(program "$new_version" postgres -D "$data" -c lc_messages=C -C port 2>&1) && return
  sed -n 's/.*unrecognized configuration parameter "\([^"]*\)".*/\1/p' <<<"$complaints" | grep . | results obstacle setting ||
    result obstacle configuration "$(sed -n 's/, near token .*//; s/.*\(LOG\|FATAL\): *//p' <<<"$complaints")"
}

space_obstacle() {
  local needed free
  needed=$(($(bytes_in "$data") * 11 / 10 + OVERHEAD_BYTES + $(floor_bytes "$mount")))
  # The next job deletes what an interrupted one has left.
  free=$(($(free_bytes "$mount") + $(bytes_in "$work") + $(bytes_in "$upgrade/next")))
  ((free >= needed)) || result obstacle space "$needed" "$free"
}

# obstacles VERSION
do_obstacles() {
  new_version=$1
  connect_to_live_server
  space_obstacle
  server_obstacles && for_each_database database_obstacles && for_each_database list_extensions || exit
  ! fixes_search_path || for_each_database search_path_obstacles || exit
  ! is_installed "$new_version" || rejected_settings
  echo end
}

count_changes() {
  sql "SELECT current_database(), sum(n_tup_ins + n_tup_upd + n_tup_del) FROM pg_stat_user_tables
    WHERE n_tup_ins + n_tup_upd + n_tup_del > 0 HAVING count(*) > 0" | results changed
}

# The statistics begin with the upgrade. A crash resets them, so the figures are a lower bound.
do_changes() {
  connect_to_live_server
  for_each_database count_changes && echo end
}

describe_collated_indexes() {
  sql "$COLLATED_INDEXES_SQL
    SELECT 'collated', current_database(), count(*), sum(pg_relation_size(id)), max(pg_relation_size(id))
      FROM unnest(:'indexes'::oid[]) id HAVING count(*) > 0;
    SELECT 'invalid', current_database(), indexrelid::regclass FROM pg_index JOIN pg_class c ON c.oid = indexrelid
      WHERE relkind = 'i' AND indisready AND NOT indisvalid;
    SELECT DISTINCT 'partitioned', current_database(), partrelid::regclass
      FROM pg_partitioned_table JOIN pg_collation l ON l.oid = ANY (partcollation::oid[]), pg_database d
      WHERE partstrat = 'r' AND datname = current_database()
        AND CASE CASE collprovider WHEN 'd' THEN to_jsonb(d) ->> 'datlocprovider' ELSE collprovider::text END WHEN 'i' THEN :icu
          ELSE CASE collprovider WHEN 'd' THEN datcollate ELSE collcollate END !~ '^(C|POSIX)(\\.|\$)' END" \
    -v libc=true -v "icu=$1" | results index
}

# What a system upgrade affects. It keeps Debian's server, but replaces PGDG's with one that uses another ICU.
do_collations() {
  local icu=false
  connect_to_live_server
  [[ $(program "$old_version" postgres --version) != *pgdg* ]] || icu=true
  result free "$(room_bytes "$mount")"
  sql "SELECT datname FROM pg_database WHERE NOT datallowconn AND datname <> 'template0'" | results closed &&
    for_each_database describe_collated_indexes "$icu" && echo end
}
