# shellcheck shell=bash disable=SC2034,SC2154
# Written by Futago, the same on both nodes. To undo: futago remove.
# Small files in the root of the data disk, which a node can also read while the disk is not mounted. Needs drbd.sh.

# Prints the lines of two numbers that the file has on the backing disk, or nothing if the file is missing. Fails if that
# cannot be told. Arguments: the file's name, the disk.
read_data_file() {
  local output line status=1
  # -c skips the allocation bitmaps. -D bypasses the page cache, which does not see DRBD's writes.
  output=$(debugfs -c -D -R "cat /$1" "$2" 2>&1 | tr -d '\0')
  [[ $output != *'File not found by ext2_lookup'* ]] || return 0
  while IFS= read -r line; do
    [[ ! $line =~ ^\ *[0-9a-f]+\ +[0-9]+$ ]] || { echo "$line" && status=0; }
  done <<<"$output"
  return "$status"
}

# Replaces the file with the text. debugfs does not read the journal, so the file must reach its final place.
# Working inside the mount keeps an unmount from redirecting the file to the system disk. Arguments: its name, the text.
create_data_file() (
  cd "$MOUNT" && [ "$(stat -c %d .)" != "$(stat -c %d ..)" ] && rm -f "$1" || exit
  set -o noclobber
  printf '%s\n' "$2" >"$1" && sync --file-system .
)

# An overwrite in place needs neither free space nor the journal. DRBD does not wait for the peer to flush its disk
# cache, but the next write does. The line break is that next write.
# Arguments: the file's name, the offset, the line, and "exec" to save a process at the end of a subshell.
overwrite_data_file() {
  ${4:+exec} dd of="$MOUNT/$1" seek="$2" bs="${#3}" conv=nocreat,notrunc oflag=dsync,nofollow,seek_bytes status=none <<<"$3"
}
