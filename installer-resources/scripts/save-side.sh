#!/bin/bash
# Saves the databases of a disconnected DRBD Secondary as an SQL dump. The DRBD disk is only read: PostgreSQL runs on
# a temporary image of it, in namespaces without a network, so that it reaches no archive and no other server.
# Arguments: the DRBD resource, its mount point, the directory of PostgreSQL's programs, the directory for the dump.
set -euo pipefail
umask 077
resource=$1 mount=$2 programs=$3 directory=$4
image=$directory/image.tmp
dump=$directory/$(uname -n)-$(date +%Y%m%d-%H%M%S).sql.gz

{{superuser}}
fail() {
  echo "$1 Nothing has been discarded." >&2
  exit 1
}

superblock_value() {
  sed -n "s/^$1: *//p" <<<"$superblock"
}

# Runs inside the namespaces, and prints the dump. Arguments: the image, the mount point, the programs.
dump_image() {
  local data=$2/data sockets=/var/run/postgresql options
  mkdir -p "$sockets"
  mount -t tmpfs -o mode=1777 none "$sockets"
  mount -o loop "$1" "$2"
  runuser -u postgres -- rm -f "$data/postmaster.pid"
  echo 'local all postgres peer' >"$sockets/hba"
  chmod 644 "$sockets/hba"
  printf -v options -- '-c %s ' "hba_file=$sockets/hba" "unix_socket_directories=$sockets" port=5432 \
    listen_addresses= external_pid_file= ssl=off archive_mode=off max_logical_replication_workers=0 \
    synchronous_standby_names= autovacuum=off shared_buffers=64MB huge_pages=off log_destination=stderr \
    logging_collector=off default_transaction_read_only=on
  if ! runuser -u postgres -- "$3/pg_ctl" start -s -w -t 7200 -D "$data" -l "$sockets/log" -o "$options" >&2; then
    tail -n 5 "$sockets/log" >&2
    return 1
  fi
  superuser_environment "$(runuser -u postgres -- cat "$data/PG_VERSION")" default_transaction_read_only=on
  # Each database is dumped in its own encoding.
  unset PGCLIENTENCODING
  runuser -u postgres -- "$3/pg_dumpall" -h "$sockets" -p 5432
}

cd /
[[ $(drbdadm role "$resource") == Secondary* && $(drbdadm cstate "$resource") == StandAlone ]] ||
  fail "DRBD is not a disconnected Secondary, so its disk might change while it is copied."
disk=$(drbdadm sh-ll-dev "$resource")
# DRBD writes past the page cache of its disk.
blockdev --flushbufs "$disk"
superblock=$(LC_ALL=C dumpe2fs -h "$disk" 2>/dev/null) || fail "$disk holds no ext4 file system."
blocks=$(superblock_value 'Block count')
used=$((blocks - $(superblock_value 'Free blocks')))
# After a crash, only the journal knows which blocks are in use.
[[ $superblock != *needs_recovery* ]] || used=$blocks

mkdir -p "$directory"
trap 'rm -f "$image" "$dump.tmp"' EXIT
rm -f "$image"
# The compressed dump is assumed to take half as much again.
needed_mib=$((used * $(superblock_value 'Block size') * 3 / 2 >> 20))
free_mib=$(($(stat -f -c '%a * %S' "$directory") >> 20))
((free_mib > needed_mib)) ||
  fail "Saving needs $needed_mib MiB in $directory, but $free_mib MiB are free. Mount more space there."

echo "Copying $disk"
if ((used == blocks)); then
  dd if="$disk" of="$image" bs=1M conv=sparse status=none
else
  e2image -ra "$disk" "$image" >/dev/null
fi
echo "Dumping all databases"
unshare --mount --net --ipc --pid --fork --mount-proc --kill-child \
  bash -ec "$(declare -f superuser_environment dump_image); dump_image \"\$@\"" dump "$image" "$mount" "$programs" |
  gzip >"$dump.tmp" ||
  fail "The databases could not be dumped."
[[ $(gzip -dc "$dump.tmp" | tail -n 10) == *'database cluster dump complete'* ]] || fail "The dump is incomplete."
sync "$dump.tmp"
mv "$dump.tmp" "$dump"
echo "Saved in $dump"
