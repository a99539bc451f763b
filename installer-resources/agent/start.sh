# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# The start action. It waits for the postmaster's own report that it is ready, and not for a login.

# Crash recovery can take long. This is a little less than the timeout of "op start".
readonly START_SECONDS=3500
# A start that fails within this time is repeated to learn the reason. After that, the server's own log has it.
readonly EARLY_FAILURE_SECONDS=30
readonly START_LOG=$SOCKET_DIRECTORY/futago-start.log
readonly RECORD_PROGRAM=/usr/local/sbin/futago-record
readonly WITHOUT_PAM=(setpriv --reuid=postgres --regid=postgres --init-groups)

# As in PostgreSQL's packaged units, the OOM killer spares the postmaster, and each child gives up that protection.
# A container might not allow a lower score.
with_oom_protection() (
  if { echo -900 >/proc/self/oom_score_adj; } 2>/dev/null; then
    export PG_OOM_ADJUST_FILE=/proc/self/oom_score_adj PG_OOM_ADJUST_VALUE=0
  fi
  exec "$@" {timer}>&-
)

# Arguments: the file for the server's standard error, then the command that changes the user. $server_options
# override the usual ones.
launch() {
  # Sessions that outlived their postmaster hold the shared memory, and the PID file might be the peer's.
  read_uptime
  kill_server $((now + STOP_SECONDS)) && rm -f "$DATA/postmaster.pid" || return
  with_oom_protection "${@:2}" "$PROGRAMS/pg_ctl" start -s -w -t "$START_SECONDS" -D "$DATA" -l "$1" \
    -o "${OCF_RESKEY_start_opt:-} -p $PORT -c unix_socket_directories=$SOCKET_DIRECTORY ${server_options:-}" </dev/null
}

# Errors in the sockets and in pg_hba.conf come after the server has switched to its own log.
launch_for_reason() {
  local server_options='-c lc_messages=C'
  launch "$START_LOG" "${WITHOUT_PAM[@]}" && return
  ! as_postgres 60 grep -q FATAL "$START_LOG" || return 1
  server_options+=' -c logging_collector=off -c log_destination=stderr'
  launch "$START_LOG" "${WITHOUT_PAM[@]}"
}

# runuser applies the owner's resource limits through PAM. The second attempt works without PAM.
start_server() {
  local began
  rebuild_collated_indexes || return
  read_uptime
  began=$now
  rm -f "$START_LOG"
  ! launch /dev/null runuser -u postgres -- || return 0
  read_uptime
  ((now - began < EARLY_FAILURE_SECONDS)) && launch_for_reason || return 1
  # A server that logs to its standard error would fill that file system.
  find_postmaster
  read_uptime
  shut_down "$IDLE_SECONDS" $((now + SHUTDOWN_SECONDS))
  launch /dev/null "${WITHOUT_PAM[@]}"
}

failure_reason() {
  local reason
  reason=$(as_postgres 60 sed -n 's/^.*\(FATAL\|PANIC\): *//p; s/^postgres: //p' "$START_LOG" 2>/dev/null)
  echo "${reason:-See the PostgreSQL log for the reason}"
}

# "futago apply" keeps the previous settings until the server has started with the new ones.
start_or_roll_back() {
  local name
  [ -e "$DATA/postgresql.conf.futago-previous" ] || { start_server; return; }
  if start_server; then
    rm -f "$DATA"/postgresql{,.auto}.conf.futago-previous
    return 0
  fi
  echo "PostgreSQL does not start with its new settings: restoring the previous ones" >&2
  as_postgres 60 touch "$START_LOG"
  as_postgres 60 mv "$START_LOG" "$DATA/futago-rollback.log"
  for name in "$DATA"/postgresql{.auto,}.conf; do
    as_postgres 60 cp -p "$name" "$name.futago-rejected"
    as_postgres 60 mv "$name.futago-previous" "$name"
  done
  start_server
}

disk_is_full() {
  local blocks size
  read -r blocks size < <(stat -f -c '%a %S' "$DATA") && ((blocks * size / 1024 < FULL_DISK_KIB))
}

# Only a cluster with a witness has this program.
require_current_copy() {
  local reason
  [ ! -x "$RECORD_PROGRAM" ] || reason=$("$RECORD_PROGRAM" admit) || fail "$OCF_ERR_GENERIC" "$reason"
}

# The intent is on the data disk before the claim is, so that no power cut leaves a claim without it.
admit_copy() {
  local mode
  is_forced || { require_current_copy; return; }
  read -r _ mode _ <"$FORCED"
  intend_new_timeline "${mode:-try}" || fail "$OCF_ERR_GENERIC" "Cannot write $TIMELINE_INTENT"
  require_current_copy
  rm -f "$TIMELINE_OUTCOME"
  end_choice
}

# Between the two renames of "futago restore --everything", there is no data directory.
finish_interrupted_restore() {
  [ -e "$DATA" ] || [ ! -d "${DATA%/*}/futago-backup/offered" ] || "$BACKUP_PROGRAM" complete
}

start() {
  ! is_held || exit "$OCF_SUCCESS"
  break_hold
  # A job that was killed can leave a server on another port, which no client reaches.
  ! postmaster_is_alive || [ "${pid_file[3]:-}" = "$PRIVATE_PORT" ] || exit "$OCF_SUCCESS"
  undo_interrupted_switch || fail "$OCF_ERR_GENERIC" "The data directory of an interrupted upgrade cannot be renamed"
  finish_interrupted_restore || fail "$OCF_ERR_GENERIC" "The data directory of an interrupted restore cannot be renamed"
  choose_programs
  admit_copy
  [ -d "$SOCKET_DIRECTORY" ] || install -d -o postgres -g postgres -m 2775 "$SOCKET_DIRECTORY"
  start_intended_timeline
  if start_or_undo_upgrade; then
    publish serving
    exit "$OCF_SUCCESS"
  fi
  if disk_is_full; then
    # The peer's copy is just as full. futago-guard needs a moment to prevent the failover.
    pause 10
    fail "$OCF_ERR_GENERIC" "The data disk is full"
  fi
  [ ! -d "$DATA" ] || [ "$(stat -L -c %U "$DATA")" = postgres ] ||
    fail "$OCF_ERR_GENERIC" "Directory $DATA is not writable by postgres"
  fail "$OCF_ERR_GENERIC" "$(failure_reason)"
}
