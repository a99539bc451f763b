# shellcheck shell=bash
# shellcheck disable=SC2154 # futago-upgrade.sh and common.sh set the variables.
# Upgrades a copy while the database serves. pg_upgrade links the copy's files, so the rehearsal needs no more space
# than the upgrade, and the time for making the copy stands for the copying that the real pg_upgrade does.

# timed COMMAND...: adds its duration to the downtime.
timed() {
  local began
  began=$(milliseconds)
  "$@"
  downtime=$((downtime + $(milliseconds) - began))
}

copy_live_server() {
  # A replication connection rejects some of the usual settings.
  PGOPTIONS='' step copy program "$old_version" pg_basebackup --no-password --checkpoint=fast --no-manifest -D "$work/copy"
  # It skips symbolic links, such as those to a certificate.
  (cd "$data" && find . -type l ! -path ./pg_wal ! -path './pg_tblspc/*' -exec cp -a --parents -t "$work/copy" {} +)
  # Replaying its creation would write into the live tablespace.
  [ -z "$(ls "$data/pg_tblspc")" ] || fail_with copy "a tablespace was created meanwhile"
}

# An empty materialized view must stay refreshable too.
run_maintenance() {
  analyze_each_table r,m &&
    try_each "SELECT oid::regclass, format('REFRESH MATERIALIZED VIEW %s', oid::regclass) FROM pg_class
      WHERE relkind = 'm' ORDER BY oid"
}

# Only an object that is no longer found comes from the upgrade. Another error, such as that of a foreign server, does not.
check_maintenance() {
  step compare for_each_database run_maintenance >"$work/errors"
  grep -avE "$NOT_FOUND_STATES" "$work/errors" | cut -f 2- | head -n 20 | results not-checked
  fixes_search_path && grep -aqE "$NOT_FOUND_STATES" "$work/errors" || return 0
  fail_with search-path "$(grep -aE "$NOT_FOUND_STATES" "$work/errors" | head -n 20 | awk -F '\t' '{ print $2 "." $3 ": " $4 ";" }')"
}

# rehearse VERSION
do_rehearse() {
  local downtime=0
  new_version=$1
  connect_to_live_server
  create_new_directory
  sql CHECKPOINT || fail_with no-database
  timed copy_live_server
  start_server "$work/copy"
  describe old "$ALL_SCHEMAS_SQL $ROWS_SQL $CATALOG_SQL"
  mv "$work/old.facts" "$work/old.rows"
  timed describe old "$QUICK_FACTS_SQL"
  timed stop_server "$work/copy"
  timed convert "$work/copy" --link
  # The upgrade stops and starts each version once more.
  for _ in old new; do
    timed stop_server "$work/new"
    timed start_server "$work/new"
  done
  mv "$work/old.rows" "$work/old.facts"
  describe new "$ALL_SCHEMAS_SQL $ROWS_SQL $CATALOG_SQL"
  compare_facts
  result rows-equal "$(count_facts table)" "$(awk -F '\t' '$2 == "table" { rows += $4 } END { printf "%.0f", rows }' "$work/new.facts")"
  check_maintenance
  check_indexes_and_partitions
  report_caveats
  result rehearsed $(((downtime + 500) / 1000))
}
