#!/bin/bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# The psql that Pacemaker's PostgreSQL agent runs as its monitor. It fails if the server has died, rejects the query or
# is hung. It does not fail for a server that is busy, out of connections or in crash recovery: a restart would only
# make that worse. A recurring monitor stays for about 25 s and repeats its query every 5 s. Pacemaker then learns
# of a crash immediately, and the agent, which starts dozens of processes, runs rarely.
# shellcheck source=installer-resources/debian-corosync/postgres-processes.sh
. "${0%/*}/postgres-processes.sh"

readonly PSQL='{{program}}'
# One check of a busy or recovering server ends after this many seconds, well within the monitor's timeout.
readonly CHECK_SECONDS=15
# A server that is active but answers no query for this many seconds has failed nevertheless.
readonly BUSY_LIMIT=300
# With one last check, this is still well within the monitor's timeout.
readonly STAY_SECONDS=22
readonly RECOVERY_LIMIT=3600
# Holds the postmaster's process ID and the uptime at which it stopped answering.
readonly UNANSWERED_MARK=$RUN_DIRECTORY/futago-unanswered
# Between two runs of the recurring monitor, holds the uptime at which the first one ended.
readonly STEADY_MARK=$RUN_DIRECTORY/futago-steady
readonly CONNECTION_FAILED=2

fail() {
  echo "$1" >&2
  exit "$CONNECTION_FAILED"
}

fail_as_hung() {
  echo "$postmaster" >"$HUNG_MARK"
  fail "$1"
}

# Sets now. Unlike the time of day, the uptime never jumps.
read_uptime() {
  IFS=. read -r now _ </proc/uptime
}

has_time_left() {
  read_uptime
  ((now < deadline))
}

# Ends this run without a failure, unless the server has not answered for more than $1 seconds.
tolerate_for() {
  local pid since
  read_uptime
  if ! { read -r pid since <"$UNANSWERED_MARK"; } 2>/dev/null || [ "$pid" != "$postmaster" ] ||
    [[ ! $since =~ ^[1-9][0-9]*$ ]]; then
    since=$now
    echo "$postmaster $since" >"$UNANSWERED_MARK"
  fi
  ((now - since <= $1)) || fail_as_hung "PostgreSQL has answered no query for $((now - since)) s"
  exit 0
}

# Runs the query and sets answer and status. The status is empty if the server was busy throughout.
run_query() {
  local output client part descendants
  answer='' status=''
  exec {output}< <(
    as_superuser "$PSQL" -X -w "$@" 2>&1
    printf '\n%d\0' $?
  )
  client=$!
  while true; do
    if IFS= read -r -d '' -t 1 -u "$output" part; then
      answer+=$part
      status=${answer##*$'\n'} answer=${answer%$'\n'*}
      break
    fi
    answer+=$part
    mapfile -t descendants < <(pgrep -P "$client")
    sample_activity "$client" "${descendants[@]}"
    if server_is_hung || ! postmaster_is_alive || { ((idle_samples == 0)) && ! has_time_left; }; then
      break
    fi
  done
  [ -n "$status" ] || pkill -KILL -P "$client"
  exec {output}<&-
}

# The message depends on lc_messages, so the processes are counted too.
is_out_of_connections() {
  local limit
  [[ $answer != *'too many clients'* ]] || return 0
  limit=$("${PSQL%/*}/postgres" -D . -C max_connections 2>/dev/null) && (($(server_processes | wc -l) > limit))
}

# After a session has crashed, the postmaster replays the WAL by itself and rejects connections meanwhile.
is_recovering() {
  # A smart shutdown rejects connections too, for as long as any session stays open.
  ! grep -q '^stopping' postmaster.pid || return 1
  "${PSQL%/*}/pg_isready" -q -t 5 -h "$RUN_DIRECTORY"
  (($? == 1))
}

# Returns if the server has answered the query; exits otherwise.
check_server() {
  local deadline retried=false recovering=false
  idle_samples=0 previous_ticks=
  read_uptime
  deadline=$((now + CHECK_SECONDS))
  while has_time_left; do
    run_query "$@"
    [ "$status" != 0 ] || return 0
    postmaster_is_alive || fail "PostgreSQL has died"
    ! server_is_hung || fail_as_hung "PostgreSQL is hung: no answer and no activity for $HUNG_AFTER_SAMPLES s"
    if [ -z "$status" ]; then
      break
    elif is_recovering; then
      recovering=true
      sample_activity
    elif is_out_of_connections; then
      echo "PostgreSQL is out of connections" >&2
      rm -f "$UNANSWERED_MARK"
      exit 0
    elif $retried; then
      fail "$answer"
    else
      # A short recovery might have ended just now.
      retried=true
      continue
    fi
    timeout 1 tail --pid="$postmaster" -s 0.1 -f /dev/null
  done
  if $recovering; then
    tolerate_for "$RECOVERY_LIMIT"
  fi
  tolerate_for "$BUSY_LIMIT"
}

# Fails as soon as the postmaster dies within the next 5 s. After a clean stop, postmaster.pid is gone.
watch_postmaster() {
  local tenth
  for ((tenth = 0; tenth < 50; tenth++)); do
    read -r -t 0.1 -u "$timer" _
    postmaster_is_alive && continue
    [ "$(head -n 1 postmaster.pid 2>/dev/null)" != "$postmaster" ] || fail "PostgreSQL has died"
    exit 0
  done
}

mark_end_of_run() {
  read_uptime
  echo "$now" >"$STEADY_MARK"
}

# After a longer pause, Pacemaker has started a new recurring monitor, as it does after maintenance mode.
follows_previous_run() {
  local ended
  { read -r ended <"$STEADY_MARK"; } 2>/dev/null && [[ $ended =~ ^[1-9][0-9]*$ ]] && ((STARTED - ended <= 5))
}

read_uptime
readonly STARTED=$now
check_server "$@"
if [ -e "$HUNG_MARK" ] || [ -e "$UNANSWERED_MARK" ]; then
  rm -f "$HUNG_MARK" "$UNANSWERED_MARK"
fi
# Pacemaker waits for the result of a single check, and for the first result of a recurring monitor.
[ "${OCF_RESKEY_CRM_meta_interval:-0}" != 0 ] || exec rm -f "$STEADY_MARK"
if ! follows_previous_run; then
  mark_end_of_run
  exit 0
fi
: >"$STEADY_MARK"
# Nothing is ever written to this pipe. Waiting on it needs no program.
exec {timer}<> <(:)
while watch_postmaster; read_uptime && ((now - STARTED < STAY_SECONDS)); do
  check_server "$@"
done
mark_end_of_run
