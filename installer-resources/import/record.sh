# shellcheck shell=bash
# The record of a move. It is on the replicated disk, so either node can finish or undo the move.
#   current/id, source   what is being imported, and from where
#   current/reopen.sql   exists while the source is changed; reopen.database names the database to run it in
#   current/targets      the names of the new databases, in Base64
#   current/identities   their OIDs and names. The move is committed if the cluster has these databases
#   current/proof        the results of the comparison
# A finished move's directory is renamed to its ID.

readonly UNFINISHED_ROLE='futago import: unfinished'

# store FILE: writes standard input to the current record, completely or not at all.
store() {
  is_mounted && cat >"$records/current/.new" && sync -d "$records/current/.new" &&
    mv "$records/current/.new" "$records/current/$1" && sync -d "$records/current"
}

# is_committed DIRECTORY: returns 2 if the server cannot tell.
is_committed() {
  local databases
  [ -s "$1/identities" ] || return 1
  databases=$(cluster_sql "SELECT oid || ' ' || md5(convert_to(datname, 'UTF8')) FROM pg_database") || return 2
  grep -qxFf "$1/identities" <<<"$databases"
}

close_record() {
  local finished
  [ -s "$records/current/id" ] || return 0
  finished=$records/$(<"$records/current/id")
  rm -rf "$finished" && mv "$records/current" "$finished" && sync -d "$records"
}

# Futago starts a move only if the current record, if any, is committed.
open_record() {
  local target
  close_record && rm -rf "$records/current" && mkdir "$records/current" && sync -d "$records" &&
    store source <<<"$source_label" &&
    for target in "${targets[@]}"; do printf %s "$target" | base64 -w 0 && echo; done | store targets &&
    store id <<<"$id"
}

# Ends the sessions of this program, including those whose client is gone, and waits for them.
end_own_sessions() {
  local others="FROM pg_stat_activity WHERE application_name = '$SESSION_NAME' AND pid <> pg_backend_pid()" left
  for _ in {1..600}; do
    left=$(cluster_sql "SELECT count(pg_terminate_backend(pid)) $others") || return
    [ "$left" != 0 ] || return 0
    sleep 0.1
  done
  return 1
}

# Drops the databases and roles of a load that was not committed.
drop_unfinished() {
  restore_wal_size "$data"
  cluster_sql "SELECT format('DROP DATABASE %I WITH (FORCE)', datname) FROM pg_database
      WHERE datname ~ '^futago_import_[0-9]+\$' \\gexec
    SELECT format('DROP ROLE %I', rolname) FROM pg_roles
      WHERE shobj_description(oid, 'pg_authid') = '$UNFINISHED_ROLE' OR rolname = '$function_runner' \\gexec"
}

# reopen_source DATABASE STATEMENTS: also ends the sessions of a node that has failed, which still hold their locks.
reopen_source() {
  local sql_timeout=60
  as_client "$1" sql "SET default_transaction_read_only = off; SET standard_conforming_strings = on;
    SET search_path = pg_catalog; $2
    SELECT pg_terminate_backend(pid) FROM pg_stat_activity
      WHERE application_name = '$SESSION_NAME' AND usename = session_user AND pid <> pg_backend_pid()" \
    >/dev/null 2>"$credentials/errors" || return
  result reopened
  forget_reopening
}

forget_reopening() {
  ! is_mounted || [ ! -e "$records/current/reopen.sql" ] || { rm "$records/current/reopen.sql" && sync -d "$records/current"; }
}

report_not_reopened() {
  result not-reopened "$(summary_of "$credentials/errors")"
}

# Undoes a move that is not committed, according to its record.
undo_recorded_move() {
  local current=$records/current
  end_own_sessions || fail_with no-database
  is_committed "$current"
  case $? in
    0) result committed && forget_reopening && drop_unfinished; return ;;
    2) fail_with no-database ;;
  esac
  if [ -s "$current/reopen.sql" ] && $abandons_source; then
    result abandoned "$(<"$current/source")" "$(<"$current/reopen.sql")"
  elif [ -s "$current/reopen.sql" ]; then
    [ "$source_label" = "$(<"$current/source")" ] || fail_with other-source "$(<"$current/source")"
    reopen_source "$(<"$current/reopen.database")" "$(<"$current/reopen.sql")" ||
      { report_not_reopened && fail_with source-closed; }
  fi
  drop_unfinished && rm -rf "$current"
}

# The subshell keeps DRBD's state apart from this program's variables.
# shellcheck disable=SC2154
is_peer_primary() (
  query_drbd && [ "$peer_role" = Primary ]
)

# Whether the database runs here, or comes here because the other node is gone.
await_database() {
  local end=$((SECONDS + 240))
  until is_mounted && pg_isready -q -h /var/run/postgresql -p "$port"; do
    ! is_peer_primary && ((SECONDS < end)) || return
    sleep 1
  done
}

# Undoes whatever an import has left on this node, unless its job is still running.
do_clean_up() {
  read_job
  prepare_credentials
  ! is_running || { result still-running && return; }
  delete_local_files
  ! is_mounted || { await_database && undo_recorded_move; }
}

# The same on the standby, to which the database moves if the active node has failed.
do_clean_up_after_failover() {
  read_job
  prepare_credentials
  ! await_database || is_running || undo_recorded_move
}

# Prints what earlier imports have left, and the size of the data disk.
do_state() {
  local directory state count
  result space $(($(free_bytes "$data") + $(growth_bytes "$mount"))) "$(floor_bytes "$data")"
  if is_running; then
    result running "$(<"$status/id")"
  elif [ -e "$status/succeeded" ]; then
    result succeeded "$(<"$status/id")"
  elif [ -s "$status/failure" ]; then
    head -n 1 "$status/failure"
  fi
  ! is_scratch_running || [ ! -e "$scratch/loaded" ] || result staged "$(<"$scratch/loaded")"
  for directory in "$records"/*; do
    [ -s "$directory/id" ] || continue
    is_committed "$directory"
    case $?:${directory##*/} in
      0:current) state=committed ;;
      0:*) state=finished ;;
      1:current) state=unfinished && [ ! -s "$directory/reopen.sql" ] || state=source-stopped ;;
      1:*) continue ;;
      *) exit 2 ;;
    esac
    result record "$state" "$(<"$directory/id")" "$(<"$directory/source")" "$(paste -s -d , "$directory/targets")"
  done
  # A rehearsal has no record.
  count=$(cluster_sql "SELECT count(*) FROM pg_database WHERE datname ~ '^futago_import_[0-9]+\$'") || exit 2
  [ "$count" = 0 ] || result record unfinished - - ''
  echo end
}
