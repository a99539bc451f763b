# shellcheck shell=bash disable=SC2034,SC2154
# Written by Futago, the same on both nodes. To undo: futago remove.
# Small files in the root of the data disk, which a node can also read while the disk is not mounted. Needs drbd.sh.

# Prints the file as the backing disk has it, or nothing if it is missing. Fails if that cannot be told.
# Arguments: the file's name, the disk.
read_data_file() {
  local output
  # -c skips the allocation bitmaps. -D bypasses the page cache, which does not see DRBD's writes.
  output=$(debugfs -c -D -R "cat /$1" "$2" 2>&1 | tr -d '\0')
  [[ $output != *'File not found by ext2_lookup'* ]] || return 0
  grep -E '^ *[0-9a-f]+ +[0-9]+$' <<<"$output"
}

# Replaces the file with the text. debugfs does not read the journal, so the file must reach its final place.
# Working inside the mount keeps an unmount from redirecting the file to the system disk. Arguments: its name, the text.
create_data_file() (
  cd "$MOUNT" && [ "$(stat -c %d .)" != "$(stat -c %d ..)" ] && rm -f "$1" || exit
  set -o noclobber
  printf '%s\n' "$2" >"$1" && sync --file-system .
)

# An overwrite in place needs neither free space nor the journal. DRBD does not wait for the peer to flush its disk
# cache, but the next write does. The line break is that next write. Arguments: the file's name, the offset, the line.
overwrite_data_file() {
  dd of="$MOUNT/$1" seek="$2" bs="${#3}" conv=nocreat,notrunc oflag=dsync,nofollow,seek_bytes status=none <<<"$3"
}
