# shellcheck shell=sh disable=SC2154
# Finds the errors in settings that wait for a restart, which the running server has never tried. It prints them as
# errors.sh does. Needs server.sh, errors.sh and memory.sh.

# PostgreSQL computes its shared memory only if it can lock the data directory, so it gets one of its own.
# Prints its complaint or else the MiB.
try_settings() (
  trial=$(mktemp -d /var/run/postgresql/futago-trial.XXXXXX) || exit 2
  trap 'rm -rf "$trial"' EXIT
  mkdir "$trial/global" && cp "$data/PG_VERSION" "$data/postgresql.auto.conf" "$trial" &&
    cp "$data/global/pg_control" "$trial/global" || exit 2
  "$programs/postgres" -D "$trial" -c "config_file=$data/postgresql.conf" -c "data_directory=$trial" -c ssl=off \
    -c lc_messages=C -c log_line_prefix= -C shared_memory_size 2>&1
)

# Argument: the setting to name.
memory_errors() {
  if [ "$version" -ge 15 ]; then
    needed=$(try_settings)
    case $?:$needed in
      0:*) needed=${needed##*"$newline"} ;;
      # The copy of the control file can be torn.
      1:*'control file'* | [!1]*) exit 2 ;;
      *) needed=${needed#*FATAL:  } && report_setting "$1" "$1: ${needed%%"$newline"*}" && return ;;
    esac
  else
    needed=$(configured shared_buffers) && needed=$((needed / 128)) || exit 2
  fi
  huge=$(configured huge_pages) && limit=$(shared_memory_limit "$huge") || exit 2
  [ "$needed" -le "$limit" ] ||
    report_setting "$1" "$1: PostgreSQL would need $needed MiB of shared memory, but this node has $limit MiB (huge_pages = $huge)"
}

# What exists on the disk must still have its place in memory.
capacity_errors() {
  prepared=$(configured max_prepared_transactions) && slots=$(configured max_replication_slots) &&
    level=$(configured wal_level) || exit 2
  short=$(query "SELECT 'max_prepared_transactions' WHERE (SELECT count(*) FROM pg_prepared_xacts) > $prepared
    UNION SELECT 'max_replication_slots' WHERE (SELECT count(*) FROM pg_replication_slots) > $slots
    UNION SELECT 'wal_level' FROM pg_replication_slots
      WHERE '$level' = 'minimal' OR (slot_type = 'logical' AND '$level' <> 'logical')") || exit 2
  for setting in $short; do
    report_setting "$setting" "$setting is too low for the existing prepared transactions or replication slots"
  done
}

# Argument: a value of listen_addresses, which can have host names.
covers_virtual_ip() {
  resolved=$(printf '%s\n' "$1" | tr -s ', "' '\n' | while read -r name; do
    printf '%s ' "$name"
    case $name in '' | '*') ;; *) getent ahosts "$name" | cut -d ' ' -f 1 | tr '\n' ' ' ;; esac
  done)
  listens_on "$resolved" "$virtual_ip"
}

socket_errors() {
  group=$(configured unix_socket_group) && groups=$(id -Gn && id -G) || exit 2
  if [ -n "$group" ] && ! printf '%s\n' "$groups" | tr ' ' '\n' | grep -qxF -e "$group"; then
    report_setting unix_socket_group "unix_socket_group: postgres is not in the group \"$group\""
  fi
  running=$(query "SHOW listen_addresses") || exit 2
  look_up listen_addresses
  covers_virtual_ip "$value" || ! covers_virtual_ip "$running" ||
    report_setting listen_addresses "listen_addresses: \"$value\" does not include the virtual IP $virtual_ip"
}

# Call it after find_errors has found nothing. Of several changed settings, the likeliest cause is named.
restart_errors() {
  is_running || return 0
  changed=$(query "SELECT 'changed', coalesce(lower(name), '') FROM pg_file_settings WHERE error IS NOT NULL
    ORDER BY lower(name) = 'shared_buffers' DESC NULLS LAST, seqno DESC LIMIT 1") || exit 2
  [ -z "$changed" ] || { memory_errors "${changed#changed|}" && capacity_errors && socket_errors; }
}
