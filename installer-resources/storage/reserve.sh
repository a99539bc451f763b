# shellcheck shell=bash
# Written by Futago. The space that is held back on the data disk for the day it fills up.
# All state is on the data disk, so it follows the database to the peer. The two notes are
# symbolic links, because a short link needs no free block.

RESERVE_FILE=futago-reserve
RELEASED_NOTE=futago-reserve-released
ROOT_BLOCKS_NOTE=futago-root-blocks
SMALLEST_RESERVE=$((64 << 20))
LARGEST_RESERVE=$((2 << 30))

# Prints the size that the reserve should have: 5 % of the file system, within the limits above.
reserve_bytes() {
  local bytes
  bytes=$(total_bytes "$MOUNT") || return
  bytes=$((bytes / 20 >> 20 << 20))
  ((bytes >= SMALLEST_RESERVE)) || bytes=$SMALLEST_RESERVE
  ((bytes <= LARGEST_RESERVE)) || bytes=$LARGEST_RESERVE
  echo "$bytes"
}

reserve_state() {
  if [ -L "$MOUNT/$RELEASED_NOTE" ] || [ -L "$MOUNT/$ROOT_BLOCKS_NOTE" ]; then
    echo released
  elif [ -s "$MOUNT/$RESERVE_FILE" ]; then
    echo held
  else
    echo absent
  fi
}

# Prints how many bytes must be available before everything is held back again.
# Twice the reserve remains available afterwards, so restoring it never fills the disk.
bytes_needed_to_restore() {
  local reserve root_blocks
  reserve=$(reserve_bytes) || return
  root_blocks=$(readlink "$MOUNT/$ROOT_BLOCKS_NOTE") || root_blocks=0
  [[ $root_blocks =~ ^[0-9]+$ ]] || return
  echo $((3 * reserve + root_blocks * $(stat -f -c %S "$MOUNT")))
}

# Creates or restores the reserve if there is ample space.
do_keep_reserve() (
  data_is_mounted && [ "$(reserve_state)" != held ] || exit 0
  needed=$(bytes_needed_to_restore) && available=$(available_bytes) || exit
  ((available >= needed)) && enter_data_disk || exit 0
  if [ -L "$ROOT_BLOCKS_NOTE" ]; then
    tune2fs -r "$(readlink "$ROOT_BLOCKS_NOTE")" "$DEVICE" >/dev/null && rm "$ROOT_BLOCKS_NOTE" || exit
  fi
  if ! fallocate -l "$(reserve_bytes)" "$RESERVE_FILE"; then
    rm -f "$RESERVE_FILE"
    exit 1
  fi
  rm -f "$RELEASED_NOTE"
)

# Deletes the reserve file. Fails if there is none.
release_reserve_file() (
  enter_data_disk && [ -s "$RESERVE_FILE" ] || exit
  bytes=$(stat -c %s "$RESERVE_FILE") && rm "$RESERVE_FILE" || exit
  ln -sfn "$bytes" "$RELEASED_NOTE"
  # ext4 reuses freed blocks only after its journal has committed.
  sync -d .
  emit released file "$bytes"
)

# Lets postgres use the blocks that ext4 reserves for root. Fails if there are none.
release_root_blocks() (
  enter_data_disk || exit
  blocks=$(dumpe2fs -h "$DEVICE" 2>/dev/null | sed -n 's/^Reserved block count: *//p')
  ((${blocks:-0} > 0)) || exit
  ln -sfn "$blocks" "$ROOT_BLOCKS_NOTE" && tune2fs -r 0 "$DEVICE" >/dev/null || exit
  emit released root-blocks $((blocks * $(stat -f -c %S .)))
)
