# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# The stamp: a file on the data disk with two numbers, CONFIRMED and LATEST. While DRBD writes to both disks, the
# active node keeps copying LATEST to CONFIRMED and raising LATEST. One disk can miss the last of these writes, but not
# the one before it. So a disk whose LATEST is below its peer's CONFIRMED has forgotten an acknowledged write.
# The numbers follow the time of day so that messages can date a copy, but they rise whatever the clock does.

readonly STAMP_FILE=futago-stamp
readonly STAMP_PATTERN='^ *(0|[1-9][0-9]{0,14}) +(0|[1-9][0-9]{0,14})$'
readonly STAMP_CHARACTERS=31

# Prints "CONFIRMED LATEST" as the backing disk has them, mounted or not. Prints nothing if the disk has no stamp, and
# fails if that cannot be told. Argument: the disk.
stamp_on_disk() {
  local output line
  # -c skips the allocation bitmaps. -D bypasses the page cache, which does not see DRBD's writes.
  output=$(debugfs -c -D -R "cat /$STAMP_FILE" "$1" 2>&1 | tr -d '\0')
  while read -r line; do
    if [[ $line =~ $STAMP_PATTERN ]]; then
      echo "${BASH_REMATCH[1]} ${BASH_REMATCH[2]}"
      return
    fi
  done <<<"$output"
  [[ $output == *'File not found by ext2_lookup'* ]]
}

data_is_mounted() {
  local mounts
  read -r -d '' mounts </proc/mounts
  [[ $'\n'$mounts == *$'\n'"$DEVICE $MOUNT "* ]]
}

# Arguments: CONFIRMED, LATEST. The file is overwritten in place, which needs neither free space nor the journal.
# DRBD does not wait for the peer to flush its disk cache, but the next write does. The line break is that next write.
overwrite_stamp() {
  local text
  printf -v text '%15d %15d' "$1" "$2"
  exec dd of="$MOUNT/$STAMP_FILE" bs="$STAMP_CHARACTERS" conv=nocreat,notrunc oflag=dsync,nofollow status=none <<<"$text"
}

# debugfs does not read the journal, so the new file must reach its final place before it counts.
# Working inside the mount keeps an unmount from redirecting the file to the system disk.
create_stamp() (
  cd "$MOUNT" && [ "$(stat -c %d .)" != "$(stat -c %d ..)" ] && rm -f "$STAMP_FILE" || exit
  set -o noclobber
  printf '%15d %15d\n' 0 0 >"$STAMP_FILE" && sync --file-system . &&
    [ "$(stamp_on_disk "$(backing_disk)")" = '0 0' ]
)

# Call this in a subshell, and only if DRBD has been seen mirroring since the previous call ended.
advance_stamp() {
  local text='' latest=0 now
  [ ! -f "$MOUNT/$STAMP_FILE" ] || IFS='' read -r text <"$MOUNT/$STAMP_FILE"
  [[ ! $text =~ $STAMP_PATTERN ]] || latest=${BASH_REMATCH[2]}
  ((latest > 0)) || create_stamp || return
  printf -v now '%(%s)T' -1
  overwrite_stamp "$latest" $((now > latest ? now : latest + 1))
}
