# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Tells futago-backup at once when the active node's clock is set, or the server has started; see its time-index.sh.

readonly BACKUP_PROGRAM=/usr/local/sbin/futago-backup
readonly CLOCK_SAMPLE="floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint,
  CASE WHEN NOT pg_is_in_recovery() THEN pg_current_wal_insert_lsn() - '0/0' END, pg_postmaster_start_time()"
readonly CLOCK_STEP_MILLISECONDS=500

# The last answer: the time, the WAL position, and the uptimes between which it was given.
clock_sample=()
sample_asked=0
sampled_server_start=

# Arguments: the columns of CLOCK_SAMPLE.
watch_clock() {
  local answered last_sample=("${clock_sample[@]}")
  $active || clock_sample=()
  $active && [ -x "$BACKUP_PROGRAM" ] && are_numbers "${1:-}" "${2:-}" || return 0
  read_precise_uptime answered
  clock_sample=("$1" "$2" "$sample_asked" "$answered")
  if [ "${3:-}" != "$sampled_server_start" ] || ((${#last_sample[@]} == 0 ||
    $1 - last_sample[0] > answered - last_sample[2] + CLOCK_STEP_MILLISECONDS ||
    $1 - last_sample[0] < sample_asked - last_sample[3] - CLOCK_STEP_MILLISECONDS)); then
    timeout -k 1 300 "$BACKUP_PROGRAM" note_clock "${last_sample[@]}" </dev/null &>/dev/null &
  fi
  sampled_server_start=${3:-}
}
