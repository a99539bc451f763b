# Searches the node's block devices for the recorded identity. Nothing here writes to a disk or a file.

# Futago accepts no smaller disk. This also skips empty drives.
SMALLEST_BYTES=$((128 << 20))
DRBD_MAJOR=147

# Prints the disk as DRBD spells it, or nothing if none is attached.
attached_disk() {
  local shown pattern='[[:space:]]disk[[:space:]]+"(/[^"]+)";'
  [ -e /proc/drbd ] || return 0
  shown=$(drbdsetup show "$RESOURCE" 2>&1)
  case $? in
  0) [[ ! $shown =~ $pattern ]] || echo "${BASH_REMATCH[1]}" ;;
  10 | 20) ;; # The resource is down.
  *) fail "\"drbdsetup show $RESOURCE\" failed: $shown" ;;
  esac
}

# Prints the devices that might be the data disk. Arguments: NAME, the recorded type.
# The type excludes other views of the same blocks, such as the disk around a partition or a path of a multipath device.
candidates() {
  local name=$1 wanted_type=$2 device type size
  # Logical volumes and the loop device of an image keep their names. Any other match would be a snapshot.
  if [[ $wanted_type == lvm && $name == /dev/*/* || $name == /dev/loop0 ]]; then
    echo "$name"
    return
  fi
  lsblk --noheadings --raw --paths --bytes --exclude "$DRBD_MAJOR" --output NAME,TYPE,SIZE | sort -u |
    while read -r device type size; do
      if [ "$type" = "$wanted_type" ] && ((size >= SMALLEST_BYTES)); then
        if [ "$device" -ef "$name" ]; then echo "$name"; else echo "$device"; fi
      fi
    done
}

size_of() {
  lsblk --nodeps --noheadings --raw --bytes --output SIZE "$1"
}

# Like search, for the candidates. Arguments: NAME, the recorded type, the recorded identity.
scan() {
  local devices device matches=() unreadable=()
  devices=$(candidates "$1" "$2") || fail 'Cannot list the disks. Check the output of "lsblk".'
  while read -r device; do
    case $(identity_of "$device") in
    "$3") matches+=("$device") ;;
    unreadable) unreadable+=("$device") ;;
    esac
  done <<<"$devices"
  # The data disk might only be slow, and the match a copy of it.
  for device in "${unreadable[@]}"; do
    if ((${#matches[@]} == 1)) && [ "$(size_of "$device")" = "$(size_of "${matches[0]}")" ]; then matches=(); fi
  done
  case ${#matches[@]}:${#unreadable[@]} in
  0:0) result=absent disks= ;;
  0:*) result=unreadable disks=${unreadable[*]} ;;
  1:*) result=found disks=${matches[0]} ;;
  *) result=ambiguous disks=${matches[*]} ;;
  esac
}

# Looks for the disk that NAME stands for, and sets $result and $disks:
#   found       $disks is the data disk.
#   ambiguous   All of $disks have the data disk's identity.
#   absent      No disk has it.
#   unreadable  One of $disks, which cannot be read, might be the data disk.
#   unrecorded  The identity is not known yet.
search() {
  local name=$1 identity type recorded_name
  result=found
  if read_disk_line "$RESOURCE_FILE" && [ "$configured_name" = "$name" ]; then
    # With any other spelling in the resource file, "drbdadm adjust" would detach the disk.
    disks=$(attached_disk) || exit
    [ -z "$disks" ] || return 0
  fi
  if [ ! -e "$RECORD" ]; then
    result=unrecorded disks=
    return
  fi
  read -r identity type recorded_name <"$RECORD" || fail "Cannot read $RECORD. Check the system disk."
  disks=$name
  if [ "$name" != "$recorded_name" ]; then
    # A name that has changed in cluster.json means the disk that has this name now.
    [[ $(identity_of "$name") == "$identity" && $(type_of "$name") == "$type" ]] || result=absent disks=
  elif [[ $name != /dev/*/* || $(identity_of "$name") != "$identity" ]]; then
    # Only a persistent name, such as one in /dev/disk/by-id, can tell the disk from a copy of it.
    scan "$name" "$type" "$identity"
  fi
}

# Prints the result of the search and its disks. Argument: NAME.
do_search() {
  search "$1"
  echo "$result${disks:+ $disks}"
}

# Prints the data disk if it is found, and otherwise NAME, which might be its replacement. Argument: NAME.
do_path() {
  search "$1"
  if [ "$result" = found ]; then echo "$disks"; else echo "$1"; fi
}

# Prints the data disk, and fails if it cannot be identified.
do_identified() {
  read_disk_line "$RESOURCE_FILE" || return
  search "$configured_name"
  case $result in
  found) echo "$disks" ;;
  unrecorded) echo "$configured_disk" ;;
  *) return 1 ;;
  esac
}
