# shellcheck shell=bash
# Copies the databases under temporary names. The rows stream from pg_dump to pg_restore, so they need no other space.

# What library/loader.sh needs. Each function works on the database with the number $index.
function_runner=futago_import_functions

source_sql() {
  on_source "${names[index]}" sql "$@" -v "hidden=$hidden_schemas" -v "skipped=$skipped_extensions"
}

# in_target COMMAND...: the owner's functions get the time zone and the styles that they have on the source.
in_target() {
  on_cluster "${copies[index]}" with_options "${load_options[index]} -c synchronous_commit=off ${more_options:-}" "$@"
}

target_script() {
  in_target psql -XAtqw -v ON_ERROR_STOP=1
}

# PostGIS adds its schemas to the search path that the session began with. pg_restore itself does not use that path.
run_pg_restore() {
  in_target with_options "${path_options[index]}" pg_restore --no-password "--dbname=${copies[index]}" "$@"
}

target_restore() {
  run_pg_restore --exit-on-error "$@"
}

# dump OPTION...: the file "options" has the snapshot, and what to leave out.
dump() {
  local options
  mapfile -d '' -t options <"$load_directory/options"
  on_source "${names[index]}" with_options "$CANONICAL_TEXT" pg_dump --no-password --format=custom --compress=0 \
    --no-subscriptions --no-sync --lock-wait-timeout=300000 "--encoding=${encodings[index]}" "${options[@]}" "$@"
}

copy_rows() {
  dump --section=data | target_restore --format=custom
}

# Only a superuser can own an event trigger or a foreign-data wrapper. If the owner is none in the target, such as a
# provider's role, the object stays with the loading user. This adds them to the loader's list of paths.
list_ownerless_objects() {
  local superusers
  superusers=$(target_script <<<'SELECT array_agg(rolname) FROM pg_roles WHERE rolsuper') || return
  source_sql "SELECT classid || ' ' || objid || ' no-owner' FROM (
      SELECT tableoid, oid, fdwowner FROM pg_foreign_data_wrapper
      \\if :has_event_triggers
      UNION ALL SELECT tableoid, oid, evtowner FROM pg_event_trigger
      \\endif
    ) objects (classid, objid, owner) WHERE pg_get_userbyid(owner) <> ALL (:'superusers')" \
    -v "superusers=$superusers" -v "has_event_triggers=$((source_version >= 90300))" >>"$load_directory/paths"
}

# dump_schema SNAPSHOT: reads everything but the rows from the source. The snapshot can be empty.
dump_schema() {
  source_sql "$EXCLUDED_SQL" -v "entries=$load_directory/excluded" >"$load_directory/options" &&
    { [ -z "$1" ] || printf '%s\0' "--snapshot=$1" >>"$load_directory/options"; } &&
    dump --section=pre-data --section=post-data "--file=$load_directory/schema" &&
    plan_load "SELECT c.oid FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
      WHERE c.oid >= 16384 AND relkind IN ('r', 'p', 'm') AND nspname !~ :'hidden'" "${search_paths[index]}" &&
    list_ownerless_objects
}

# list_section SECTION
list_section() {
  pg_restore --list "--section=$1" "$load_directory/schema" | grep -avFf "$load_directory/excluded"
}

# load_objects COPIER
load_objects() {
  target_script <<<"${setup_sql[index]}" &&
    load_database list_section "$1" --no-tablespaces "$load_directory/schema" &&
    release_functions && target_script <<<"ALTER DATABASE ${copies[index]} RESET search_path"
}

# Empty tables become logged at no cost.
copy_logged_rows() {
  { $keeps_unlogged || target_script <<<"$LOGGED_SQL"; } && copy_rows
}

abort_with_view() {
  abort load "${names[index]}" "$1: $(summary_of - <<<"$2")"
}

# load INDEX: amounts of money are dumped and loaded in the C locale, but materialized views are computed in their own.
load() {
  local index=$1 load_directory=$work/$1
  step dump "${names[index]}" dump_schema "$(<"$load_directory/snapshot")"
  more_options='-c lc_monetary=C' step load "${names[index]}" load_objects copy_logged_rows >/dev/null
  refresh_views abort_with_view refresh_view
}

# Creates the roles without a login, and the empty databases. The settings are tried now, so that one that
# PostgreSQL rejects costs no downtime.
create_databases() {
  step create '' end_own_sessions
  step create '' drop_unfinished
  step create '' cluster_sql "$create_sql" -v "unfinished=$UNFINISHED_ROLE"
  step create '' cluster_sql "BEGIN; $settings_sql ROLLBACK;" -v VERBOSITY=terse
  step create '' cluster_sql "SELECT :'data' || '/base/' || oid FROM pg_database
    WHERE datname ~ '^futago_import_[0-9]+\$'" -v "data=$data" >"$status/directories"
}

# describe_copy INDEX PID: also waits for the process that hashes the source.
describe_copy() {
  hash_copy "$1"
  wait "$2" || exit
  compare_sort_order "$1"
}

# The WAL gets a quarter of the room that the load leaves, but no more than the data, or 16 GiB.
load_wal_mib() {
  local bytes=$((($(room_bytes "$data/pg_wal/") - expected_bytes) / 4))
  ((bytes <= expected_bytes)) || bytes=$expected_bytes
  echo $((bytes < 16 << 30 ? bytes >> 20 : 16384))
}

# Loads and compares all databases.
copy_databases() {
  local index started=$SECONDS hashing
  await_growth "$mount" $((2 * expected_bytes))
  step create '' raise_wal_size "$data" "$(load_wal_mib)"
  ! $stops_writers || stop_writers
  for index in "${!names[@]}"; do
    hold "$index"
  done
  if [ "$mode" = move ] && ! $stops_writers; then
    # Only a new snapshot, after the last load, shows a write that a dump has missed.
    for index in "${!names[@]}"; do
      load "$index"
    done
    for index in "${!names[@]}"; do
      hash_source "$index" '' &
      describe_copy "$index" $!
    done
  else
    for index in "${!names[@]}"; do
      hash_source "$index" "$(<"$work/$index/snapshot")" &
      hashing=$!
      load "$index"
      describe_copy "$index" "$hashing"
    done
  fi
  step create '' restore_wal_size "$data"
  ! $stops_writers || close_source
  touch "$status/loaded"
  for index in "${!names[@]}"; do
    compare "$index"
  done >"$status/proof"
  elapsed=$((SECONDS - started + 1))
}

work_rehearse() {
  create_databases
  copy_databases
  cat "$status/proof"
  result rehearsed "$elapsed"
}

watch_rehearse() {
  watch_copy "$1"
}

end_rehearse() {
  { end_own_sessions && drop_unfinished; } || result not-dropped
  [ ! -e "$status/worked" ] || touch "$status/succeeded"
}
