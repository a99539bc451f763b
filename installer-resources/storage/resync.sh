# shellcheck shell=bash disable=SC2154
# Written by Futago. Speeds up a long resynchronization of DRBD 8.4, on the node that receives it.

# The peer sends only a note for each block of zeros, which needs a local disk that supports discards. DRBD counts these
# blocks against its rate all the same, so the rate is raised for as long as little arrives. The options cannot be in
# the resource file: DRBD drops them for other disks, and "drbdadm adjust" would never be satisfied.

LONG_RESYNC_KIB=$((2 << 20))
ZERO_BLOCK_BYTES=$((1 << 20))
# DRBD requests at most half of its "max-buffers" ten times per second, which usually comes to 156 MiB. Recent kernels
# drop the connection if these requests exceed their reserve of 32 MiB while memory is short, so the buffers stay.
FASTEST_KIB=$((160 << 10))

# Sets received_kib and remaining_kib. Fails unless this node is receiving.
read_resync() {
  local text pattern="[^0-9]$MINOR: cs:SyncTarget [^:]*:[^:]*:[^:]*:[0-9]+ nr:([0-9]+) [^"$'\n'"]* oos:([0-9]+)"
  { read -r -d '' text </proc/drbd; } 2>/dev/null
  [[ ${text:-} =~ $pattern ]] && received_kib=${BASH_REMATCH[1]} remaining_kib=${BASH_REMATCH[2]}
}

supports_discards() {
  local bytes
  read_drbd_state
  bytes=$(lsblk --nodeps --noheadings --bytes --output DISC-MAX "$(backing_disk)") && ((bytes >= ZERO_BLOCK_BYTES))
}

# DRBD writes to the kernel log at each change. A failed command would print the shared secret.
do_thin_resync() {
  local rate=$RESYNC_KIB applied='' arrived synchronized
  read_resync && ((remaining_kib > LONG_RESYNC_KIB)) && supports_discards || return 0
  trap 'drbdadm disk-options "$RESOURCE" >/dev/null 2>&1' EXIT
  while read_resync; do
    # "drbdadm adjust" resets the options.
    if [[ $rate != "$applied" || $(drbdsetup show "$RESOURCE") != *rs-discard-granularity* ]]; then
      drbdadm disk-options "--resync-rate=${rate}K" "--rs-discard-granularity=$ZERO_BLOCK_BYTES" "$RESOURCE" \
        >/dev/null 2>&1 && applied=$rate || return
    fi
    arrived=$received_kib synchronized=$remaining_kib
    pause 1
    read_resync || break
    arrived=$((received_kib - arrived)) synchronized=$((synchronized - remaining_kib))
    rate=$RESYNC_KIB
    ((4 * arrived >= synchronized || rate > FASTEST_KIB)) || rate=$FASTEST_KIB
  done
}
