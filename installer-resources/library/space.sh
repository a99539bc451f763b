# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# The free-space rule: no work of Futago's takes a file system below its floor. Most functions take a directory.

# Prints the bytes that postgres can still write.
free_bytes() {
  local product
  product=$(stat -f -c '%a * %S' "$1") && echo $((product))
}

total_bytes() {
  local product
  product=$(stat -f -c '%b * %S' "$1") && echo $((product))
}

# set_floor BYTES: 5 % of a file system, but from 96 MiB to 2 GiB. NodeChecks.java estimates it before the disk exists.
set_floor() {
  local share=$(($1 / 20)) least=$((96 << 20)) most=$((2 << 30))
  floor=$((share < least ? least : share > most ? most : share))
}

floor_bytes() {
  local total floor
  total=$(total_bytes "$1") && set_floor "$total" && echo "$floor"
}

# Prints the free bytes above the floor, or 0. A restore asks every second, so this starts only one program.
room_bytes() {
  local products free floor
  products=$(stat -f -c '%a*%S %b*%S' "$1") || return
  free=$((${products% *}))
  set_floor $((${products#* }))
  echo $((free > floor ? free - floor : 0))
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

# A new file system on a large disk has this file until it fills that disk; see storage/extend.sh.
GROWING_NOTE=futago-growing

# is_growing MOUNT
is_growing() {
  [ -e "$1/$GROWING_NOTE" ]
}

# growth_bytes MOUNT: prints about how much free space is still to come.
growth_bytes() {
  local device total sectors
  is_growing "$1" || { echo 0 && return; }
  device=$(mountpoint -d "$1") && read -r sectors <"/sys/dev/block/$device/size" && total=$(total_bytes "$1") || return
  echo $(((sectors * 512 - total) * 9 / 10))
}

# await_growth MOUNT BYTES: returns when there is that much room, or when the file system has not grown for 15 minutes.
await_growth() (
  local total last='' idle_rounds=0
  is_growing "$1" && exec 9<"$1/$GROWING_NOTE" && flock --shared 9 || exit 0
  while is_growing "$1" && (($(room_bytes "$1") <= $2 && idle_rounds++ < 450)); do
    sleep 2
    total=$(total_bytes "$1")
    [ "$total" = "$last" ] || last=$total idle_rounds=0
  done
)
