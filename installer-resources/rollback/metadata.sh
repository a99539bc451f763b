# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Reads and changes the generation identifiers (UUIDs) in DRBD's superblock, in the formats of DRBD 8.4 and 9.
# drbdmeta is not used for reading: it opens the disk exclusively, which would make a simultaneous attach fail.

readonly NO_UUID=0000000000000000 BLANK_UUID=0000000000000004
readonly LAST_KNOWN_SIZE_FILE=/var/lib/drbd/drbd-minor-$MINOR.lkbd

# Sets superblock, in hexadecimal. Fails if there is none. Arguments: the disk, its size in bytes.
read_superblock() {
  superblock=$(dd if="$1" bs=4096 skip=$(($2 / 4096 - 1)) count=1 status=none 2>/dev/null |
    od --address-radix=n --format=x1 --output-duplicates | tr -d ' \n') || return
  [[ ${superblock:120:8} == 8374026[bcd] ]]
}

# Appends the UUID at this byte offset to uuids, without its lowest bit, which only records the role.
take_uuid() {
  printf -v "uuids[${#uuids[@]}]" %016x $((16#${superblock:$1 * 2:16} & ~1))
}

# Sets format, format_options, consistent, and uuids: the current one, the bitmap's, and two earlier ones.
# Fails if the disk is missing, unreadable or without metadata. Argument: the disk.
read_metadata() {
  local superblock bytes peer_id offsets offset
  # The page cache does not see DRBD's writes.
  bytes=$(blockdev --flushbufs --getsize64 "$1" 2>/dev/null) || return
  if ! read_superblock "$1" "$bytes"; then
    # The metadata of a disk that has grown stays in its old place until DRBD moves it.
    { read -r bytes _ <"$LAST_KNOWN_SIZE_FILE"; } 2>/dev/null && read_superblock "$1" "$bytes" || return
  fi
  if [ "${superblock:120:8}" = 8374026d ]; then
    peer_id=$((16#${superblock:92 * 2:8} == 0 ? 1 : 0))
    format=v09 format_options=("--node-id=$peer_id") offsets=(8 $((112 + 32 * peer_id)) 1136 1144)
  else
    format=v08 format_options=() offsets=(8 16 24 32)
  fi
  consistent=$((16#${superblock:56 * 2:8} & 1))
  uuids=()
  for offset in "${offsets[@]}"; do
    take_uuid "$offset"
  done
}

is_blank() {
  read_metadata "$1" && [ "${uuids[0]}" = "$BLANK_UUID" ]
}

# Arguments: a detached disk, and CURRENT:BITMAP:EARLIER:EARLIER:CONSISTENT:UP_TO_DATE:PRIMARY.
# An empty field keeps its value. The change is a single write, so a power cut cannot leave half of it.
change_metadata() {
  local output
  read_metadata "$1" || return
  output=$(/sbin/drbdmeta --force "$MINOR" "$format" "$1" internal "${format_options[@]}" set-gi "$2" 2>&1) && return
  log "Cannot change the DRBD metadata on $1: $output"
  return 1
}

# DRBD treats the disk like a new one: it never serves from it, and copies the peer's entire disk onto it.
mark_as_blank() {
  change_metadata "$1" "$BLANK_UUID:0:0:0:0:0:0"
}

random_uuid() {
  od --address-radix=n --format=x8 --read-bytes=8 /dev/urandom | tr -d ' '
}

# DRBD finds no generation in common with the peer, and so picks neither disk as the source.
mark_as_diverged() {
  change_metadata "$1" "$(random_uuid):$(random_uuid):0:0"
}

# DRBD refuses to promote the node.
mark_as_outdated() {
  change_metadata "$1" :::::0
}

mark_as_promotable() {
  change_metadata "$1" :::::1
}
