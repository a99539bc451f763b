# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Deletes the temporary copies that a failover or a power loss has left, limits the size of the cluster's log, and
# starts the background jobs.

# Between two commands of an import, no process works in its directory.
ABANDONED_MINUTES=2
# The same as "maxsize" for logrotate, which normally runs only once a day.
LARGEST_LOG_BYTES=$((200 << 20))

# is_abandoned DIRECTORY
is_abandoned() {
  [ -z "$(processes_in "$(realpath "$1")")" ] &&
    [ -z "$(find "$1" -maxdepth 2 -mmin "-$ABANDONED_MINUTES" ! -newermt now -print -quit)" ]
}

# is_forgotten_dump DIRECTORY: the server that holds a dump file keeps running if Futago was killed.
is_forgotten_dump() {
  [ -n "$(find "$1/loaded" -mtime +0 2>/dev/null)" ] && ! is_importing
}

# delete-copy DIRECTORY: as postgres, who owns the files. A copy that is in use must also give way to the live database.
do_delete_copy() {
  if is_abandoned "$1" || is_forgotten_dump "$1" || { [[ $1 == "$MOUNT"/* ]] && is_at_floor "$1"; }; then
    rm -f "$1/ready" && delete_scratch "$1"
  fi
}

# A restore of everything keeps its finished copy until the owner has decided. A large copy can take several rounds.
delete_copies() {
  local directory directories=("$MOUNT"/futago-scratch/* /var/lib/futago-backup/{copy,drill} /var/lib/futago-import/{scratch,trial})
  [ -e "$MOUNT/futago-backup/next/ready" ] || directories+=("$MOUNT/futago-backup/next")
  for directory in "${directories[@]}"; do
    [[ ! -d $directory || -L $directory ]] || as_postgres timeout 120 /usr/local/sbin/futago-storage delete-copy "$directory"
  done
  for directory in {"$MOUNT",/var/lib}/futago-split-brain; do
    [ ! -e "$directory/dump.tmp" ] || ! is_abandoned "$directory" || rm -f "$directory/dump.tmp"
  done
}

# reset-wal-size: as postgres. An import that lost its node could not do this.
do_reset_wal_size() {
  restore_wal_size "$MOUNT/data"
}

limit_log() {
  local bytes
  bytes=$(stat -c %s /var/log/ha-log 2>/dev/null) && ((bytes > LARGEST_LOG_BYTES)) || return 0
  # Enterprise Linux 8 has no such unit.
  systemctl start --no-block logrotate.service 2>/dev/null || logrotate /etc/logrotate.conf
}

# Runs a verb of this program as a unit of its own, unless that is running.
start_job() {
  systemctl is-active --quiet "futago-$1.service" ||
    systemd-run --quiet --collect --unit "futago-$1" /usr/local/sbin/futago-storage "$1"
}

# Called by the timer every minute.
do_tidy() {
  ! is_growing "$MOUNT" || start_job extend
  if read_resync; then start_job thin-resync; else restore_resync_rate; fi
  limit_log
  if data_is_mounted && is_wal_size_raised "$MOUNT/data" && ! is_importing; then
    as_postgres /usr/local/sbin/futago-storage reset-wal-size
  fi
  delete_copies
  delete_upgrade_copies
  do_keep_reserve
}
