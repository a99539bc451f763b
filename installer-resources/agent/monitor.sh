# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# The monitor action. A recurring monitor stays for about 25 s and observes the server every 5 s, so that Pacemaker
# learns of a crash immediately. "futago cleanup" and the first run after a start get a quick answer.

# With one last observation, this is still within the monitor's timeout.
readonly STAY_SECONDS=22
# Between two runs of the recurring monitor, holds the uptime at which the first one ended.
readonly STEADY_MARK=$RUN_DIRECTORY/steady

# The one rule: fail only if clients cannot connect, and a restart cures the cause. Futago translates the tags.
check_server() {
  follow_hold
  observe
  follow_hold
  case $observation in
    hung) fail "$OCF_ERR_GENERIC" "[hung] PostgreSQL gives no answer and cannot continue" ;;
    refused-shutdown) fail "$OCF_ERR_GENERIC" "[stopped] PostgreSQL was shut down outside Pacemaker" ;;
    refused-shared-memory) fail "$OCF_ERR_GENERIC" "[shared-memory] PostgreSQL's files in /dev/shm were deleted" ;;
    dead)
      [ -z "$(server_processes)" ] || fail "$OCF_ERR_GENERIC" "[crashed] The postmaster has died"
      is_recurring || exit "$OCF_NOT_RUNNING"
      ((${#pid_file[@]} == 0)) || fail "$OCF_NOT_RUNNING" "[crashed] The postmaster has died"
      fail "$OCF_NOT_RUNNING" "[stopped] PostgreSQL was shut down outside Pacemaker"
      ;;
  esac
}

is_recurring() {
  [ "${OCF_RESKEY_CRM_meta_interval:-0}" != 0 ]
}

# Returns after 5 s, or as soon as the postmaster ends or begins to shut down.
watch_postmaster() {
  local tenth
  for ((tenth = 1; tenth <= 50; tenth++)); do
    pause 0.1
    postmaster_is_alive || return 0
    ((tenth % 5 != 0)) || ! is_shutting_down || return 0
  done
}

mark_end_of_run() {
  read_uptime
  echo "$now" >"$STEADY_MARK"
}

# After a longer pause, Pacemaker has started a new recurring monitor, as it does after maintenance mode.
# Argument: the uptime at which this run started.
follows_previous_run() {
  local ended
  { read -r ended <"$STEADY_MARK"; } 2>/dev/null && [[ $ended =~ ^[1-9][0-9]*$ ]] && (($1 - ended <= 5))
}

monitor() {
  local started
  read_uptime
  started=$now
  check_server
  if ! is_recurring; then
    rm -f "$STEADY_MARK"
    exit "$OCF_SUCCESS"
  fi
  if follows_previous_run "$started"; then
    : >"$STEADY_MARK"
    while watch_postmaster; read_uptime && { ((now - started < STAY_SECONDS)) || ! postmaster_is_alive; }; do
      check_server
    done
  fi
  mark_end_of_run
  exit "$OCF_SUCCESS"
}
