# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# The stamp: a file on the data disk that yields two numbers, CONFIRMED and LATEST. While DRBD writes to both disks, the
# active node keeps copying LATEST to CONFIRMED and raising LATEST. One disk can miss the last of these writes, but not
# the one before it. So a disk whose LATEST is below its peer's CONFIRMED has forgotten an acknowledged write.
# The numbers follow the time of day so that messages can date a copy, but they rise whatever the clock does.
# The writes alternate between two slots in separate blocks. DRBD resends a pending write when the peer returns, and
# with one slot that would make an old disk look current.

readonly STAMP_FILE=futago-stamp
readonly SLOT_FORMAT='%15d %15d' SLOT_CHARACTERS=31 SLOT_DISTANCE=4096
readonly SLOT_PATTERN='^(0|[1-9][0-9]{0,14}) +(0|[1-9][0-9]{0,14})$'

# Reads the file from standard input. Sets the arrays confirmed and latest, and the indexes older_slot and newer_slot.
parse_stamp() {
  local line
  confirmed=() latest=()
  while read -r line; do
    [[ ! $line =~ $SLOT_PATTERN ]] || confirmed+=("${BASH_REMATCH[1]}") latest+=("${BASH_REMATCH[2]}")
  done
  ((${#latest[@]} == 2)) && newer_slot=$((latest[1] >= latest[0])) && older_slot=$((1 - newer_slot))
}

# Prints "CONFIRMED LATEST" as the backing disk has them, mounted or not. Prints nothing if the disk has no stamp, and
# fails if that cannot be told. Argument: the disk.
stamp_on_disk() {
  local slots
  slots=$(read_data_file "$STAMP_FILE" "$1") || return
  if ! parse_stamp <<<"$slots"; then
    [ -z "$slots" ]
  elif ((confirmed[newer_slot] == latest[older_slot])); then
    echo "${confirmed[newer_slot]} ${latest[newer_slot]}"
  else
    # The disk lacks the writes between the two slots.
    echo "${confirmed[newer_slot]} ${latest[older_slot]}"
  fi
}

# Replaces the subshell that calls it. Arguments: the slot, CONFIRMED, LATEST.
overwrite_slot() {
  local text
  # shellcheck disable=SC2059 # The format is a constant.
  printf -v text "$SLOT_FORMAT" "$2" "$3"
  overwrite_data_file "$STAMP_FILE" $(($1 * SLOT_DISTANCE)) "$text" exec
}

# The new file counts only once debugfs finds it.
create_stamp() {
  local text
  printf -v text "$SLOT_FORMAT\n%-*s\n$SLOT_FORMAT" 0 0 $((SLOT_DISTANCE - SLOT_CHARACTERS - 2)) \
    'Do not change or delete this file. Futago uses it to detect a disk that has gone back in time.' 0 0
  create_data_file "$STAMP_FILE" "$text" && [ "$(stamp_on_disk "$(backing_disk)")" = '0 0' ]
}

read_mounted_stamp() {
  [ -f "$MOUNT/$STAMP_FILE" ] && parse_stamp <"$MOUNT/$STAMP_FILE"
}

# Call this in a subshell, and only if DRBD has been seen mirroring since the previous call ended.
advance_stamp() {
  local now last
  if ! read_mounted_stamp || ((latest[newer_slot] == 0)); then
    create_stamp && read_mounted_stamp || return
  fi
  last=${latest[newer_slot]}
  printf -v now '%(%s)T' -1
  overwrite_slot "$older_slot" "$last" $((now > last ? now : last + 1))
}
