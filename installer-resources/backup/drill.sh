# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# The restore drill: restores the last backup and the WAL after it, and reads all tables and indexes.

readonly DRILL_INTERVAL_SECONDS=$((30 * 86400)) NO_ROOM_STATUS=3

# Some distributions package the extension separately.
has_amcheck() {
  [ "$(PGHOST=$into server_sql "SELECT count(*) FROM pg_available_extensions WHERE name = 'amcheck'" 2>&1)" = 1 ]
}

# run_drill MARKER: recovery fails unless it reaches the marker, which ends with the backup's label.
run_drill() {
  local label=${1##*.} checks=(read_tables) corruption
  read_catalog || fail "$catalog"
  [ -n "$(catalog_field backup "$label" 2)" ] || fail_with no-backup "$label"
  [ -z "$(catalog_field corrupt "$label" 2)" ] || fail_with corrupt "$label"
  restore_first_readable "$label" --type=name "--target=$1" --target-action=promote
  if ! replay_wal; then
    if grep -q 'before configured recovery target was reached' "$into/log"; then
      suspect_replayed_segments
      fail_with damaged "$label: WAL after the backup is missing"
    fi
    replay_failed "$label"
  fi
  ! has_amcheck || checks+=(run_amcheck)
  check_copy "${checks[@]}" || exit
  corruption=$(describe_corruption)
  [ -z "$corruption" ] || fail_with corrupt "$corruption"
  report_findings not-checked
  report_findings other-collation
  if [ ${#checks[@]} = 1 ]; then result indexes-unchecked; else result indexes-checked; fi
  result proven "$1"
}

root_drill() {
  with_sandbox "$own/drill" off drill "$@"
}

# drill MARKER: runs the drill and records its outcome on this node.
do_drill() {
  local error
  alone restore
  if { error=$(make_copy "$own/drill" run_drill "$1" 2>&1 >&3); } 3>&1; then
    note "$proof" proven "$(now)" "${1##*.}"
    return
  fi
  error=$(gist "${error##*futago-backup: }")
  # Neither an interruption nor a small system disk says anything about the backup.
  [[ $error != '[not-here]'* ]] || fail "$error"
  if [[ $error == '[no-room]'* ]] && ! is_here; then
    sed -i '/^unproven.*\[no-room]/d' "$proof" 2>/dev/null
    exit "$NO_ROOM_STATUS"
  fi
  note "$proof" "$(grep -s ^proven "$proof")"$'\n'unproven "$(now)" "${1##*.}" "$error"
  fail "$error"
}

# unproven MARKER: whether a drill is due. It is each month, and with each new backup after a failed one.
do_unproven() {
  local outcome time label
  # A drill does not compete with a restore.
  flock --nonblock "$own/restore.lock" true && [ -z "$(find "$own/copy/ready" "$notes/next/ready" -mmin -1440 2>/dev/null)" ] || return 1
  grep -qs . "$proof" || return 0
  read -r outcome time label _ < <(tail -n 1 "$proof") || return 0
  if [ "$outcome" = proven ]; then
    ((time < $(now) - DRILL_INTERVAL_SECONDS || time > $(now)))
  else
    [ "$label" != "${1##*.}" ]
  fi
}
