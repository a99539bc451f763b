# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Conditions that lead to an outage. Each is a line in a file: warning, a code, the urgency (today or now), values.

readonly WARNING_SECONDS=60
readonly CONNECTIONS_PERCENT=90 INODES_PERCENT=90
# PostgreSQL refuses writes shortly before 2,147 million.
readonly OLD_XID_AGE=1000000000 CRITICAL_XID_AGE=2000000000
readonly DATABASE_WARNINGS=$RUN_DIRECTORY/database.warnings DISK_WARNINGS=$RUN_DIRECTORY/disks.warnings
readonly NOTICES=$RUN_DIRECTORY/notices.warnings

# A slot that is in use might lag for a while, so it gets more room than an abandoned one.
readonly LIMITS_QUERY="
  $CONNECTIONS,
  current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int,
  oldest.age, current_setting('autovacuum_freeze_max_age'), slot.slot_name, slot.bytes::bigint / 1048576,
  regexp_replace(oldest.datname, '[|[:cntrl:]]', ' ', 'g')
FROM (SELECT datname, greatest(age(datfrozenxid), mxid_age(datminmxid)) AS age
      FROM pg_database ORDER BY 2 DESC LIMIT 1) AS oldest
LEFT JOIN (SELECT slot_name, bytes
           FROM pg_replication_slots, pg_wal_lsn_diff(pg_current_wal_lsn(), restart_lsn) AS bytes
           WHERE bytes > pg_size_bytes(current_setting('max_wal_size')) * CASE WHEN active THEN 8 ELSE 2 END
           ORDER BY bytes DESC LIMIT 1) AS slot ON true"

next_database_check=0
next_disk_check=0
xid_age=0
published_notices=-

warn() {
  local IFS=$'\t'
  printf 'warning\t%s\n' "$*"
}

# Arguments: the fields of the line.
add_notice() {
  local IFS=$'\t'
  notices+="$*"$'\n'
}

# Adds a warning that is not urgent to notices. Arguments: the code, the values.
note() {
  add_notice warning "$1" today "${@:2}"
}

# These come from variables, so they are checked every second without starting a program.
publish_notices() {
  local notices='' refused=("${refusals[@]}")
  note_server_problems
  note_rollbacks
  note_last_thaw
  ! $active || ((${#refused[@]} == 0)) || note limited "${refused[0]}"
  [ "$notices" = "$published_notices" ] || printf %s "$notices" >"$NOTICES"
  published_notices=$notices
}

is_near_wraparound() {
  ((xid_age >= CRITICAL_XID_AGE))
}

# Bash evaluates text in arithmetic, including commands in it, and a database superuser controls every query result.
are_numbers() {
  local value
  for value; do
    [[ $value =~ ^(0|[1-9][0-9]{0,14})$ ]] || return 1
  done
}

# Sets xid_age. Fails without output if a value is malformed. Arguments: the columns of LIMITS_QUERY.
database_warnings() {
  local used=${1:-} allowed=${2:-} age=${3:-} freeze_age=${4:-} slot=${5:-} retained_mib=${6:-0} database=${7:-?}
  are_numbers "$used" "$allowed" "$age" "$freeze_age" "$retained_mib" && [[ $slot =~ ^[a-z0-9_]*$ ]] || return 1
  xid_age=$age database=${database//[[:cntrl:]]/ }
  ((used * 100 < allowed * CONNECTIONS_PERCENT)) || warn connections today "$used" "$allowed"
  if ((age >= CRITICAL_XID_AGE)); then
    warn wraparound now "$database" $((age / 1000000))
  elif ((age >= OLD_XID_AGE && age * 10 > freeze_age * 11)); then
    warn wraparound today "$database" $((age / 1000000))
  fi
  [ -z "$slot" ] || warn slot today "$slot" "$retained_mib"
}

file_system_warnings() {
  local directory=$1 options total free urgency=today
  [ "$directory" != "$MOUNT" ] || urgency=now
  options=$(findmnt --noheadings --output FS-OPTIONS --target "$directory")
  [[ ! $options =~ ^ro(,|$)|emergency_ro ]] || warn read-only "$urgency" "$NODE" "$directory"
  read -r total free < <(stat -f -c '%c %d' "$directory") || return 0
  # Some file systems have no fixed number of inodes.
  ((total > 0 && (total - free) * 100 >= total * INODES_PERCENT)) || return 0
  ((free == 0)) || urgency=today
  warn inodes "$urgency" "$NODE" "$directory" $(((total - free) * 100 / total))
}

# After a clean unmount, the superblock has the free space. ext4 keeps up to 4096 more blocks for itself.
unmounted_disk_warnings() {
  local pattern='Reserved block count: +([0-9]+).*Free blocks: +([0-9]+).*Block size: +([0-9]+)' superblock bytes
  read_drbd_state
  [[ $role == Secondary && $peer_role != Primary && $disk =~ ^(UpToDate|Consistent)$ ]] || return 0
  superblock=$(debugfs -c -D -R 'stats -h' "$(backing_disk)" 2>/dev/null)
  [[ $superblock != *needs_recovery* && $superblock =~ $pattern ]] || return 0
  bytes=$(((BASH_REMATCH[2] - BASH_REMATCH[1] - 4096) * BASH_REMATCH[3]))
  ((bytes >= FULL_BYTES)) || warn full-unmounted today "$NODE"
}

disk_warnings() {
  file_system_warnings /
  [ "$(stat -c %d /)" = "$(stat -c %d /var/lib)" ] || file_system_warnings /var/lib
  if $active; then file_system_warnings "$MOUNT"; else unmounted_disk_warnings; fi
}

check_warnings() {
  if ((uptime >= next_disk_check)); then
    next_disk_check=$((uptime + WARNING_SECONDS))
    # A hanging disk must not hold up the client check.
    { flock --nonblock 9 && disk_warnings >"$DISK_WARNINGS.new" && mv "$DISK_WARNINGS.new" "$DISK_WARNINGS"; } \
      9>"$DISK_WARNINGS.lock" &
  fi
  if ! $active; then
    next_database_check=0 xid_age=0
    : >"$DATABASE_WARNINGS"
  elif [ -n "$session_pid" ] && ((uptime >= next_database_check)); then
    next_database_check=$((uptime + WARNING_SECONDS))
    ask limits "$LIMITS_QUERY" || { close_session && return; }
    database_warnings "${columns[@]}" >"$DATABASE_WARNINGS.new" && mv "$DATABASE_WARNINGS.new" "$DATABASE_WARNINGS"
  fi
}
