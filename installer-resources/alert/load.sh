# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# A check that times out on a busy node says nothing about the cluster. The load itself is reported, once.

readonly LOAD_PROBLEM=monitoring:event-busy
readonly BUSY_IDLE_PERCENT=10
# The checks need this long to catch up.
readonly BUSY_AFTER_SECONDS=$((2 * MINUTE))
# A node that boots is busy too.
readonly LASTING_LOAD_SECONDS=$((5 * MINUTE))
# Load is no explanation for a check that has timed out for this long.
readonly LASTING_TIMEOUT_SECONDS=$((2 * HOUR))

last_ticks=(0 0)

# Argument: the node. The file "busy" holds the uptimes of the first and the last sample, and the node.
note_load() {
  local since=$uptime
  ! is_busy || read -r since _ <busy
  write_file busy "$since $uptime $1"
  [ "$1" != "$NODE" ] || write_file own-load "$uptime"
}

is_busy() {
  local last
  [ -s busy ] && read -r _ last _ <busy && ((uptime - last <= BUSY_AFTER_SECONDS))
}

# Waiting for a disk counts as idle, so that a hanging disk is not taken for load.
sample_load() {
  local user nice system idle waiting interrupts soft stolen total
  read -r _ user nice system idle waiting interrupts soft stolen _ </proc/stat
  idle=$((idle + waiting)) total=$((user + nice + system + idle + interrupts + soft + stolen))
  if ((100 * (idle - last_ticks[0]) < BUSY_IDLE_PERCENT * (total - last_ticks[1]))); then
    note_load "$NODE"
  fi
  last_ticks=("$idle" "$total")
}

has_own_load() {
  local last
  last=$(read_number own-load) && ((uptime - last <= BUSY_AFTER_SECONDS))
}

# For a check that waits for both nodes. Arguments: problem, a text's key, values.
report_cluster_timeout() {
  local since node
  if ! is_busy || has_persisted "timed-out-$1" "$LASTING_TIMEOUT_SECONDS"; then
    report "$1" "$TODAY" "${@:2}"
  elif read -r since _ node <busy && ((uptime - since >= LASTING_LOAD_SECONDS)); then
    report "$LOAD_PROBLEM" "$THIS_WEEK" "alerts.busy" "$node"
  fi
}

# For a check that waits only for this node. The arguments are the same.
report_timeout() {
  if has_own_load; then report_cluster_timeout "$@"; else report "$1" "$TODAY" "${@:2}"; fi
}

# Arguments: a service whose status is out of date, and then as for report_timeout.
report_silent_service() {
  case $(timeout "$QUERY_SECONDS" systemctl is-active "$1.service" 2>/dev/null) in
    inactive | failed) report "$2" "$TODAY" "${@:3}" ;;
    *) report_timeout "${@:2}" ;;
  esac
}
