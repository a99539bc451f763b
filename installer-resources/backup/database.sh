# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Restores one database from the copy into the live server. It gets its name only when it is complete.

readonly ALL_RELATIONS="SELECT oid FROM pg_class WHERE oid >= 16384 AND relkind IN ('r', 'p', 'm')"

rename_database() {
  alter_database "$1" 'RENAME TO :"new"' -v "new=$2"
}

# Drops what an interrupted load has left. Needs the restore lock.
drop_unfinished_databases() {
  local names name
  names=$(server_sql "SELECT datname FROM pg_database WHERE datname ~ '^futago_half_[0-9]+_[0-9]+\$'") || return
  for name in $names; do
    PGDATABASE=$(maintenance_database "$name") sql "DROP DATABASE $name WITH (FORCE)" || return
    result unfinished-dropped "$name"
  done
  server_sql "DROP ROLE IF EXISTS $function_runner" && rm -f "$notes/loading"
}

# The timer calls this, because a failover can have interrupted a load.
do_drop_abandoned() {
  exec 9>"$own/restore.lock" && flock --nonblock 9 && drop_unfinished_databases
}

# The rows of pg_shdepend without whose role an object cannot come back: ownership and policies, but not privileges.
readonly NEEDS_ROLE="deptype IN ('o', 'r') AND classid <> 'pg_default_acl'::regclass"
readonly OWNING_ROLES="SELECT refobjid FROM pg_shdepend
  WHERE $NEEDS_ROLE AND dbid = (SELECT oid FROM pg_database WHERE datname = current_database())"

# Takes the privileges of roles that have been dropped since the backup out of $PGDATABASE in the copy. The names are
# compared by their bytes, because they are not converted to a database's encoding.
forget_dropped_roles() {
  local roles dropped
  roles=$(server_sql 'SELECT array_agg(md5(rolname)) FROM pg_roles') || return
  dropped=$(in_copy sql "$(variable roles "$roles")
    SET session_replication_role = replica;
    CREATE TEMPORARY TABLE dropped AS SELECT oid FROM pg_roles WHERE md5(rolname) <> ALL (:'roles') AND oid >= 16384;
    DELETE FROM pg_db_role_setting WHERE setrole IN (TABLE dropped);
    DELETE FROM dropped WHERE oid IN ($OWNING_ROLES) OR oid NOT IN (SELECT refobjid FROM pg_shdepend, pg_database d
      WHERE datname = current_database() AND (dbid = d.oid OR classid = 'pg_database'::regclass AND objid = d.oid));
    SELECT 'DROP OWNED BY ' || oid::regrole FROM dropped \\gexec
    SELECT oid::regrole FROM dropped") || return
  [ -z "$dropped" ] || result roles-left-out "$(comma_separated <<<"$dropped")"
}

# need_roles_of DATABASE
need_roles_of() {
  local roles missing
  roles=$(in_copy server_sql "SELECT array_agg(DISTINCT refobjid::regrole::text) FROM pg_shdepend, pg_database d
    WHERE datname = :'name' AND $NEEDS_ROLE
      AND (dbid = d.oid OR classid = 'pg_database'::regclass AND objid = d.oid)" -v "name=$1") || exit
  missing=$(server_sql "SELECT 'role ' || name FROM unnest(:'roles'::text[]) name WHERE to_regrole(name) IS NULL" \
    -v "roles=${roles:-"{}"}") || fail_with not-here
  [ -z "$missing" ] || fail_with missing "$(comma_separated <<<"$missing")"
}

# dump_database OPTION...: a restored subscription would share its replication slot with the original, and would keep
# an unfinished database from being dropped.
dump_database() {
  in_server_encoding in_copy pg_dump --format=custom --compress=0 --no-subscriptions "$@"
}

# list_section SECTION
list_section() {
  pg_restore --list "--section=$1" "$own/copy/schema"
}

stream_rows() {
  dump_database --section=data | target_restore
}

# Streams $PGDATABASE from the copy, and prints its row counts. Only superusers can connect to it until it is finished.
stream_database() {
  local -x PGOPTIONS="$PGOPTIONS -c session_replication_role=replica"
  local maintenance dump=$own/copy/schema
  : >"$notes/loading" && maintenance=$(maintenance_database) &&
    dump_database --section=pre-data --section=post-data --create "--file=$dump" &&
    pg_restore --list --create "$dump" | grep -aE '^[0-9; ]+((ACL|COMMENT|SECURITY LABEL) - )?DATABASE ' >"$dump.create" &&
    PGDATABASE=$maintenance target_restore ${tablespaces:+"$tablespaces"} --create "--use-list=$dump.create" "$dump" >/dev/null &&
    load_database list_section stream_rows ${tablespaces:+"$tablespaces"} "$dump" >/dev/null &&
    count_rows "$USER_TABLES" && release_functions
}

# The rows are back, so a difference is reported, and does not fail the restore.
report_changed_behavior() {
  local before after changes
  before=$(in_copy sql "$BEHAVIOR_SQL" -F ' ' -v hidden=^pg_) && after=$(sql "$BEHAVIOR_SQL" -F ' ' -v hidden=^pg_) || exit
  changes=$(printf '%s\n' "$before" "$after" | sed '/^$/d' | sort | uniq -u | sed -n "1,${MAXIMUM_REPORTED_OBJECTS}p")
  [ -z "$changes" ] || result behavior-changed "$(comma_separated <<<"$changes")"
}

# database SUFFIX DATABASE: if the name is in use, the restored database gets the suffix.
do_database() {
  load_from_copy restore_database "$@"
}

restore_database() {
  local name=$2 size tablespaces unlogged source restored unfinished subscriptions access
  need_copy_of "$2"
  drop_unfinished_databases || fail_with not-here
  if has_database "$name"; then
    name=$(server_sql "SELECT $(suffixed ":'name'")" -v "name=$2" -v "suffix=$1") || exit
    ! has_database "$name" || fail_with in-use "$name"
  fi
  need_roles_of "$2"
  size=$(in_copy server_sql "SELECT pg_database_size(:'name')" -v "name=$2") || exit
  need_space_for "$size"
  tablespaces=$(tablespace_option) || exit

  unfinished=futago_half_$(now)_$RANDOM
  access=$(in_copy server_sql "SELECT format('ALLOW_CONNECTIONS %s CONNECTION LIMIT %s IS_TEMPLATE %s',
    datallowconn::text, datconnlimit, datistemplate::text) FROM pg_database WHERE datname = :'name'" -v "name=$2") || exit
  consume_copy
  in_copy rename_database "$2" "$unfinished" &&
    in_copy alter_database "$unfinished" 'ALLOW_CONNECTIONS true CONNECTION LIMIT 0 IS_TEMPLATE false' || exit
  trap 'drop_unfinished_databases >/dev/null' EXIT
  export PGDATABASE=$unfinished
  { plan_restore "$ALL_RELATIONS" && forget_dropped_roles; } 2>"$own/copy/errors" || load_failed
  guarded_load stream_database || load_failed
  restored=$(<"$own/copy/loaded")
  subscriptions=$(in_copy sql "SELECT subname FROM pg_subscription JOIN pg_database d ON d.oid = subdbid
    WHERE datname = current_database()") || exit
  unlogged=$(in_copy unlogged_tables "$USER_TABLES") || exit
  source=$(in_copy count_rows "$USER_TABLES") || exit
  [ "$source" = "$restored" ] || fail_with rows-differ "$(diff <(echo "$source") <(echo "$restored") | head -n 10)"
  refresh_materialized_views
  report_changed_behavior
  rename_database "$unfinished" "$name" && alter_database "$name" "$access" || exit

  result restored "$name"
  report_rows "$source" "$restored"
  [ -z "$unlogged" ] || result unlogged "$(comma_separated <<<"$unlogged")"
  [ -z "$subscriptions" ] || result subscriptions "$(comma_separated <<<"$subscriptions")"
  [ -z "$tablespaces" ] || result default-tablespace
}
