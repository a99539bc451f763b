# shellcheck shell=bash disable=SC2154
# Reads the disk of a disconnected DRBD Secondary through a copy-on-write snapshot. The disk is never written, and only
# the blocks that PostgreSQL changes need space.

fail() {
  echo "$1 Nothing has been discarded." >&2
  exit 1
}

# Prints what changes if DRBD connects or is promoted.
drbd_state() {
  query_drbd && echo "$role $connection" && drbdadm get-gi "$RESOURCE"
}

# Its devices vanish with the mount, however the script ends. A snapshot that exceeds the room fails.
mount_snapshot() {
  local name=futago-save-$RANDOM file=$DIRECTORY/snapshot.tmp disk origin='' changes='' status
  # DRBD has the disk for itself, and writes past its page cache.
  disk=$(drbdadm sh-ll-dev "$RESOURCE") && blockdev --flushbufs "$disk" && modprobe -a loop dm_snapshot &&
    truncate -s "$(($(room_bytes "$DIRECTORY") >> 20))M" "$file" &&
    origin=$(losetup --find --show --read-only "$disk") && changes=$(losetup --find --show "$file") &&
    dmsetup create --noudevrules --noudevsync "$name" --table "0 $(blockdev --getsz "$origin") snapshot $origin $changes N 16" &&
    mount -t ext4 -o noinit_itable "/dev/dm-$(dmsetup info --columns --noheadings -o minor "$name")" "$MOUNT"
  status=$?
  dmsetup remove --noudevrules --noudevsync --deferred "$name"
  [ -z "$origin" ] || losetup --detach "$origin" ${changes:+"$changes"}
  rm -f "$file"
  ((status == 0)) || fail "A snapshot of the disk could not be mounted. It needs dmsetup, and free space in $DIRECTORY."
}

# isolated VERB: runs it without a network, so that PostgreSQL reaches no archive and no other server.
isolated() {
  unshare --mount --net --ipc --pid --fork --mount-proc --kill-child bash "$RUN_DIRECTORY/program" "$1"
}

do_measure() {
  mount_snapshot >&2
  du -sbx --exclude=pg_wal --exclude='futago-*' "$MOUNT/." | cut -f 1
}

do_dump() {
  # shellcheck disable=SC2034 # start_private_server reads the owner.
  local data=$MOUNT/data sockets=/var/run/postgresql server_owner=postgres version
  mount_snapshot >&2
  mkdir -p "$sockets" && mount -t tmpfs -o mode=1777 none "$sockets" &&
    echo 'local all postgres peer' >"$sockets/hba" && chmod 644 "$sockets/hba" &&
    runuser -u postgres -- rm -f "$data/postmaster.pid" && version=$(runuser -u postgres -- cat "$data/PG_VERSION") || exit
  start_private_server "$PROGRAMS" "$data" "$version" "$sockets" 5432 "hba_file=$sockets/hba" ssl=off archive_mode=off \
    default_transaction_read_only=on >&2 || fail "$(tail -n 5 "$sockets/log")"
  superuser_environment "$version" default_transaction_read_only=on
  # Each database is dumped in its own encoding.
  unset PGCLIENTENCODING
  runuser -u postgres -- "$PROGRAMS/pg_dumpall" --lock-wait-timeout=60000 -h "$sockets" -p 5432 ||
    fail "The databases could not be dumped. After an I/O error, mount more space at $DIRECTORY."
}
