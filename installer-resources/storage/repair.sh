# shellcheck shell=bash disable=SC2154
# Written by Futago. Overwrites the blocks that differ on the standby node with the active node's.

SAVED_BLOCKS=/var/lib/futago-storage
RECONNECT_SECONDS=120

# On the standby node: copies the areas that are about to be overwritten, one file per area,
# named by its first 512-byte sector. Reads "SECTOR SECTORS" lines.
do_save_blocks() {
  local ranges path directory start sectors bytes=0 free
  ranges=$(cat)
  query_drbd
  [ "$role" = Secondary ] || fail not-active
  while read -r start sectors; do bytes=$((bytes + sectors * 512)); done <<<"$ranges"
  directory=$SAVED_BLOCKS/overwritten-$(date -u +%Y%m%dT%H%M%SZ)
  path=$(drbdadm sh-ll-dev "$RESOURCE") || fail not-saved "$SAVED_BLOCKS"
  free=$(mkdir -p "$directory" && stat -f -c '%a * %S' "$directory") || fail not-saved "$SAVED_BLOCKS"
  ((2 * bytes < free)) || fail not-saved "$SAVED_BLOCKS"
  # The page cache does not see DRBD's writes, and the dd of Ubuntu 26.04 cannot bypass it.
  blockdev --flushbufs "$path" || fail not-saved "$SAVED_BLOCKS"
  while read -r start sectors; do
    dd if="$path" of="$directory/$start" bs=1M iflag=skip_bytes,count_bytes conv=fsync status=none \
      skip=$((start * 512)) count=$((sectors * 512)) || fail not-saved "$SAVED_BLOCKS"
  done <<<"$ranges"
  emit saved "$bytes" "$directory"
}

is_connecting() {
  query_drbd && [[ ! $connection =~ ^(StandAlone|Unknown)$ ]]
}

# DRBD 8.4 copies the marked blocks when the nodes reconnect. DRBD 9 might only forget the marks
# then, so it is told to copy them.
start_resync() {
  if grep -q '^version: 9' /proc/drbd; then
    drbdadm -W--reset-bitmap=no invalidate-remote "$RESOURCE"
  else
    # futago-reconnect might connect first.
    drbdadm disconnect "$RESOURCE" && { drbdadm connect "$RESOURCE" || is_connecting; }
  fi
}

# On the active node. Argument: the KiB that the user has agreed to overwrite.
do_resync() {
  local confirmed=${1:-} said marked deadline
  read_uptime
  deadline=$((uptime + RECONNECT_SECONDS))
  data_is_mounted || fail not-active
  is_at_rest || fail not-at-rest
  marked=$(out_of_sync_kib) || fail not-at-rest
  [ -z "$confirmed" ] || ((marked <= confirmed)) || fail more-differences "$marked"
  said=$(start_resync 2>&1) || fail not-resynced "$said"
  until is_at_rest && [ "$(out_of_sync_kib)" = 0 ]; do
    read_uptime
    [ "$replication" != SyncSource ] || deadline=$((uptime + RECONNECT_SECONDS))
    ! has_passed "$deadline" || fail not-resynced "$shown_connection"
    sleep 1
  done
  emit resynced
}
