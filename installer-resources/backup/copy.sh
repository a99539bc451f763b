# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Restores a backup into a directory of its own, beside the live database.

readonly WAL_ALLOWANCE_BYTES=$((192 * 1024 * 1024))

# Removes a copy once no server runs in it.
remove_copy() {
  local pid
  [ -d "$1" ] || return 0
  if [ -e "$1/data/postmaster.pid" ]; then
    pid=$(head -n 1 "$1/data/postmaster.pid")
    # After a reboot, the process ID may be another program's.
    if [ "/proc/$pid/cwd" -ef "$1/data" ]; then
      pg_ctl stop -s -m immediate -D "$1/data" || fail "the server in $1 does not stop"
    fi
  fi
  rm -f "$1/ready" && rm -rf --one-file-system "$1"
}

# restore_files LABEL [OPTION...]: fails, with pgBackRest's error in $said, if the backup cannot be read.
restore_files() {
  local size free needed timeline=(--target-timeline=current)
  # pgBackRest refuses the option here, and sets it itself.
  [ "${2:-}" != --type=immediate ] || timeline=()
  remove_copy "$into" && mkdir "$into" || exit
  trap '[ -e "$into/ready" ] || remove_copy "$into"' EXIT
  size=$(catalog_field backup "$1" 5)
  free=$(free_bytes "$into") || exit
  needed=$((size * 11 / 10 + WAL_ALLOWANCE_BYTES + $(copy_floor)))
  ((free > needed)) || fail_with no-room "$into: $((needed >> 20)) MiB needed, $((free >> 20)) MiB free"
  with_progress restore "--set=$1" "--pg1-path=$into/data" "--tablespace-map-all=$into/tablespaces" \
    "--recovery-option=restore_command=$self fetch $into %f %p" "${timeline[@]}" "${@:2}" && return
  [[ $said != *'No space left'* ]] || fail_with no-room "$into"
  return 1
}

# restore_first_readable LABELS [OPTION...]: sets label to the backup that was restored.
restore_first_readable() {
  local labels=$1 first_error='' damaged_set=''
  for label in $labels; do
    # The differential backups of a set share its full backup, so that is tried next.
    [[ $label != "$damaged_set"_* ]] || continue
    [ -z "$first_error" ] || result fallback "${first_error%%:*}" "$label"
    if restore_files "$label" "${@:2}"; then
      use_programs_of "$into/data"
      configure_temporary_server || fail_with no-start "its configuration cannot be written in $into"
      return
    fi
    first_error=${first_error:-"$label: $(gist "$said")"}
    damaged_set=${label%_*}
  done
  fail_reading "$first_error"
}

# Recovers again, and stops right after the last commit instead of right before the next one.
restore_to_last_commit() {
  local position
  position=$(last_replayed_commit) || fail "$label: its WAL cannot be read a second time"
  if [ -n "$position" ]; then
    restore_first_readable "$label" --type=lsn "--target=$position" --target-action=promote
    replay_wal && return
    grep -q 'stop point is before consistent recovery point' "$into/log" || replay_failed "$label"
  fi
  restore_first_readable "$label" --type=immediate --target-action=promote
  replay_wal || replay_failed "$label"
}

report_last_transaction() {
  local time
  time=$(last_transaction_time)
  [ -z "$time" ] || result until "$(date -u -d "$time" +%FT%T.%6NZ)"
}

report_incomplete_archive() {
  local newest
  newest=$(catalog_field newest '' 2)
  # The newest segment may then be the other cluster's.
  if [ -n "$(catalog_field foreign '' 2)" ]; then
    newest=$(archived_segments | awk -v timeline="$(timeline_of "$label")" 'index($1, timeline) == 1 { last = $1 }
      END { print last }') || exit
  fi
  grep -q "restored log file \"$newest" "$into/log" || result short "$newest"
}

# restore_to DIRECTORY LABEL TIME: leaves a running server. LABEL and TIME may be "last".
restore_to() {
  local labels dropped
  into=$1
  read_catalog || fail "$catalog"
  labels=$(usable_backups "$2" "$3" | intact_first) || exit
  if [ "$3" = last ]; then
    restore_first_readable "$labels"
    replay_wal || replay_failed "$label"
    report_incomplete_archive
  else
    restore_first_readable "$labels" --type=time "--target=$3" --target-action=promote
    replay_wal || replay_failed "$label"
    dropped=$(half_dropped_databases 2>/dev/null)
    [ -z "$dropped" ] || restore_to_last_commit
  fi
  [ -z "$(catalog_field corrupt "$label" 2)" ] || result from-corrupt "$label"
  report_last_transaction
}

root_copy() {
  with_sandbox "$own/copy" off copy "$@"
}

# copy LABEL TIME: a copy that is already there for the same time is reused.
do_copy() {
  alone restore
  into=$own/copy
  if [ "$2" != last ] && [ "$(cat "$into/ready" 2>&1)" = "$*" ] && pg_isready -q -h "$into"; then
    report_last_transaction
    return
  fi
  do_catch_up
  restore_to "$into" "$1" "$2"
  note "$into/ready" "$@"
}

# Archives the latest WAL if it can. A repository that accepts no more may still have the time that is wanted.
do_catch_up() {
  ! is_here || (do_flush) 2>/dev/null || :
}

do_discard() {
  alone restore
  remove_copy "$own/copy" && remove_copy "$own/drill" && remove_copy "$notes/next" || exit
  if is_here && pg_isready -q; then
    drop_unfinished_databases
  fi
}
