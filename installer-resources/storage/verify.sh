# shellcheck shell=bash disable=SC2154
# Written by Futago. Compares the two disks with DRBD's online verification, from the active node.
# DRBD limits the verification to the resource's resync-rate.

# On the data disk, so the result survives a reboot and follows the database to the peer.
RESULT_FILE=futago-verification
VERIFY_INTERVAL_SECONDS=$((30 * 86400))
# Beside the result, while a verification is unfinished: the next sector, and the size of the device.
POSITION_FILE=futago-verification.position
# DRBD cannot stop within a slice. One GiB takes half a minute at the default rate.
SLICE_SECTORS=$((1 << 21))
NIGHTLY_SECONDS=$((2 * 3600))
VERIFY_LOCK=/run/futago-storage-verify.lock
# A verification ends after its current slice while another command holds this lock.
YIELD_LOCK=/run/futago-storage-yield.lock
# The size of this node's backing disk when it was last verified from here, or first seen.
VERIFIED_SIZE_FILE=/var/lib/drbd/futago-minor-$MINOR.verified-size

# Prints "verified TIME KIB", then "range SECTOR SECTORS" for each area that differed.
last_verification() {
  cat "$MOUNT/$RESULT_FILE" 2>/dev/null
}

last_verification_time() {
  local time
  read -r _ time _ < <(last_verification)
  [[ $time =~ ^[0-9]+$ ]] && echo "$time" || echo 0
}

# Succeeds if both disks are up to date and neither a resync nor a verification is running.
is_at_rest() {
  query_drbd && is_mirroring && [ "$replication" = Established ]
}

# differing_ranges SINCE. DRBD names the areas only in the kernel log.
differing_ranges() {
  journalctl -k -q -o cat --since "@$1" |
    sed -nE "s/.*\\b${DEVICE##*/}\\b.*Out of sync: start=([0-9]+), size=([0-9]+).*/range\\t\\1\\t\\2/p" | sort -u -k 2,2n
}

# verify_slice SECTOR END. Follows DRBD's events instead of polling: a brief disconnection also ends a verification,
# and must not look like a completed one.
verify_slice() (
  exec {events}< <(follow_drbd_events)
  listener=$!
  trap 'kill "$listener"' EXIT
  while read -r -u "$events" event && [ "$event" != 'exists -' ]; do :; done
  said=$(drbdadm "-W--start=$1" "-W--stop=$(($1 + SLICE_SECTORS < $2 ? $1 + SLICE_SECTORS : $2))" verify "$RESOURCE" 2>&1) || fail not-begun "$said"
  while read -r -u "$events" event; do
    case $event in
    *replication:Established*) if is_at_rest; then exit 0; else break; fi ;;
    *replication:Verify*) ;;
    *replication:* | *connection:*) break ;;
    esac
  done
  fail interrupted
)

# record FILE TEXT
record() (
  enter_data_disk && printf '%s\n' "$2" >"$1.new" && sync -d "$1.new" && mv "$1.new" "$1"
)

# Prints the sector at which an unfinished verification continues. A device that has grown is verified anew.
saved_position() {
  local sector size
  { read -r sector size <"$MOUNT/$POSITION_FILE"; } 2>/dev/null
  [[ ${sector:-} =~ ^[0-9]+$ && $size == "$(device_sectors)" ]] && echo "$sector" || echo 0
}

# Opening the device could keep DRBD from being demoted.
device_sectors() {
  cat "/sys/block/${DEVICE##*/}/size"
}

# Beyond a file system that is still growing, the disks are not equal yet. DRBD can go a little past its last sector.
comparable_sectors() {
  local bytes
  is_growing "$MOUNT" || { device_sectors; return; }
  bytes=$(file_system_bytes) && echo $(((bytes - (1 << 20)) / 512))
}

# verify_slices SECTOR [SECONDS]: returns 1 if it pauses before the end of the device.
verify_slices() {
  local sector=$1 size began
  size=$(comparable_sectors) || fail not-active
  read_uptime
  began=$uptime
  while :; do
    data_is_mounted || fail interrupted
    verify_slice "$sector" "$size" 7>&- || exit
    sector=$((sector + SLICE_SECTORS))
    ((sector < size)) || return 0
    echo "progress:$((100 * sector / size))"
    # A difference that is not on record yet must be found again after an interruption.
    [ "$(out_of_sync_kib)" != 0 ] || record "$POSITION_FILE" "$sector $size"
    flock --shared --nonblock "$YIELD_LOCK" true || return 1
    (($# == 1)) || ! has_passed $((began + $2)) || return 1
  done
}

# Waits until a running verification has paused. No other one starts until this process ends.
pause_verification() {
  exec 7>"$VERIFY_LOCK"
  { flock 8 && flock --timeout 3600 7; } 8>"$YIELD_LOCK" || fail not-at-rest
}

disk_size() {
  local path
  path=$(drbdadm sh-ll-dev "$RESOURCE") && blockdev --getsize64 "$path"
}

record_disk_size() {
  disk_size >"$VERIFIED_SIZE_FILE"
}

# If known differences have vanished, DRBD has copied one side over the other, and it might have been the damaged one.
# The earlier result then stays on record, and with it the alert.
require_undamaged_copy() {
  local recorded checked verdict example
  read -r _ _ recorded < <(last_verification)
  ((${recorded:-0} > 0)) || return 0
  checked=$(do_check_checksums) || { echo "$checked" && exit 1; }
  IFS=$'\t' read -r _ verdict _ example <<<"$checked"
  [ "$verdict" != bad ] || fail both-damaged "$example"
}

# conclude_verification BEGAN: records and prints the result.
conclude_verification() {
  local kib result
  kib=$(out_of_sync_kib) || fail interrupted
  ((kib > 0)) || require_undamaged_copy
  result=$(
    emit verified "$(date +%s)" "$kib"
    ((kib == 0)) || { journalctl --sync && differing_ranges "$1"; } || emit ranges-unknown
  )
  record "$RESULT_FILE" "$result" || fail not-recorded
  rm -f "$MOUNT/$POSITION_FILE"
  # On a full root disk this fails, which only repeats the verification the next night.
  record_disk_size
  printf '%s\n' "$result"
}

# Verifies the whole device now. A repair relies on this result, so nothing is taken over from earlier nights.
do_verify() {
  local began
  data_is_mounted || fail not-active
  pause_verification
  began=$(date +%s)
  is_at_rest || fail not-at-rest
  verify_slices 0 || fail interrupted
  conclude_verification "$began"
}

# A disk that grew might have been resynchronized wrongly if the drbdmeta wrapper was not installed yet, or was not in
# the search path. So a result does not count if it is older than the wrapper, or if the disk has grown since.
is_verification_due() {
  local age=$(($(date +%s) - $(last_verification_time)))
  ((age >= VERIFY_INTERVAL_SECONDS || age < 0)) || [ /usr/local/sbin/drbdmeta -nt "$MOUNT/$RESULT_FILE" ] ||
    [ "$(disk_size)" != "$(<"$VERIFIED_SIZE_FILE")" ]
}

# Called by "futago apply" and every night, so a verification that has paused or was interrupted continues.
# A cluster that is still being built has no database to verify.
do_verify_if_due() {
  local began
  [ -s "$VERIFIED_SIZE_FILE" ] || record_disk_size
  data_is_mounted && [ -e "$MOUNT/data/PG_VERSION" ] && ! is_growing "$MOUNT" && is_at_rest && is_verification_due || return 0
  exec 7>"$VERIFY_LOCK" && flock --nonblock 7 || return 0
  began=$(date +%s)
  # The owner learns of a difference at once. The repair then verifies the whole device.
  if verify_slices "$(saved_position)" "$NIGHTLY_SECONDS" || [ "$(out_of_sync_kib)" != 0 ]; then
    conclude_verification "$began"
  fi
}

# For the alerts: prints the KiB that are known to differ. Prints nothing on the standby node.
do_differences() {
  local recorded marked=0
  data_is_mounted || return 0
  read -r _ _ recorded < <(last_verification)
  if is_at_rest; then marked=$(out_of_sync_kib); fi
  echo $((marked > 0 ? marked : ${recorded:-0}))
}
