# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# The state of DRBD, of the disk below it and of the system disk.

# About 40 s: longer than the 30 s after which Linux retries a SCSI or NVMe command.
readonly HUNG_DISK_ROUNDS=20
# About 20 s.
readonly FAILED_SYSTEM_DISK_ROUNDS=10

role=Unknown
drbd_events=
was_full=false
unreadable_rounds=0
backing_device=
disk_reader=
completed_io=
stalled_rounds=0

# Sets role, disk, connection, peer_role and peer_disk. DRBD 8.4 and 9 both print this format.
read_drbd_state() {
  local state
  disk=Unknown connection=Unknown peer_role=Unknown peer_disk=Unknown
  state=$(timeout -s KILL 5 drbdsetup events2 --now "$DRBD_RESOURCE" 2>/dev/null) || return 0
  state=${state//$'\n'/ ;}
  role=Unconfigured
  [[ ! $state =~ 'exists resource '[^\;]*' role:'([A-Za-z]+) ]] || role=${BASH_REMATCH[1]}
  [[ ! $state =~ 'exists device '[^\;]*' disk:'([A-Za-z]+) ]] || disk=${BASH_REMATCH[1]}
  [[ ! $state =~ 'exists connection '[^\;]*' connection:'([A-Za-z]+) ]] || connection=${BASH_REMATCH[1]}
  [[ ! $state =~ 'exists connection '[^\;]*' role:'([A-Za-z]+) ]] || peer_role=${BASH_REMATCH[1]}
  [[ ! $state =~ 'exists peer-device '[^\;]*' peer-disk:'([A-Za-z]+) ]] || peer_disk=${BASH_REMATCH[1]}
}

# Queries DRBD only after it has reported a change, because a query starts three processes.
refresh_drbd_state() {
  if [ -n "$drbd_events" ] && drain "$drbd_events"; then
    [ -n "$last_line" ] || [ "$connection" = Unknown ] || ((round % RARE_ROUNDS == 0)) || return 0
  elif ((round % SLOW_ROUNDS == 0)); then
    listen_to_drbd
  fi
  read_drbd_state
}

listen_to_drbd() {
  [ -z "$drbd_events" ] || exec {drbd_events}<&-
  exec {drbd_events}< <(exec drbdsetup events2 "$DRBD_RESOURCE" 2>/dev/null)
}

peer_has_all_data() {
  [ "$connection $peer_disk" = 'Connected UpToDate' ]
}

peer_has_lost_disk() {
  [ "$peer_disk" = Diskless ] || [ "$peer_disk" = Failed ]
}

data_is_mounted() {
  local mounts
  read -r -d '' mounts </proc/mounts
  [[ $'\n'$mounts == *$'\n'"$DRBD_DEVICE $MOUNT "* ]]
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
  [ -b "$backing_device" ] || backing_device=$(readlink -e "$(timeout 5 drbdadm sh-ll-dev "$DRBD_RESOURCE")")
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
    if ((stalled_rounds >= HUNG_DISK_ROUNDS)) && peer_has_all_data && property_is_off maintenance-mode; then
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
