# shellcheck shell=bash
# Written by Futago. Helpers that the other parts share.

# emit CODE [VALUE...] prints one result.
emit() {
  local IFS=$'\t'
  printf '%s\n' "$*"
}

# fail CAUSE [DETAIL] reports a failure and exits.
fail() {
  local detail=${2:--}
  emit failed "$1" "${detail//[[:cntrl:]]/ }"
  exit 1
}

# Enters the data disk, so that an unmount cannot redirect a write to the root file system.
# This keeps the mount busy: call it in a subshell that ends quickly.
enter_data_disk() {
  data_is_mounted && cd "$MOUNT" && [ "$(stat -c %d .)" != "$(stat -c %d ..)" ]
}

# Prints the bytes that postgres can still write.
available_bytes() {
  free_bytes "$MOUNT"
}

# Runs a command as postgres. Unlike su and runuser, setpriv logs no PAM session.
as_postgres() {
  setpriv --reuid=postgres --regid=postgres --init-groups "$@"
}

PG_VERSION={{version}}
{{superuser}}
# query SECONDS DATABASE SQL prints the rows, and is not logged by PostgreSQL.
query() (
  superuser_environment "$PG_VERSION" log_statement=none log_duration=off log_min_duration_statement=-1 \
    log_disconnections=off session_replication_role=replica
  PGDATABASE=$2 as_postgres timeout -k 1 "$1" \
    "$PG_BIN/psql" -XAtqw -F $'\t' -h /var/run/postgresql -p "$PG_PORT" -U postgres -c "$3" </dev/null
)
