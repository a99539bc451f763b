# shellcheck shell=bash
# Written by Futago. What "futago status" reads on the active node. Nothing here writes.

QUERY_SECONDS=2

# Prints the WAL that crash recovery would replay now. PostgreSQL logs every connection
# that it rejects while it starts or stops, so it is only queried when it is ready.
replay_bytes() {
  # Waiting for a server that is known to hang would delay the status.
  ! grep -qs 'state no-answer' /run/futago-health/status &&
    grep -qs '^ready' "$MOUNT/data/postmaster.pid" &&
    query "$QUERY_SECONDS" postgres \
      'SELECT pg_wal_lsn_diff(pg_current_wal_lsn(), redo_lsn) FROM pg_control_checkpoint()' 2>/dev/null
}

do_state() {
  local bytes file
  data_is_mounted || return 0
  emit reserve "$(reserve_state)"
  ! is_growing "$MOUNT" || emit growing $(($(device_sectors) * 512))
  last_verification | grep '^verified'
  for file in "$MOUNT"/futago-upgrade/{previous,discarded}/PG_VERSION; do
    [ ! -f "$file" ] || emit kept "$(head -c 2 "$file" | tr -cd 0-9)"
  done
  print_interruptions
  if bytes=$(replay_bytes); then emit replay "$bytes"; fi
}
