# shellcheck shell=bash
# Written by Futago. Protects the data when the backing disk has grown while DRBD was down.
# DRBD keeps its metadata at the end of the disk, and drbdmeta moves it to the new end when DRBD starts. The move
# shifts the bitmap of the blocks that the peer lacks (drbd-utils 9.34 and earlier). DRBD would then copy the wrong
# blocks and report both disks as UpToDate. Therefore, every block is marked after a move.

# Exists from before the move until all blocks are marked, so that a power loss in between cannot skip the marking.
# It contains "unmarked" if no block was marked before the move.
MOVE_MARKER=/var/lib/drbd/futago-minor-$MINOR.moving
ROLLBACK_PROGRAM=/usr/local/sbin/futago-rollback

# Succeeds if DRBD's superblock is at the end of the disk. Returns 1 if it is not, and 2 if the disk cannot be read.
metadata_is_at_end() {
  local disk=$1 bytes magic
  # The page cache does not see DRBD's writes, and the dd of Ubuntu 26.04 cannot bypass it.
  blockdev --flushbufs "$disk" && bytes=$(blockdev --getsize64 "$disk") &&
    magic=$(dd if="$disk" bs=4096 skip=$((bytes / 4096 - 1)) count=1 status=none |
      od --address-radix=n --format=x1 --skip-bytes=60 --read-bytes=4) || return 2
  # The last digit tells the format, and whether DRBD was stopped cleanly.
  [[ $magic == ' 83 74 02 6'[bcd] ]]
}

# Reads the metadata at its old location, and moves nothing.
begin_move() {
  local format=$1 disk=$2 counts
  counts=$(drbdmeta --force "$MINOR" "$format" "$disk" internal dump-md 2>&1 |
    grep -e '^# bits-set ' -e '^No valid meta data found' | sort -u)
  # The metadata that create-md is about to write on a blank disk has not moved.
  [ "$counts" != 'No valid meta data found' ] || return 0
  if [ "$counts" = '# bits-set 0;' ]; then echo unmarked; fi >"$MOVE_MARKER" && sync --file-system "$MOVE_MARKER"
}

# Sets every bit of the bitmap, which lies between the data and the activity log in both metadata formats.
mark_all_blocks() {
  local format=$1 disk=$2 header bitmap_start bitmap_end
  header=$(drbdmeta --force "$MINOR" "$format" "$disk" internal dump-md 2>/dev/null | grep '^# [a-z]*_offset ') &&
    [[ $header =~ bm_offset\ ([0-9]+) ]] && bitmap_start=${BASH_REMATCH[1]} &&
    [[ $header =~ al_offset\ ([0-9]+) ]] && bitmap_end=${BASH_REMATCH[1]} &&
    ((0 < bitmap_start && bitmap_start < bitmap_end)) || return
  head --bytes=$((bitmap_end - bitmap_start)) /dev/zero | tr '\0' '\377' |
    dd of="$disk" bs=1M seek="$bitmap_start" iflag=fullblock oflag=seek_bytes conv=notrunc,fsync status=none
}

# DRBD copies the marked blocks only if one node is ahead, or has crashed as the Primary. If both nodes stopped with
# the same data, the marks would stay and be reported as differences. The flag does not override a peer that is ahead.
# It is not set on disks that were already known to differ, because this one might be the damaged copy.
mark_as_crashed_primary() {
  local format=$1 disk=$2
  [ "$(<"$MOVE_MARKER")" = unmarked ] || return 0
  case $format in
  v08) drbdmeta --force "$MINOR" v08 "$disk" internal set-gi ::::::::::1 ;;
  v09) drbdmeta --force "$MINOR" v09 "$disk" internal --node-id=0 set-gi :::::::1 ;;
  esac >/dev/null 2>&1
}

# If this fails, the marker stays and DRBD does not attach the disk.
finish_move() {
  local format=$1 disk=$2
  [ -e "$MOVE_MARKER" ] || return 0
  metadata_is_at_end "$disk"
  case $? in
  0)
    mark_all_blocks "$format" "$disk" && mark_as_crashed_primary "$format" "$disk" || return
    logger --tag futago-storage --priority local0.warning \
      "$disk has grown while DRBD was down. DRBD will resynchronize the entire disk." 2>/dev/null
    ;;
  1) ;; # There was no metadata to move.
  *) return 1 ;;
  esac
  rm -f "$MOVE_MARKER"
}

# Calls the program that knows the data disk by its identity. "futago apply" installs it after this one.
futago_disk() {
  [ ! -e /var/lib/futago/futago-disk ] || bash /var/lib/futago/futago-disk "$@" </dev/null
}

# Runs the real drbdmeta with these arguments: options, MINOR FORMAT DISK internal COMMAND.
do_drbdmeta() {
  local ours=" ($MINOR|$DEVICE) (v0[89]) (.+) (flex-)?internal " format disk status=0
  # The file of restore-md can be relative to the caller's directory.
  cd "${OLDPWD:-/}" 2>/dev/null || true
  [[ " $* " =~ $ours ]] || exec drbdmeta "$@"
  format=${BASH_REMATCH[2]} disk=${BASH_REMATCH[3]}
  # futago-rollback sets the variable when it reattaches the disk that it has just detached.
  [ -n "${FUTAGO_COPY_IS_DECIDED:-}" ] || futago_disk admit "$disk" "$@" || return 1
  [ -e "$MOVE_MARKER" ] || metadata_is_at_end "$disk" || begin_move "$format" "$disk" || return
  drbdmeta "$@" || status=$?
  # New metadata has a new identity.
  ((status != 0)) || futago_disk record
  if ! finish_move "$format" "$disk"; then
    echo "futago-storage: $disk has grown, but its blocks could not be marked for a full resynchronization." \
      "Check the disk with \"journalctl -k\", and start DRBD again." >&2
    return 1
  fi
  # DRBD applies the activity log just before each attach, and does not attach the disk if that fails.
  if ((status == 0)) && [[ " $* " == *' apply-al '* && -x $ROLLBACK_PROGRAM ]]; then
    exec "$ROLLBACK_PROGRAM" before-attach "$disk"
  fi
  return "$status"
}

# An online resize moves the metadata on both nodes, but DRBD records the new location only on the node that ran the
# command. The other node would not find its metadata after its disk has grown again.
# DRBD records the end of the disk as the location, which is wrong for a disk that has grown but was not resized yet.
do_record_metadata_location() {
  local path
  query_drbd && [[ $disk =~ ^(UpToDate|Consistent|Outdated|Inconsistent)$ ]] || return 0
  path=$(drbdadm sh-ll-dev "$RESOURCE") || return
  metadata_is_at_end "$path"
  case $? in
  0) drbdsetup check-resize "$MINOR" ;;
  1) ;;
  *) return 1 ;;
  esac
}
