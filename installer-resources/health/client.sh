# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# What a client gets. The result is one of:
#   ok         the query was answered, and on the active node the write checks passed too
#   no-answer  the server cannot be reached, is hung, or is still starting
#   rejected   the server rejects new connections, for example because all are in use
#   read-only  the server answers, but cannot commit, or the data disk is read-only or full
#   stalled    the server answers, but a commit or a write to the data disk does not finish
#   denied     the server refuses this check's own login, which says nothing about other clients

readonly TIMEOUT_SECONDS=10
# A new connection, and one round of write checks, every so many seconds.
readonly SESSION_SECONDS=10
readonly WRITE_RESULT=$RUN_DIRECTORY/disk-write
# The second column changes when a client begins to write, and when the server starts or reloads its settings.
readonly ACTIVITY="age('3'::xid) || ' ' || pg_conf_load_time()"
readonly IS_READ_ONLY="pg_is_in_recovery() OR current_setting('transaction_read_only')::boolean OR EXISTS (
  SELECT FROM pg_db_role_setting JOIN pg_database d ON d.oid = setdatabase, unnest(setconfig) AS setting
  WHERE datname = '$APPLICATION_DATABASE' AND setrole = 0 AND setting ~* '^default_transaction_read_only=(on|t|y|1)')"
readonly IS_CLOSED="EXISTS (
  SELECT FROM pg_database WHERE datname = '$APPLICATION_DATABASE' AND (NOT datallowconn OR datconnlimit = 0))"
# An estimate that is never too low: it counts background workers too.
readonly MIGHT_BE_FULL="(SELECT sum(numbackends) FROM pg_stat_database) >=
  current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int
  - coalesce(current_setting('reserved_connections', true)::int, 0)"
readonly LEAST_FREE_BYTES=1048576

committed_activity=
writes_checked=false
rejection=
disk_write_started=
disk_error=
role_created=false

# The server's own messages have two spaces after the severity, in every language.
report_failure() {
  local began=$1 message=${complaint#*:  }
  case $complaint in
    *'starting up'* | *'recovery mode'* | *'not yet accepting'*) set_result no-answer "$began" "$message" ;;
    *':  '*'too many connections for role'*) set_result stalled "$began" "$message" ;;
    *':  '*"$ROLE"* | *':  '*'"postgres"'*) set_result denied "$began" "$message" ;;
    *':  '*) set_result rejected "$began" "$message" ;;
    *) set_result no-answer "$began" "${complaint##*failed: }" ;;
  esac
}

# Sends the query, on a new connection if the old one has ended. Returns as await_answer does.
query_server() {
  local status
  if [ -n "$session_pid" ] && ((uptime - session_opened < SESSION_SECONDS)); then
    send_query "$IS_READ_ONLY, $ACTIVITY"
    await_answer "$TIMEOUT_SECONDS"
    status=$?
    ((status == FAILED)) || return "$status"
  fi
  close_session
  open_session
  writes_checked=false rejection=
  send_query "$IS_READ_ONLY, $ACTIVITY, $MIGHT_BE_FULL, $IS_CLOSED"
  await_answer "$TIMEOUT_SECONDS" || return
  [ "${columns[3]:-}" != t ] || rejection="$APPLICATION_DATABASE: ALLOW_CONNECTIONS, CONNECTION LIMIT"
  [ "${columns[2]:-}" != t ] || try_second_connection
}

# A new session can always take the slot that the old one has just freed, so only a second one shows a full server.
try_second_connection() {
  local output
  output=$(PGCONNECT_TIMEOUT=5 exec_psql -c '' </dev/null)
  [[ $output != *':  '* ]] || rejection=${output#*:  }
}

# A commit that writes WAL but no table. It is skipped while the database is idle: otherwise there would be a
# checkpoint and an archived WAL segment every few minutes. A hanging commit is awaited and not repeated, because
# each attempt would occupy a connection.
check_commit() {
  local began=$uptime status
  [ "${columns[1]:-}" != "$committed_activity" ] || is_near_wraparound || return 0
  committed_activity=
  send_query "pg_logical_emit_message(true, 'futago-health', '')"
  while await_answer "$TIMEOUT_SECONDS"; status=$? && ((status == TIMED_OUT)); do
    set_result stalled "$began" 'COMMIT'
  done
  if ((status != ANSWERED)); then
    if [[ $complaint == *':  '* && $complaint != *'connection to server was lost'* ]]; then
      set_result read-only "$began" "${complaint#*:  }"
    fi
    close_session
    return 1
  fi
  send_query "$ACTIVITY"
  await_answer "$TIMEOUT_SECONDS" || { close_session && return 1; }
  committed_activity=${columns[0]:-}
}

# A synchronous write through DRBD shows a hanging or read-only disk even while the database is idle. The directory
# is entered first, so that an unmount cannot redirect the write to the system disk.
write_to_data_disk() {
  local own_id inodes bytes parent_id
  cd "$MOUNT" || return 0
  { read -r own_id inodes bytes && read -r parent_id _; } < <(exec stat -f -c '%i %d %a * %S' . ..) || return 0
  [ "$own_id" != "$parent_id" ] || return 0
  # A commit and this write reuse their blocks, but no table could grow.
  if ((bytes < LEAST_FREE_BYTES || inodes == 0)); then
    echo 'No space left on device'
  else
    exec dd if=/dev/zero of=.futago-health bs=512 count=1 conv=notrunc oflag=dsync status=none 2>&1
  fi
}

start_disk_write() {
  [ -z "$disk_write_started" ] || return 0
  disk_write_started=$uptime
  : >"$WRITE_RESULT"
  { echo "done $(write_to_data_disk)" >"$WRITE_RESULT"; } &
}

# Fails if the latest write has failed or is overdue.
check_disk_write() {
  local finished error
  if [ -n "$disk_write_started" ] && read -r finished error <"$WRITE_RESULT" && [ "$finished" = 'done' ]; then
    disk_write_started='' disk_error=$error
  fi
  if [ -n "$disk_write_started" ] && ((uptime - disk_write_started >= TIMEOUT_SECONDS)); then
    set_result stalled "$disk_write_started" "$MOUNT"
  elif [ -n "$disk_error" ]; then
    set_result read-only "$uptime" "$MOUNT: ${disk_error##*: }"
  else
    return 0
  fi
  return 1
}

check_writes() {
  check_disk_write
  local disk_status=$?
  if ! $writes_checked; then
    writes_checked=true
    start_disk_write
    ((disk_status == 0)) && check_commit
    return
  fi
  return "$disk_status"
}

repair_login() {
  if [ "$result $active $role_created" = 'denied true false' ] && create_role; then
    role_created=true
  fi
}

check_client() {
  local began=$uptime
  query_server
  case $? in
    "$ANSWERED")
      role_created=false
      $active || disk_error='' committed_activity=''
      if [ "${columns[0]:-}" = t ]; then
        set_result read-only "$began" 'transaction_read_only = on'
      elif [ -n "$rejection" ]; then
        set_result rejected "$began" "$rejection"
      elif ! $active || check_writes; then
        set_result ok "$uptime" ''
      fi
      return
      ;;
    "$FAILED") report_failure "$began" ;;
    "$TIMED_OUT") set_result no-answer "$began" 'timeout expired' ;;
    "$ROLE_CHANGED") ((uptime - began < 2)) || set_result no-answer "$began" 'timeout expired' ;;
  esac
  close_session
  repair_login
}
