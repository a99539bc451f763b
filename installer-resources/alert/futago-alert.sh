#!/bin/bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Sends alerts. Checks write findings, each round turns changed findings into one message, and the outbox delivers it.
#   futago-alert watch        the service
#   futago-alert state        prints the state of each channel, and the findings that only this program has
#   futago-alert test         sends a test message on every channel
#   futago-alert look CHECK   runs one check now: cluster, data, repository, others or system
#   futago-alert secrets      stores the channels' secrets, which it reads from standard input
# shellcheck source-path=SCRIPTDIR
set -u -o pipefail
shopt -s nullglob
umask 077
export LC_ALL=C.UTF-8 PATH=/usr/sbin:/usr/bin:/sbin:/bin

readonly PARTS='{{directory}}'
. "$PARTS/settings.sh"
. "$PARTS/tables.sh"
. "$PARTS/words.sh"
. "$PARTS/common.sh"
. "$PARTS/load.sh"
. "$PARTS/check-pacemaker.sh"
. "$PARTS/check-replication.sh"
. "$PARTS/check-witness.sh"
. "$PARTS/check-survivor.sh"
. "$PARTS/check-database.sh"
. "$PARTS/check-disks.sh"
. "$PARTS/check-backups.sh"
. "$PARTS/support.sh"
. "$PARTS/check-system.sh"
. "$PARTS/check-others.sh"
. "$PARTS/ledger.sh"
. "$PARTS/problems.sh"
. "$PARTS/causes.sh"
. "$PARTS/story.sh"
. "$PARTS/news.sh"
. "$PARTS/events.sh"
. "$PARTS/message.sh"
. "$PARTS/peer.sh"
. "$PARTS/round.sh"
. "$PARTS/schedule.sh"
. "$PARTS/formats.sh"
. "$PARTS/replies.sh"
. "$PARTS/transport.sh"
. "$PARTS/outbox.sh"
. "$PARTS/channels.sh"
. "$PARTS/migration.sh"

readonly ROUND_SECONDS=10
readonly WATCHDOG_SECONDS=$MINUTE
# How long systemd waits for the next notification.
readonly HUNG_SECONDS=$((5 * MINUTE)) BUSY_HUNG_SECONDS=$((30 * MINUTE))
next_watchdog=0

# Goes by the clock, because a round can take minutes on an overloaded node.
notify_watchdog() {
  local limit=$HUNG_SECONDS
  read_clock
  if [ -n "${NOTIFY_SOCKET:-}" ] && ((uptime >= next_watchdog)); then
    next_watchdog=$((uptime + WATCHDOG_SECONDS))
    ! has_own_load || limit=$BUSY_HUNG_SECONDS
    systemd-notify WATCHDOG=1 "WATCHDOG_USEC=${limit}000000"
  fi
}

# Checks and deliveries might hang, so they run in the background.
watch() {
  local round queue check timer
  # Nothing is ever written to this pipe. Waiting on it needs no program.
  exec {timer}<> <(:)
  for ((round = 0; ; round++)); do
    notice_events "$round"
    sample_load
    ! round_is_due "$round" || (run_round)
    for queue in "${QUEUES[@]}"; do
      if queue_has_work "$queue"; then send_queue "$queue" & fi
    done
    select_due_checks "$round"
    for check in "${due_checks[@]}"; do
      run_check "$check" &
    done
    notify_watchdog
    read -r -t "$ROUND_SECONDS" -u "$timer" _
  done
}

main() {
  case ${1:-state} in
    prepare) migrate && note_start && wait ;;
    watch) watch ;;
    state) print_state ;;
    test) test_channels ;;
    look) run_check "${2:?name the check}" ;;
    secrets) store_secrets ;;
    withdraw) withdraw_from_peer ;;
    *)
      echo "futago-alert: unknown command: $1" >&2
      return 2
      ;;
  esac
}

enter_run_directory || exit
read_clock
# Tests source this file.
[ "${BASH_SOURCE[0]}" != "$0" ] || main "$@"
