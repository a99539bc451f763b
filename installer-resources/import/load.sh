# shellcheck shell=bash
# Copies the databases under temporary names. The rows stream from pg_dump to pg_restore, so they need no other space.

readonly VIEW_ROWS='^[0-9]+; [0-9]+ [0-9]+ MATERIALIZED VIEW DATA '

# dump INDEX OPTION...
dump() {
  on_source "${names[$1]}" with_options "$CANONICAL_TEXT" pg_dump --no-password --format=custom --compress=0 \
    --no-subscriptions --no-sync --lock-wait-timeout=300000 "--encoding=${encodings[$1]}" \
    "--snapshot=$(<"$work/$1/snapshot")" "${@:2}"
}

# restore INDEX OPTION...: the owner's functions get the time zone and the styles that they have on the source.
restore() {
  on_cluster "${copies[$1]}" with_options "${load_options[$1]} -c synchronous_commit=off ${more_options:-}" \
    pg_restore --no-password --exit-on-error --no-tablespaces "--dbname=${copies[$1]}" "${@:2}"
}

copy_rows() {
  dump "$1" --section=data | restore "$1"
}

# in_copy INDEX STATEMENTS [OPTION...]
in_copy() {
  step load "${names[$1]}" on_cluster "${copies[$1]}" sql "${@:2}"
}

# load INDEX: amounts of money are dumped and loaded in the C locale, but materialized views are computed in their own.
load() {
  local name=${names[$1]} directory=$work/$1 more_options='-c lc_monetary=C' jobs
  step dump "$name" dump "$1" --section=pre-data --section=post-data "--file=$directory/schema"
  in_copy "$1" "${setup_sql[$1]}" >/dev/null
  step load "$name" restore "$1" --section=pre-data "$directory/schema"
  $keeps_unlogged || in_copy "$1" "$LOGGED_SQL"
  in_copy "$1" "$FUNCTIONS_SQL" -v "path=${search_paths[$1]}" -v "after_rows=$directory/after-rows.sql" \
    -v "after_load=$directory/after-load.sql"

  step load "$name" copy_rows "$1"
  in_copy "$1" "\\i '$directory/after-rows.sql'"

  pg_restore --list "$directory/schema" >"$directory/list" || exit
  grep -aEv "$VIEW_ROWS" "$directory/list" >"$directory/definitions"
  jobs=$(nproc)
  step load "$name" restore "$1" --section=post-data "--jobs=$((jobs < 4 ? jobs : 4))" \
    "--use-list=$directory/definitions" "$directory/schema"
  if grep -aE "$VIEW_ROWS" "$directory/list" >"$directory/views"; then
    more_options=
    step load "$name" restore "$1" "--use-list=$directory/views" "$directory/schema"
  fi
  step load "$name" on_cluster "${copies[$1]}" with_options "${load_options[$1]}" sql ANALYZE
  in_copy "$1" "\\i '$directory/after-load.sql'"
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
