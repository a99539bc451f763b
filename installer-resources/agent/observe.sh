# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Classifies the server. The monitor acts on the result, and futago-health passes it on to the guard, the alerts, the
# history and "futago status". An observation is one of:
#   serving                 a query was answered
#   busy-lock               logins wait for a lock that a transaction holds
#   busy-recovery           the server is replaying WAL
#   busy-load               logins are slow for another reason
#   refused-login           the server answers with an error, which a restart would not cure
#   refused-shutdown        a shutdown is waiting for sessions to end, and admits no new ones
#   refused-shared-memory   the server's shared memory files have been deleted
#   hung                    no answer, no activity, and a process that cannot continue
#   dead                    there is no postmaster
#   unknown                 the server cannot be reached from here, and shows no sign of a hang

# One line: the uptime, the observation and PostgreSQL's message, separated by tabs.
readonly OBSERVATION_FILE=$RUN_DIRECTORY/observation
# While logins fail: an uptime, and the processes that were stuck then.
readonly STUCK_MARK=$RUN_DIRECTORY/stuck
# One observation of a busy server ends after this many seconds, well within the monitor's timeout.
readonly OBSERVE_SECONDS=15
# A login that takes longer is published as busy, before any client check can time out.
readonly SLOW_SECONDS=2
# Sessions that keep working can hide a hang, and so can a full server, but not for longer than this.
readonly STUCK_LIMIT=60
# The exit statuses of pg_isready.
readonly ACCEPTING=0 REJECTING=1 NO_RESPONSE=2

# Arguments: the observation, PostgreSQL's message.
publish() {
  local message=${2:-}
  observation=$1
  read_uptime
  printf '%s\t%s\t%-300s\n' "$now" "$1" "${message//[[:cntrl:]]/ }" 1<>"$OBSERVATION_FILE"
}

# The result of the previous run, until this one has its own.
observation=
{ IFS=$'\t' read -r _ observation _ <"$OBSERVATION_FILE"; } 2>/dev/null

# Runs one of PostgreSQL's client programs. It uses the server's socket, or its TCP port if the socket is gone.
# Arguments: a time limit in seconds, the program, its options.
run_client() (
  local version='' port=${pid_file[3]:-$PORT} host=${pid_file[4]:-$SOCKET_DIRECTORY}
  [ -S "$host/.s.PGSQL.$port" ] || host=${pid_file[5]:-$host}
  [ "$host" != '*' ] || host=127.0.0.1
  { read -r version <"$DATA/PG_VERSION"; } 2>/dev/null
  superuser_environment "$version" log_statement=none log_duration=off log_min_duration_statement=-1
  unset PGCONNECT_TIMEOUT
  exec_as_postgres "$1" "$PROGRAMS/$2" -h "$host" -p "$port" "${@:3}"
)

# The server rejects this value before it takes any lock, so only a postmaster that is stuck does not answer.
postmaster_answers() {
  run_client 5 pg_isready -q -t 2 -d replication=futago-monitor
  (($? != NO_RESPONSE))
}

# Fails if waiting longer would not change the observation.
keep_waiting() {
  sample_activity "$@"
  # A server that has just become idle gets the time to complete its samples.
  postmaster_is_alive && ! server_is_idle && ((now < deadline + (idle_samples > 0 ? IDLE_SECONDS : 0)))
}

publish_busy() {
  if any_title_matches ' waiting *$'; then publish busy-lock; else publish busy-load; fi
}

# Sets status and answer. The status is empty if the server has not answered.
try_login() {
  local output client part seconds=0 descendants
  answer='' status=''
  # An abandoned login keeps its connection slot until it gets the lock, so no further one is added.
  while [ "$observation" = busy-lock ] && any_title_matches '\[local\] (startup|authentication) waiting'; do
    pause 1
    keep_waiting || return
  done
  exec {output}< <(
    run_client $((OBSERVE_SECONDS * 2)) psql -XAtqw -c 'SELECT 1' 2>&1
    printf '\n%d\0' $?
  )
  client=$!
  until IFS= read -r -d '' -t 1 -u "$output" part; do
    answer+=$part
    mapfile -t descendants < <(pgrep -P "$client")
    ((++seconds != SLOW_SECONDS)) || publish_busy
    if ! keep_waiting "$client" "${descendants[@]}"; then
      kill "${descendants[@]}" 2>/dev/null
      exec {output}<&-
      return
    fi
  done
  exec {output}<&-
  answer+=$part
  status=${answer##*$'\n'} answer=${answer%$'\n'*}
}

is_shutting_down() {
  read_pid_file
  [[ ${pid_file[7]:-} == stopping* ]]
}

# Whether one process has not run at all for STUCK_LIMIT seconds.
is_stuck_for_long() {
  local stuck since earlier process remaining=
  stuck=$(stuck_processes)
  { read -r since earlier <"$STUCK_MARK"; } 2>/dev/null
  for process in $stuck; do
    [[ " $earlier " != *" $process "* ]] || remaining+=" $process"
  done
  read_uptime
  [ -n "$remaining" ] || since=$now remaining=$stuck
  echo "$since $remaining" >"$STUCK_MARK"
  ((now - since > STUCK_LIMIT))
}

forget_stuck_processes() {
  [ ! -e "$STUCK_MARK" ] || rm -f "$STUCK_MARK"
}

# A refusal of this login can hide a fault that only the client check runs into.
publish_refusal() {
  local message=${answer#*failed: } client_check=
  message=${message%%$'\n'*}
  { read -r client_check <"$HEALTH_STATUS"; } 2>/dev/null
  [[ $client_check =~ state\ (no-answer|rejected) ]] || forget_stuck_processes
  # The name of a segment is the same in every language.
  if [[ "$answer $client_check" =~ /PostgreSQL\.[0-9]+ ]] &&
    grep -q '/PostgreSQL\.[0-9]* (deleted)' "/proc/$postmaster/maps"; then
    publish refused-shared-memory "${message:0:300}"
  elif [[ $client_check =~ state\ (no-answer|rejected) ]] && is_stuck_for_long; then
    publish hung
  else
    publish refused-login "${message:0:300}"
  fi
}

# Argument: what the observation is unless the server is hung.
publish_silence() {
  if server_is_idle && { [ -n "$(stuck_processes)" ] || { [ "$1" != unknown ] && ! postmaster_answers; }; }; then
    publish hung
  elif is_stuck_for_long; then
    publish hung
  elif [ "$1" = busy ]; then
    publish_busy
  else
    publish "$1"
  fi
}

# Someone has asked the server to stop. Fails, with an observation, unless it does so.
await_shutdown() {
  until await_exit 1; do
    if ! keep_waiting || { ((idle_samples >= 1)) && remaining_session >/dev/null; }; then
      postmaster_is_alive || return 0
      # The final checkpoint begins only after the last session has ended. WAL senders stay until it is complete.
      if ((idle_samples > 0)) || has_client_session; then publish refused-shutdown; else publish busy-load; fi
      return 1
    fi
  done
}

# After a clean shutdown, "pg_ctl restart" starts the next postmaster at once. A crash leaves the PID file behind.
await_successor() {
  local tenth
  read_pid_file
  [ "${pid_file[0]:-none}" != "${postmaster:-${pid_file[0]:-}}" ] || return 1
  for ((tenth = 0; tenth < 10; tenth++)); do
    pause 0.1
    find_postmaster
    ! postmaster_is_alive || return 0
  done
  return 1
}

# Sets observation, and publishes it.
observe() {
  local deadline silence
  begin_sampling
  deadline=$((now + OBSERVE_SECONDS))
  while true; do
    ! is_shutting_down || await_shutdown || return
    postmaster_is_alive || { is_recurring && await_successor; } || { publish dead && return; }
    try_login
    silence=busy
    if [ "$status" = 0 ]; then
      publish serving
      forget_stuck_processes
      return
    elif [ -n "$status" ]; then
      run_client 5 pg_isready -q -t 3
      case $? in
        "$ACCEPTING") publish_refusal && return ;;
        "$REJECTING") silence=busy-recovery ;;
        *) silence=unknown ;;
      esac
      is_shutting_down || ! postmaster_is_alive || publish "$silence"
      is_shutting_down || await_exit 1 || ! keep_waiting || continue
    fi
    if postmaster_is_alive && ! is_shutting_down; then
      publish_silence "$silence"
      return
    fi
  done
}
