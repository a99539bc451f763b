# shellcheck shell=bash disable=SC2154
# Written by Futago. Speeds up a long resynchronization of DRBD 8.4, on the node that receives it.

# The peer sends only a note for each block of zeros, which needs a local disk that supports discards. DRBD counts these
# blocks against its rate all the same, so the rate is raised for as long as little arrives. The options cannot be in
# the resource file: DRBD drops them for other disks, and "drbdadm adjust" would never be satisfied.

LONG_RESYNC_KIB=$((2 << 20))
LARGEST_BLOCK_BYTES=$((1 << 20))
# DRBD requests at most half of its "max-buffers" ten times per second, which usually comes to 156 MiB. Recent kernels
# drop the connection if these requests exceed their reserve of 32 MiB while memory is short, so the buffers stay.
FASTEST_KIB=$((160 << 10))

# Sets received_kib and remaining_kib. Fails unless this node is receiving.
read_resync() {
  local text pattern="[^0-9]$MINOR: [^"$'\n'"]*. +ns:[0-9]+ nr:([0-9]+) [^"$'\n'"]* oos:([0-9]+)"
  read_proc_drbd && [ "$replication" = SyncTarget ] || return
  { read -r -d '' text </proc/drbd; } 2>/dev/null
  [[ ${text:-} =~ $pattern ]] && received_kib=${BASH_REMATCH[1]} remaining_kib=${BASH_REMATCH[2]}
}

# Sets block_bytes. DRBD recognizes zeros only in requests of exactly that size. Fails if the disk cannot take them.
choose_block_size() {
  local request_kib discard_bytes
  read_drbd_state
  read -r request_kib <"/sys/block/drbd$MINOR/queue/max_hw_sectors_kb" &&
    discard_bytes=$(lsblk --nodeps --noheadings --bytes --output DISC-MAX "$(backing_disk)") || return
  block_bytes=$LARGEST_BLOCK_BYTES
  while ((block_bytes > request_kib << 10)); do block_bytes=$((block_bytes / 2)); done
  ((discard_bytes >= block_bytes))
}

# DRBD writes to the kernel log at each change. A failed command would print the shared secret. A disk can keep its old
# contents after a discard, and an older resource file does not say so. Arguments: the rate in KiB, the block size.
set_resync_options() {
  drbdadm disk-options "--resync-rate=$1K" "--rs-discard-granularity=$2" --discard-zeroes-if-aligned=no "$RESOURCE" \
    >/dev/null 2>&1
}

do_thin_resync() {
  local rate=$RESYNC_KIB applied='' block_bytes arrived synchronized
  $MAY_DEALLOCATE && read_resync && ((remaining_kib > LONG_RESYNC_KIB)) && choose_block_size || return 0
  trap 'set_resync_options "$RESYNC_KIB" 0' EXIT
  while read_resync; do
    # "drbdadm adjust" resets the options.
    if [[ $rate != "$applied" || $(drbdsetup show "$RESOURCE") != *rs-discard-granularity* ]]; then
      set_resync_options "$rate" "$block_bytes" && applied=$rate || return
    fi
    arrived=$received_kib synchronized=$remaining_kib
    sleep 1
    read_resync || break
    arrived=$((received_kib - arrived)) synchronized=$((synchronized - remaining_kib))
    rate=$RESYNC_KIB
    ((rate >= FASTEST_KIB || arrived * FASTEST_KIB >= synchronized * RESYNC_KIB)) || rate=$FASTEST_KIB
  done
}

# The peer adopts each rate, and keeps the raised one if this node fails.
restore_resync_rate() {
  ((RESYNC_KIB < FASTEST_KIB)) && read_proc_drbd && [[ $replication =~ ^(Off|Established)$ ]] &&
    [[ $(drbdsetup show "$RESOURCE") =~ resync-rate[[:space:]]+${FASTEST_KIB}k ]] || return 0
  set_resync_options "$RESYNC_KIB" 0
}
