# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# The state of DRBD, of the disk below it and of the system disk.

# About 40 s: longer than the 30 s after which Linux retries a SCSI or NVMe command.
readonly HUNG_DISK_ROUNDS=20
# About 20 s.
readonly FAILED_SYSTEM_DISK_ROUNDS=10
readonly RECORD_STANDING=/run/futago-record/standing

role=Unknown
drbd_events=
was_full=false
unreadable_rounds=0
backing_device=
disk_reader=
completed_io=
stalled_rounds=0

# A node whose DRBD does not answer keeps its role, so that a failed stop still reboots an active node.
query_drbd_with_timeout() {
  local last_role=$role
  query_drbd timeout -s KILL 5 || role=$last_role
}

# DRBD 9 is queried only after it has reported a change, because a query starts several processes.
refresh_drbd_state() {
  if read_proc_drbd; then
    close_drbd_events
    return
  elif [ -n "$drbd_events" ] && drain "$drbd_events"; then
    [ -n "$last_line" ] || [ "$connection" = Unknown ] || ((round % RARE_ROUNDS == 0)) || return 0
  elif ((round % SLOW_ROUNDS == 0)); then
    close_drbd_events
    exec {drbd_events}< <(follow_drbd_events 2>/dev/null)
  fi
  query_drbd_with_timeout
}

# A listener that is still running ends at the next event.
close_drbd_events() {
  [ -z "$drbd_events" ] || exec {drbd_events}<&-
  drbd_events=
}

peer_has_all_data() {
  [ "$connection $peer_disk" = 'Connected UpToDate' ]
}

# DRBD's handler needs the disk in order to claim the record. Until then no write is acknowledged, but this node keeps
# the witness's vote.
awaits_record() {
  [[ $peer_disk == *Unknown && -e $RECORD_STANDING ]]
}

peer_has_lost_disk() {
  [ "$peer_disk" = Diskless ] || [ "$peer_disk" = Failed ]
}

# A full disk is urgent only once PostgreSQL has crashed, which the client check notices within a second.
data_disk_is_full() {
  local blocks size
  if ((round % SLOW_ROUNDS == 0)) || $was_full || ! clients_are_served; then
    was_full=false
    if data_is_mounted && read -r blocks size < <(exec stat -f -c '%a %S' "$MOUNT"); then
      ((blocks * size / 1024 >= FULL_DISK_KIB)) || was_full=true
    fi
  fi
  $was_full
}

# Reads one block past the page cache, in the background: a read from a hung disk cannot be interrupted.
start_disk_read() {
  [ -b "$backing_device" ] || backing_device=$(readlink -e "$(timeout 5 drbdadm sh-ll-dev "$RESOURCE")")
  # The dd of Ubuntu 26.04 rejects direct reads.
  {
    dd if="$backing_device" bs=4096 count=1 iflag=direct ||
      { blockdev --flushbufs "$backing_device" && dd if="$backing_device" bs=4096 count=1; }
  } >/dev/null 2>&1 &
  disk_reader=$!
}

# A disk is hung if the read does not return and no other request completes either. A slow disk still completes some.
check_disk_responds() {
  local reads writes
  if [ "$role $disk" != 'Primary UpToDate' ]; then
    stalled_rounds=0 backing_device=
  elif [ -z "$disk_reader" ] || [ ! -e "/proc/$disk_reader" ]; then
    stalled_rounds=0 disk_reader=
    ((round % SLOW_ROUNDS != 0)) || start_disk_read
  elif disk_image_is_frozen; then
    stalled_rounds=0
  elif { read -r reads _ _ _ writes _ <"/sys/class/block/${backing_device##*/}/stat"; } 2>/dev/null; then
    [ "$reads $writes" = "$completed_io" ] || stalled_rounds=0
    completed_io="$reads $writes"
    stalled_rounds=$((stalled_rounds + 1))
    if ((stalled_rounds >= HUNG_DISK_ROUNDS)) && { peer_has_all_data || awaits_record; } &&
      property_is_off maintenance-mode; then
      reboot_for_failover "$backing_device has completed no I/O for $((stalled_rounds * ROUND_SECONDS)) s"
    fi
  fi
}

# Without its system disk a node can run no resource agent, so it can neither monitor nor hand over the database.
# This uses shell builtins and DRBD's last known state. If replication has broken since, DRBD has blocked all writes,
# because its fence-peer handler cannot run either.
check_system_disk() {
  if { read -r _ </etc/passwd; } 2>/dev/null; then
    unreadable_rounds=0
    return 0
  fi
  unreadable_rounds=$((unreadable_rounds + 1))
  if ((unreadable_rounds >= FAILED_SYSTEM_DISK_ROUNDS)) && [ "$role" = Primary ] && peer_has_all_data; then
    reboot_for_failover "the system disk cannot be read"
  fi
  return 1
}
