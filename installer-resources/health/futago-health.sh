#!/bin/bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Uses the database through the virtual IP, as a client does, and records the result.
# It changes only its own role and the group of superusers, and tells futago-backup when the clock is set.
#   futago-health watch    the service
#   futago-health forget   drops the service's database role
# shellcheck source-path=SCRIPTDIR
set -u
umask 077
# shellcheck source=../library/cluster.sh
. "${0%/*}/cluster.sh"
# shellcheck source=../library/clock.sh
. "${0%/*}/clock.sh"
# shellcheck source=../library/uptime.sh
. "${0%/*}/uptime.sh"
# shellcheck source=../library/drbd.sh
. "${0%/*}/drbd.sh"
. "${0%/*}/settings.sh"
. "${0%/*}/node.sh"
# shellcheck source=../postgresql/superuser.sh
. "${0%/*}/superuser.sh"
. "${0%/*}/role.sh"
. "${0%/*}/session.sh"
. "${0%/*}/client.sh"
. "${0%/*}/superuser-logins.sh"
. "${0%/*}/clock-steps.sh"
. "${0%/*}/peer.sh"
. "${0%/*}/warnings.sh"
. "${0%/*}/server.sh"
. "${0%/*}/readiness.sh"
. "${0%/*}/history.sh"
. "${0%/*}/causes.sh"
. "${0%/*}/events.sh"
. "${0%/*}/rollback.sh"
. "${0%/*}/status.sh"
export LC_ALL=C TMPDIR=$RUN_DIRECTORY

# Every attempt that the server rejects adds a line to its log, so a lasting failure is retried less often.
readonly QUICK_RETRY_SECONDS=30 SLOW_RETRY_SECONDS=5

watch() {
  write_password_file || exit
  open_history
  restore_rollback_phase
  watch_readiness &
  readiness_watcher=$!
  trap 'rm -f "$STATUS"; kill "$readiness_watcher"; close_session; save_history' EXIT
  trap 'exit 0' TERM INT
  while true; do
    observe_node
    check_client
    check_superuser_group
    check_warnings
    publish_status
    if [[ $result =~ ^(rejected|read-only|denied)$ ]] && ((uptime - failing_since >= QUICK_RETRY_SECONDS)); then
      pause "$SLOW_RETRY_SECONDS"
    else
      pause 1
    fi
  done
}

cd / || exit
case ${1:-} in
  watch) watch ;;
  forget) ! data_is_mounted || drop_role ;;
  *)
    echo "Usage: $0 watch|forget" >&2
    exit 2
    ;;
esac
