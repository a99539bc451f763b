#!/bin/bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# The OCF resource agent ocf:futago:pgsql. It reports a failure only if a restart can cure it, and it needs no login
# shell, no particular database, no successful login and no English messages.
# shellcheck source-path=SCRIPTDIR
readonly PARTS=${0%/*}/../../lib/futago
readonly OCF_SUCCESS=0 OCF_ERR_GENERIC=1 OCF_ERR_UNIMPLEMENTED=3 OCF_ERR_INSTALLED=5 OCF_ERR_CONFIGURED=6
readonly OCF_NOT_RUNNING=7
# Pacemaker passes the parameters to its own actions only.
if [ "${1:-}" = new-timeline ]; then
  for parameter in bindir pgdata pgport; do
    export "OCF_RESKEY_$parameter=$(crm_resource --resource pgsql --get-parameter "$parameter" 2>/dev/null)"
  done
fi
readonly DATA=${OCF_RESKEY_pgdata:-} PORT=${OCF_RESKEY_pgport:-5432}
readonly RUN_DIRECTORY='{{runDirectory}}' HEALTH_STATUS='{{healthDirectory}}/status'
readonly SOCKET_DIRECTORY=/var/run/postgresql
readonly FULL_DISK_KIB='{{fullDiskKiB}}'
export LC_ALL=C PATH=$PATH:/usr/sbin:/sbin
# Before version 5.1, Bash writes here-strings to temporary files, and the system disk might be full.
TMPDIR=$RUN_DIRECTORY
export -n TMPDIR

# shellcheck source=../postgresql/superuser.sh
. "$PARTS/superuser.sh"
# shellcheck source=../library/private-server.sh
. "$PARTS/private-server.sh"
# shellcheck source=../library/scratch.sh
. "$PARTS/scratch.sh"
# shellcheck source=processes.sh
. "$PARTS/processes.sh"
# shellcheck source=observe.sh
. "$PARTS/observe.sh"
# shellcheck source=monitor.sh
. "$PARTS/monitor.sh"
# shellcheck source=stop.sh
. "$PARTS/stop.sh"
# shellcheck source=start.sh
. "$PARTS/start.sh"
# shellcheck source=fallback.sh
. "$PARTS/fallback.sh"
# shellcheck source=upgrade.sh
. "$PARTS/upgrade.sh"
# shellcheck source=../library/collation.sh
. "$PARTS/collation.sh"
# shellcheck source=reindex.sh
. "$PARTS/reindex.sh"
# shellcheck source=../library/forced.sh
. "$PARTS/forced.sh"
# shellcheck source=timeline.sh
. "$PARTS/timeline.sh"

# Arguments: the exit status, the reason that Pacemaker records.
fail() {
  echo "ocf-exit-reason:${2%%$'\n'*}" >&2
  exit "$1"
}

require_parameters() {
  choose_programs
  [[ $PROGRAMS == /* && $DATA == /* && $PORT =~ ^[0-9]+$ ]] ||
    fail "$OCF_ERR_CONFIGURED" "bindir and pgdata must be absolute paths, and pgport must be a number"
}

require_installation() {
  [ -x "$PROGRAMS/pg_ctl" ] || fail "$OCF_ERR_INSTALLED" "$PROGRAMS/pg_ctl is not installed"
  id postgres >/dev/null || fail "$OCF_ERR_INSTALLED" "The user postgres does not exist"
}

# Argument: the action's function.
act() {
  require_parameters
  cd / && { [ -d "$RUN_DIRECTORY" ] || mkdir -p "$RUN_DIRECTORY"; }
  find_postmaster
  "$1"
}

case ${1:-} in
  meta-data) exec cat "$PARTS/pgsql.xml" ;;
  validate-all) require_parameters && require_installation ;;
  start | stop | monitor) act "$1" ;;
  new-timeline) act restart_on_new_timeline ;;
  new-timeline-held) act switch_timeline_under_hold ;;
  *)
    echo "Usage: $0 start|stop|monitor|new-timeline|validate-all|meta-data" >&2
    exit "$OCF_ERR_UNIMPLEMENTED"
    ;;
esac
