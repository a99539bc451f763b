# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Restores a backup into a directory of its own, beside the live database.

readonly WAL_ALLOWANCE_BYTES=$((192 * 1024 * 1024))

# copy_bytes BYTES: the space that the copy of a backup of that size needs.
copy_bytes() {
  echo $(($1 * 11 / 10 + WAL_ALLOWANCE_BYTES))
}

# Prints the room on the system disk and, on the active node, what a copy of the last backup needs. "tight" comes while
# the database can still grow by about a tenth. A disk is not judged while it holds a copy.
print_room() {
  local kind bytes size='' room copies=("$mount"/futago-scratch/* "$notes"/nex[t] "$mount"/futago-upgrade/work/*)
  [ -d "$own/copy" ] || [ -d "$own/drill" ] || echo "room $(room_bytes "$own" || echo 0)"
  is_here && [ -s "$notes/list" ] || return 0
  while read -r kind _ _ _ bytes _; do
    [[ $kind != backup || ! $bytes =~ ^[0-9]+$ ]] || size=$bytes
  done <"$notes/list"
  [ -n "$size" ] || return 0
  bytes=$(copy_bytes "$size")
  echo "copy-size $bytes"
  ((${#copies[@]} == 0)) && room=$(room_bytes "$mount") || return 0
  if ((room < bytes + size / 4)); then echo "tight $room"; else echo ample; fi
}

# create_copy_directory BYTES: sets into, and enters it. A copy that will go into service must be on the data disk.
create_copy_directory() {
  local room
  remove_copy "$copy_path" || exit
  await_growth "$mount" "$1"
  if [[ $copy_path == "$mount"/* ]]; then mkdir "$into"; else into=$(create_scratch "$copy_path" "$mount" "$1"); fi ||
    fail_with no-room "$copy_path"
  room=$(room_bytes "$into") || exit
  ((room > $1)) || fail_with no-room "$into: $(($1 >> 20)) MiB needed, $((room >> 20)) MiB available"
  cd "$into" || exit
}

# restore_files LABEL [OPTION...]: fails, with pgBackRest's error in $said, if the backup cannot be read.
restore_files() {
  local oid options timeline
  timeline=$(catalog_field follows "$1" 3)
  options=("--target-timeline=${timeline:-current}")
  choose_databases "$1"
  for oid in $excluded_oids; do options+=("--db-exclude=$oid"); done
  create_copy_directory "$(copy_bytes $(($(catalog_field backup "$1" 5) - excluded_bytes)))"
  transfer_restore "$into" "--process-max=$(process_count)" "--set=$1" "--pg1-path=$into/data" \
    "--tablespace-map-all=$into/tablespaces" "--recovery-option=restore_command=$self fetch $into %f %p" \
    "${options[@]}" "${@:2}" && return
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
      [ -z "${target_microseconds:-}" ] || set_recovery_target "$label"
      return
    fi
    [[ ! $said =~ $DAMAGE_MESSAGES ]] || suspect "$label" "${label%_*}"
    first_error=${first_error:-"$label: $(gist "$said")"}
    damaged_set=${label%_*}
  done
  fail_reading "$first_error"
}

report_last_transaction() {
  local time
  time=$(last_transaction_time)
  [ -z "$time" ] || result until "$time"
}

report_incomplete_archive() {
  local newest
  newest=$(catalog_field newest '' 2)
  # The newest segment may then be the other cluster's.
  if [ -n "$(catalog_field foreign '' 2)$(catalog_field abandoned '' 2)" ]; then
    newest=$(last_segment_of "$(final_timeline_of "$label")") || exit
  fi
  grep -q "restored log file \"$newest" "$into/log" || { suspect archive && result short "$newest"; }
}

# restore_to LABEL TIME: leaves a running server. LABEL and TIME may be "last".
restore_to() {
  local labels
  read_catalog || fail "$catalog"
  [ "$2" = last ] || read_target "$2"
  labels=$(usable_backups "$1" "$2" | intact_first) || exit
  recover "$labels" || replay_failed "$label"
  if [ "$2" = last ]; then report_incomplete_archive; else prove_target_reached; fi
  [ -z "$(catalog_field corrupt "$label" 2)" ] || result from-corrupt "$label"
  report_last_transaction
}

root_copy() {
  with_sandbox "$own/copy" off copy "$@"
}

# copy LABEL TIME [DATABASE]: a copy that is already there for the same time is reused.
do_copy() {
  lock_for_restore
  into=$own/copy
  if [ "$2" != last ] && [ "$(cat "$into/ready" 2>&1)" = "$*" ] && pg_isready -q -h "$into"; then
    report_last_transaction
    return
  fi
  do_catch_up
  remove_copy "$into" && make_copy "$into" restore_copy "$@"
}

restore_copy() {
  wanted_database=${3:-}
  restore_to "$1" "$2"
  note "$into/ready" "$@"
}

# Archives the latest WAL if it can. A repository that accepts no more may still have the time that is wanted.
do_catch_up() {
  ! is_here || (do_note_clock; do_flush) 2>/dev/null || :
}

do_discard() {
  lock_for_restore
  remove_copy "$own/copy" && remove_copy "$own/drill" && remove_copy "$notes/next" && do_end_switch || exit
  [ ! -e "$data" ] || remove_copy "$notes/offered" || exit
  if is_here && pg_isready -q; then
    drop_unfinished_databases
  fi
}
