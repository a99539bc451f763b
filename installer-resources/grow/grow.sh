# shellcheck shell=bash
# The active node's part of "futago grow". Futago sends it with the parts of futago-storage, whose functions it uses.

# While PostgreSQL fails to start on a full disk, Pacemaker would move the file system between the nodes.
# Argument: the peer.
keep_mounted() {
  ban=
  accepts_queries || ban_peer "$1" || fail no-pacemaker
  await_mount || fail not-mounted
}

# DRBD resizes only while one node is Primary. It then copies the added space to the peer.
do_resize_drbd() {
  local before deadline
  keep_mounted "$1"
  pause_verification
  is_at_rest || { echo "A verification of an earlier release is running. Try again after it." >&2; return 1; }
  deadline=$(($(uptime_seconds) + 120))
  before=$(blockdev --getsize64 "$DEVICE") || return
  drbdadm resize "$RESOURCE" || return
  # DRBD 8.4 returns before its peer has answered. Until then, resize2fs would find nothing to do.
  until [ "$(blockdev --getsize64 "$DEVICE")" -gt "$before" ]; do
    if [ "$(uptime_seconds)" -ge "$deadline" ]; then
      echo "$DEVICE did not grow. Check the DRBD connection, and try again." >&2
      return 1
    fi
    sleep 1
  done
}

do_resize_file_system() {
  keep_mounted "$1"
  # That extension continues to the new end of the device.
  is_growing "$MOUNT" || resize2fs "$DEVICE"
}

do_start_postgresql() {
  keep_mounted "$1"
  [ -z "$ban" ] || start_postgresql || fail not-started
  prove_commit
}
