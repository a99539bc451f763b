# A disk's identity is the device UUID that "drbdadm create-md" writes into DRBD's metadata. It differs between the
# nodes, needs no serial number, and follows the data to a new virtual disk.

READ_TIMEOUT_SECONDS=10
# DRBD's note of the disk's last known size. The metadata of a disk that has grown is still at that end.
LAST_SIZE_FILE=/var/lib/drbd/drbd-minor-$MINOR.lkbd

# The page cache does not see DRBD's writes, and the dd of Ubuntu 26.04 cannot bypass it.
read_block() {
  local command=(dd "if=$1" bs=4096 "skip=$2" count=1 status=none)
  "${command[@]}" iflag=direct || { blockdev --flushbufs "$1" && "${command[@]}"; }
}

read_identity() {
  local disk=$1 size last_size=0 end hex uuid
  size=$(blockdev --getsize64 "$disk") || return
  [ ! -s "$LAST_SIZE_FILE" ] || read -r last_size _ <"$LAST_SIZE_FILE"
  for end in "$size" "$last_size"; do
    if ! [[ $end =~ ^[0-9]+$ ]] || ((end < 4096 || end > size)); then continue; fi
    hex=$(read_block "$disk" $((end / 4096 - 1)) | od --address-radix=n --format=x1 --width=4096) || return
    hex=${hex// /}
    # The magic number is at byte 60. The UUID is at byte 40 in the format of DRBD 8, and at byte 48 in that of DRBD 9.
    case ${hex:120:8} in
    8374026[bc]) uuid=${hex:80:16} ;;
    8374026d) uuid=${hex:96:16} ;;
    *) continue ;;
    esac
    [ "$uuid" != 0000000000000000 ] || break
    echo "$uuid"
    return
  done
  echo none
}

# Prints the disk's identity, "none" or "unreadable". A read from a hung disk cannot be interrupted, so it is abandoned.
identity_of() {
  local identity=none
  if [ -b "$1" ]; then
    read -r -t "$READ_TIMEOUT_SECONDS" identity < <(exec 2>/dev/null && read_identity "$1") || identity=unreadable
  fi
  echo "$identity"
}

type_of() {
  lsblk --nodeps --noheadings --raw --output TYPE "$1"
}

# Prints the record for the disk in the resource file, or nothing if that disk has no identity.
current_record() {
  local identity type
  read_disk_line "$RESOURCE_FILE" || return 0
  identity=$(identity_of "$configured_disk")
  [ "$identity" != none ] || return 0
  if [ "$identity" = unreadable ] || ! type=$(type_of "$configured_disk") || [ -z "$type" ]; then
    fail "Cannot read $configured_disk. Check the disk with \"journalctl -k\"."
  fi
  echo "$identity $type $configured_name"
}

# Returns 1 if do_record has work to do. It has if the disk has failed, which must not block the disk's replacement.
do_is_recorded() {
  local wanted recorded=
  wanted=$(current_record 2>/dev/null) || return 1
  [ ! -e "$RECORD" ] || recorded=$(<"$RECORD")
  [ "$recorded" = "$wanted" ]
}

# Declares that the disk in the resource file is the data disk.
do_record() {
  local wanted
  wanted=$(current_record) || exit
  if [ -z "$wanted" ]; then
    rm -f "$RECORD"
  elif [ ! -e "$RECORD" ] || [ "$(<"$RECORD")" != "$wanted" ]; then
    replace_file "$RECORD" "$wanted"
  fi
}

# Makes way for a replacement disk. Argument: NAME.
do_forget_missing() {
  search "$1"
  case $result in absent | unreadable) rm -f "$RECORD" && sync -d "${RECORD%/*}" ;; esac
}
