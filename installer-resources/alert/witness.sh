#!/bin/bash
# Written by Futago. To undo: futago remove.
# The witness's alerts: that both nodes are silent, a weekly summary, and the end of its own support. It only listens,
# and has no login on a node.
#   watch     the service
#   state     prints the state of each channel
#   test      sends a test message on every channel
#   secrets   stores the channels' secrets, which it reads from standard input
# shellcheck disable=SC2034,SC2154
set -u -o pipefail
shopt -s nullglob
umask 077
export LC_ALL=C.UTF-8 PATH=/usr/sbin:/usr/bin:/sbin:/bin

{{parts}}

# The nodes write the record with each request, at least every 10 s. "futago stop" leaves the second file.
readonly RECORD='{{record}}' PLANNED_STOP='{{record}}.stopped'
# Empty unless the backups are on this machine.
readonly REPOSITORY='{{repository}}'
readonly SERVICE='{{service}}'
readonly ROUND_SECONDS=10 SILENCE_SECONDS=90

record_time() {
  timeout 5 stat -c %y "$RECORD" 2>/dev/null
}

connected_nodes() {
  timeout 5 corosync-qnetd-tool -l -c "$CLUSTER" 2>/dev/null | grep -c 'Client address:'
}

# Either sign is enough, so that a fault of this machine's sshd or corosync-qnetd is not taken for the nodes'.
hears_a_node() {
  local previous=$last_record_time
  last_record_time=$(record_time) || last_record_time=$previous
  [ "$last_record_time" != "$previous" ] || (($(connected_nodes) > 0))
}

# The ledger holds since when the reported silence has lasted, or 0, and the time of the last summary.
store_ledger() {
  write_file ledger "$silent_since $summary_at"
  save_state
}

silence_lines() {
  say "alerts.witness.silent" "${NODES[@]}" "$(format_time "$silent_since")"
  say "alerts.now" "$(say "alerts.witness.silent.cure" "$SERVICE")"
}

raise_silence() {
  silent_since=$((now - uptime + heard_at))
  post_to_people "$URGENT" "$(silence_lines)"$'\n'
  store_ledger
}

# If no channel could be reached meanwhile, it was probably this machine that had lost its network.
resolve_silence() {
  local unsent
  mapfile -t unsent < <(awk -v urgent="$URGENT" -v since="$silent_since" '
    FNR == 1 { severity = $0 }
    FNR == 2 && severity == urgent && $0 >= since + 0 { print FILENAME }' /dev/null outbox/*)
  if ((${#unsent[@]} == ${#QUEUES[@]})); then
    rm -f "${unsent[@]}"
  else
    post_to_people "$NO_ACTION" "$(say "alerts.witness.heard" && say "alerts.lasted" "$(format_time "$silent_since")" \
      "$(format_time "$now")")"$'\n'
  fi
  silent_since=0
  store_ledger
}

backup_line() {
  local finished free
  finished=$(find "$REPOSITORY/backup/$CLUSTER" -maxdepth 2 -name backup.manifest -printf '%Ts\n' | sort -n | tail -n 1)
  free=$(df -h --output=avail "$REPOSITORY" | tail -n 1)
  say "alerts.witness.backups" "$(format_time "${finished:-0}")" "${free// /}"
}

# Nothing ends a program that waits for a hung disk, so the summary only stops waiting for it.
summary_lines() {
  local holders=- backups
  say "alerts.witness.summary"
  if ((silent_since != 0)); then
    silence_lines
  elif [ -e "$PLANNED_STOP" ]; then
    say "alerts.witness.stopped"
  else
    read -r _ _ holders _ < <(timeout 5 head -c 512 "$RECORD")
    say "alerts.witness.nodes" "$(connected_nodes)" "${holders//,/, }"
  fi
  if [ -n "$REPOSITORY" ] && read -r -t 20 backups < <(backup_line); then echo "$backups"; fi
  say "alerts.witness.next"
}

post_support_warning() {
  local system day
  system=$(system_name) && day=$(ending_support "$system") || return 0
  post_to_people "$THIS_WEEK" "$(say "alerts.support.ending" "$system" "$NODE" "$day" && say "alerts.witness.upgrade")"$'\n'
}

run_round() {
  read_clock
  if hears_a_node; then
    heard_at=$uptime
    ((silent_since == 0)) || resolve_silence
  elif ((silent_since == 0 && uptime - heard_at >= SILENCE_SECONDS)) && [ ! -e "$PLANNED_STOP" ]; then
    raise_silence
  fi
  # The clock might have been set back.
  ((summary_at <= now + WEEK)) || summary_at=$now
  if ((now - summary_at >= WEEK)); then
    post_to_people "$NO_ACTION" "$(summary_lines 2>/dev/null)"$'\n'
    post_support_warning
    summary_at=$now
    store_ledger
  fi
}

begin_watch() {
  silent_since=0 summary_at=$now heard_at=$uptime last_record_time=$(record_time)
  if [ -s ledger ]; then read -r silent_since summary_at <ledger; else store_ledger; fi
}

watch() {
  local queue
  begin_watch
  while true; do
    run_round
    for queue in "${QUEUES[@]}"; do
      if queue_has_work "$queue"; then send_queue "$queue" & fi
    done
    pause "$ROUND_SECONDS"
  done
}

main() {
  case ${1:-} in
    watch) watch ;;
    state) print_state ;;
    test) test_channels ;;
    secrets) store_secrets ;;
    *)
      echo "Usage: $0 watch|state|test|secrets" >&2
      return 2
      ;;
  esac
}

enter_run_directory || exit
read_clock
# Tests source this file.
[ "${BASH_SOURCE[0]}" != "$0" ] || main "$@"
