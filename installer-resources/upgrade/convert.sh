# shellcheck shell=bash
# shellcheck disable=SC2154 # futago-upgrade.sh and common.sh set the variables.
# Makes the data directory of the new version in $work/new. Runs as postgres, with servers that no client can reach.

readonly PRIVATE_PORT=50432 SHOWN_DIFFERENCES=10 SHUTDOWN_SECONDS=80
# What is compared while clients wait. The catalog's last query reads every large object.
readonly QUICK_FACTS_SQL="$BEHAVIOR_SQL ${CATALOG_SQL%WITH RECURSIVE chunks*} $SIZES_SQL"
# Files of the old data directory that are neither data nor configuration.
readonly NOT_CARRIED_OVER='^(PG_VERSION|postmaster\..*|backup_(label.*|manifest)|tablespace_map.*|current_logfiles|(pg_)?log|core(\..*)?)$'

# server_arguments DIRECTORY: prints those of private_server_options. The rest of the owner's configuration stays in
# effect, so that the new version is tested with it.
server_arguments() {
  echo "$(version_of "$1") $work $PRIVATE_PORT data_directory=$1"
  # With archive_mode off, a directory that serves would lose the WAL that is waiting to be archived.
  if [[ $1 == "$work"/* ]]; then
    echo archive_mode=off
  else
    echo archive_command=
    (($(version_of "$1") < 15)) || echo archive_library=
  fi
}

# private_options DIRECTORY
private_options() {
  # shellcheck disable=SC2046 # Each word is an argument.
  private_server_options $(server_arguments "$1")
}

# start_server DIRECTORY
start_server() {
  : >"$work/log"
  # shellcheck disable=SC2046 # Each word is an argument.
  start_private_server "${programs_pattern/VERSION/$(version_of "$1")}" "$1" $(server_arguments "$1") >/dev/null 2>&1 ||
    fail_with start "$(version_of "$1")" "$(grep -aE -m 4 '^(FATAL|PANIC|postgres:)|file "' "$work/log")"
  export PGHOST=$work PGPORT=$PRIVATE_PORT
}

# stop_server DIRECTORY
stop_server() {
  step stop program "$(version_of "$1")" pg_ctl stop -s -w -t 3600 -m fast -D "$1"
}

# pg_upgrade requires the same checksums, WAL segment size and, before 16, locale.
create_new_directory() {
  local encoding collate ctype segment checksums options
  IFS=$'\t' read -r encoding collate ctype < <(sql "SELECT pg_encoding_to_char(encoding), datcollate, datctype
    FROM pg_database WHERE datname = 'template0'") || fail_with no-database
  segment=$(control "$data" 'Bytes per WAL segment') && checksums=$(control "$data" 'Data page checksum version') || exit
  options=("--encoding=$encoding" "--lc-collate=$collate" "--lc-ctype=$ctype" "--wal-segsize=$((segment >> 20))")
  if ((checksums != 0)); then
    options+=(--data-checksums)
  elif ((new_version >= 18)); then
    options+=(--no-data-checksums)
  fi
  [[ $(stat -L -c %a "$data") != *750 ]] || options+=(--allow-group-access)
  PGOPTIONS='' step initdb program "$new_version" initdb --no-sync --auth=peer "${options[@]}" -D "$work/new" >/dev/null
}

# carry_over_configuration DIRECTORY: the settings, the client rules, the certificates and any file of the owner.
carry_over_configuration() {
  local path name
  while IFS= read -r -d '' path; do
    name=${path##*/}
    [[ $name =~ $NOT_CARRIED_OVER || ($name =~ ^(base|global|pg_.*)$ && -d $work/new/$name) ]] ||
      step configuration cp -a --remove-destination "$path" "$work/new"
  done < <(find "$1/" -mindepth 1 -maxdepth 1 -print0)
}

# run_pg_upgrade DIRECTORY [OPTION...]: its reports are deleted with the directory, so a failure quotes them.
run_pg_upgrade() {
  local options=("${@:2}") output reports
  ((new_version < 15)) || options+=(--no-sync)
  output=$(cd "$work" && unset PGHOST PGPORT && program "$new_version" pg_upgrade "${options[@]}" --jobs="$(nproc)" \
    --old-bindir="${programs_pattern/VERSION/$old_version}" --new-bindir="${programs_pattern/VERSION/$new_version}" \
    --old-datadir="$1" --new-datadir="$work/new" --socketdir="$work" --old-port="$PRIVATE_PORT" --new-port="$PRIVATE_PORT" \
    --old-options="$(private_options "$1")" --new-options="$(private_options "$work/new")" 2>&1) && return
  reports=$(find "$work" -maxdepth 4 -name '*.txt' \( -path '*/pg_upgrade_output.d/*' -o ! -path "$work/*/*" \) -exec head -n 20 {} +
    find "$work" -name 'pg_upgrade_*.log' -exec grep -ahE -m 2 'ERROR: |FATAL: ' {} +)
  fail_with pg-upgrade "$(grep -vE '( ok|^-+|^)$' <<<"$output" | tail -n 12) ${reports:0:2000}"
}

describe_database() {
  local name=${PGDATABASE//[[:cntrl:]]/?} line
  sql "$1" -v "source_version=${old_version}0000" -v hidden=^pg_ -v 'skipped=^$' -v begin=BEGIN |
    while IFS= read -r line; do printf '%s\t%s\n' "$name" "$line"; done
}

# describe old|new STATEMENTS: writes the facts of the private server, one per line.
describe() {
  step compare for_each_database describe_database "$2" >"$work/$1.facts"
  step compare sql "SELECT '', 'role', rolname, md5((to_jsonb(a) - 'oid')::text) FROM pg_authid a WHERE oid >= 16384" \
    >>"$work/$1.facts"
  step compare sort -o "$work/$1.facts" "$work/$1.facts"
}

compare_facts() {
  cmp -s "$work/old.facts" "$work/new.facts" || fail_with differs \
    "$(comm -23 "$work/old.facts" "$work/new.facts" | head -n "$SHOWN_DIFFERENCES" | paste -s -d ';')" \
    "$(comm -13 "$work/old.facts" "$work/new.facts" | head -n "$SHOWN_DIFFERENCES" | paste -s -d ';')"
}

# count_facts KIND
count_facts() {
  cut -f 2 "$work/new.facts" | grep -acx "$1"
}

icu_version() {
  collation_versions "${programs_pattern/VERSION/$1}" | grep '^icu '
}

# An index's function can depend on the date style that clients get.
rebuild_icu_indexes() {
  local -x PGOPTIONS=$PGOPTIONS
  superuser_inherit DateStyle
  superuser_inherit IntervalStyle
  sql "$COLLATED_INDEXES_SQL
    SELECT format('REINDEX INDEX %s', id::regclass) FROM unnest(:'indexes'::oid[]) id \\gexec
    $REFRESH_COLLATIONS_SQL
    SELECT current_database(), cardinality(:'indexes'::oid[]) WHERE cardinality(:'indexes'::oid[]) > 0" \
    -v libc=false -v icu=true | results reindexed
}

# From 18 on, text search and pg_trgm lowercase by the database's locale provider, and no longer by the C library.
# pg_upgrade does not copy the files of PGroonga.
rebuild_search_indexes() {
  sql "SELECT coalesce(array_agg(c.oid), '{}') AS indexes FROM pg_class c JOIN pg_am a ON a.oid = relam
      WHERE relkind = 'i' AND c.oid >= 16384 AND (amname = 'pgroonga' OR $(changes_text_search) AND EXISTS (
        SELECT FROM pg_index JOIN pg_opclass o ON o.oid = ANY (indclass::oid[]) WHERE indexrelid = c.oid
          AND (opcname ~ 'trgm' OR indexprs IS NOT NULL AND opcname ~ 'tsvector' OR pg_get_indexdef(c.oid) ~ 'to_ts(vector|query)'))) \\gset
    SELECT format('REINDEX INDEX %s', id::regclass) FROM unnest(:'indexes'::oid[]) id \\gexec
    SELECT current_database(), cardinality(:'indexes'::oid[]) WHERE cardinality(:'indexes'::oid[]) > 0" | results search-reindexed
}

# Prints SQL for whether that change affects the current database.
changes_text_search() {
  echo "($old_version < 18 AND $new_version >= 18
    AND (SELECT to_jsonb(d) ->> 'datlocprovider' <> 'c' FROM pg_database d WHERE datname = current_database()))"
}

# convert DIRECTORY [OPTION...]: compares the result with old.facts, and leaves its server running.
convert() {
  local flush
  carry_over_configuration "$1"
  run_pg_upgrade "$@"
  rm -rf "$work/new/pg_upgrade_output.d"
  # The copy goes to the disk while it is compared. Only this first flush would report a write error.
  sync -f "$work" &
  flush=$!
  start_server "$work/new"
  describe new "$QUICK_FACTS_SQL"
  compare_facts
  # The two servers can be linked to different versions of ICU, which sort differently.
  [ "$(icu_version "$old_version")" = "$(icu_version "$new_version")" ] || step reindex for_each_database rebuild_icu_indexes
  step reindex for_each_database rebuild_search_indexes
  [ ! -e "$work/new/$COLLATION_RECORD" ] || step reindex sed -i "s/^icu .*/$(icu_version "$new_version")/" "$work/new/$COLLATION_RECORD"
  wait "$flush" || fail_with flush
}

# prepare VERSION: what can be done while the database serves.
do_prepare() {
  new_version=$1
  connect_to_live_server
  create_new_directory
  # The repository then has nearly all of the old version's WAL. It is no reason to stop if that fails.
  [ ! -x "$backup_program" ] || timeout 60 "$backup_program" flush >/dev/null 2>&1
  step stop sql CHECKPOINT
}

# stop [MODE]: clients are refused from here on, so a session that blocks the shutdown must not be waited for long.
# Without a harder mode to try next, Pacemaker then restarts the server.
do_stop() {
  local pg_ctl=(program "$(version_of "$data")" pg_ctl stop -s -w -t "$SHUTDOWN_SECONDS" -D "$data")
  if (($# == 0)); then
    step stop "${pg_ctl[@]}" -m fast
  else
    "${pg_ctl[@]}" -m fast || step stop "${pg_ctl[@]}" -m "$1"
  fi
}

# convert VERSION: the live server has been stopped.
do_convert() {
  new_version=$1
  connect_to_live_server
  start_server "$data"
  describe old "$QUICK_FACTS_SQL"
  stop_server "$data"
  convert "$data"
  result equal "$(count_facts size)" "$(count_facts sequence)" "$(count_facts object)" "$(count_facts grant)" "$(count_facts role)"
  stop_server "$work/new"
}

# analyze_each_table KINDS
analyze_each_table() {
  try_each "SELECT oid::regclass, format('ANALYZE %s', oid::regclass) FROM pg_class
    WHERE relkind = ANY ('{$1}') AND oid >= 16384 AND relpersistence <> 't'"
}

list_outdated_extensions() {
  sql "SELECT current_database(), string_agg(name, ', ' ORDER BY name) FROM pg_available_extensions
    WHERE CASE WHEN installed_version <> default_version THEN EXISTS (SELECT FROM pg_extension_update_paths(name)
      WHERE (source, target) = (installed_version, default_version) AND path IS NOT NULL) END
    HAVING count(*) > 0" | results outdated
}

# pg_upgrade keeps no statistics before 18. The first stage gives the planner something within seconds.
do_analyze() {
  local options=(--all --quiet --analyze-in-stages)
  connect_to_live_server
  ((old_version < 18)) || options+=(--missing-stats-only)
  # vacuumdb stops at the first error.
  program "$old_version" vacuumdb "${options[@]}" ||
    for_each_database analyze_each_table r,m | cut -f 2- | results not-analyzed || fail_with no-database
  # Neither vacuumdb nor autovacuum analyzes a partitioned table.
  for_each_database analyze_each_table p | cut -f 2- | results not-analyzed || fail_with no-database
  for_each_database list_outdated_extensions || fail_with no-database
}

# Ends the servers and programs of a job, and deletes its files.
do_clean_up() {
  local directory
  stop_scratch "$work"
  # The agent would take a private server in the live directory for the real one.
  for directory in "$data" "$upgrade/previous"; do
    [ "$(sed -n 4p "$directory/postmaster.pid" 2>/dev/null)" != "$PRIVATE_PORT" ] ||
      program "$(version_of "$directory")" pg_ctl stop -s -w -t 60 -m fast -D "$directory" 2>/dev/null
  done
  [ ! -d "$work" ] || find "$work" -xdev -mindepth 1 -delete
}

# delete DIRECTORY
do_delete() {
  find "$1" -xdev -mindepth 1 -delete
}
