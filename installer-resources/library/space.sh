# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# The free-space rule: no work of Futago's takes a file system below its floor. Each function takes a directory.

# Prints the bytes that postgres can still write.
free_bytes() {
  local product
  product=$(stat -f -c '%a * %S' "$1") && echo $((product))
}

# 5 % of the file system, but from 96 MiB to 2 GiB. NodeChecks.java estimates it before the disk exists.
floor_bytes() {
  local product bytes least=$((96 << 20)) most=$((2 << 30))
  product=$(stat -f -c '%b * %S' "$1") || return
  bytes=$((product / 20))
  echo $((bytes < least ? least : bytes > most ? most : bytes))
}

# Prints the free bytes above the floor, or 0.
room_bytes() {
  local free floor
  free=$(free_bytes "$1") && floor=$(floor_bytes "$1") && echo $((free > floor ? free - floor : 0))
}

is_at_floor() {
  [ "$(room_bytes "$1" 2>/dev/null)" = 0 ]
}

# await_floor DIRECTORY PID: fails if that process ends first. The directory need not exist yet.
await_floor() {
  local room
  while kill -0 "$2" 2>/dev/null; do
    room=$(room_bytes "$1" 2>/dev/null)
    [ "$room" != 0 ] || return 0
    if ((${room:-0} > 128 << 20)); then sleep 1; else sleep 0.2; fi
  done
  return 1
}
