# shellcheck shell=bash
# Holds each source database still. One session per database keeps a snapshot, and in a move also a lock on every
# table, because neither a connection limit nor a read-only default stops a superuser.

readonly OTHER_SESSIONS="FROM pg_stat_activity WHERE application_name <> '$SESSION_NAME' AND usename IS NOT NULL"
# A provider's own sessions cannot be ended, and do not write to the owner's tables.
readonly OWNER_SESSIONS="$OTHER_SESSIONS AND (current_setting('is_superuser') = 'on'
  OR usesysid NOT IN (SELECT oid FROM pg_roles WHERE rolsuper))"
readonly END_SESSIONS="SELECT pg_stat_clear_snapshot();
  SELECT count(pg_terminate_backend(pid)) $OWNER_SESSIONS AND datname = current_database()"

# Records how to undo it, and then turns clients away.
stop_writers() {
  store reopen.database <<<"$maintenance_database" || abort disk-full "$mount"
  store reopen.sql <<<"$reopen_sql" || abort disk-full "$mount"
  touch "$status/source-changed"
  step stop '' on_source "$maintenance_database" sql "$stop_sql"
}

# print_heartbeats_until FILE: a client that waits for a lock could block the dump, so it is ended.
print_heartbeats_until() {
  local beats=0
  until [ -e "$1" ]; do
    if ((beats++ % 5 == 0)); then
      if $stops_writers; then echo "$END_SESSIONS;"; else echo 'SELECT 1;'; fi
    fi
    pause 0.2
  done
}

# print_holder_script DIRECTORY
print_holder_script() {
  if [ "$mode" = rehearse ]; then echo 'BEGIN ISOLATION LEVEL REPEATABLE READ;'; else echo 'BEGIN ISOLATION LEVEL READ COMMITTED;'; fi
  if $stops_writers; then
    printf '%s\n' "$END_SESSIONS; SET statement_timeout = '60s';" "$LOCK_SQL" 'SET statement_timeout = 0;'
  fi
  printf '%s\n' "SELECT pg_export_snapshot() \\g '$1/snapshot'" "\\! touch '$1/held'"
  print_heartbeats_until "$status/loaded"
  printf '%s\n' "\\! rm '$1/heartbeat'" "\\o '$1/source.catalog'" "$BEHAVIOR_SQL" "$CATALOG_SQL" '\o' "\\! touch '$1/cataloged'"
  # The locks outlast the commit. The job ends this session.
  print_heartbeats_until "$status/never"
}

# hold INDEX: returns when the snapshot exists.
hold() {
  local directory=$work/$1
  mkdir "$directory" || exit
  {
    print_holder_script "$directory" |
      step source-session "${names[$1]}" on_source "${names[$1]}" read_facts "$1" >"$directory/heartbeat"
    abort source-session "${names[$1]}" ''
  } &
  await_file "$directory/held" $((SECONDS + SOURCE_TIMEOUT_SECONDS))
}

# await_file FILE DEADLINE: the job ends this wait if the process that should create the file fails.
await_file() {
  until [ -e "$1" ]; do
    ((SECONDS < $2)) || abort source-silent "$SOURCE_TIMEOUT_SECONDS"
    pause 0.1
  done
}

# Afterwards, nobody can write to the source, and no transaction is open that could still commit.
close_source() {
  local left name
  step close '' on_source "$maintenance_database" sql "$close_sql"
  for name in "${names[@]}"; do
    for _ in {1..300}; do
      left=$(step close "$name" on_source "$maintenance_database" sql \
        "SELECT count(pg_terminate_backend(pid)) $OWNER_SESSIONS AND datname = :'name'" -v "name=$name") || exit
      [ "$left" != 0 ] || continue 2
      pause 0.2
    done
    abort close "$name" "$left sessions did not end"
  done
}
