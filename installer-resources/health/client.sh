# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# What a client gets. The result is one of:
#   ok         the query was answered, and on the active node the write checks passed too
#   no-answer  the server cannot be reached, is hung, or is still starting
#   rejected   the server rejects new connections, for example because all are in use
#   read-only  the server answers, but cannot commit, or the data disk is read-only or full
#   stalled    the server answers, but a commit or a write to the data disk does not finish
#   denied     the server refuses this check's own login, which says nothing about other clients

readonly TIMEOUT_SECONDS=10 LOGIN_SECONDS=300
# A new connection, and one round of write checks, every so many seconds.
readonly SESSION_SECONDS=10
readonly WRITE_RESULT=$RUN_DIRECTORY/disk-write
# Changes when a client begins to write, and when the server starts or reloads its settings.
readonly ACTIVITY="age('3'::xid) || ' ' || pg_conf_load_time()"
# The databases that clients are taken to use: the one in cluster.json, or else all but postgres, or else that one.
readonly APPLICATION_DATABASES="(SELECT oid, datname, datallowconn, datconnlimit,
    rank() OVER (ORDER BY datname <> '$APPLICATION_DATABASE', datname = 'postgres')
  FROM pg_database WHERE NOT datistemplate) AS application WHERE rank = 1"
readonly READ_ONLY_OVERRIDES="pg_db_role_setting, unnest(setconfig) AS setting
  WHERE setting LIKE 'default_transaction_read_only=%'"
# The setting that the application gets. If its role is not known, any role that can write counts. This session's own
# value is the server's only if nothing overrides it.
readonly IS_READ_ONLY="pg_is_in_recovery() OR (SELECT bool_and(coalesce(
    (SELECT split_part(setting, '=', 2)::boolean FROM $READ_ONLY_OVERRIDES AND setdatabase IN (application.oid, 0)
      AND (setrole IN (to_regrole(quote_ident(nullif('$APPLICATION_ROLE', ''))), 0)
        OR ('$APPLICATION_ROLE' = '' AND setting ~* '=(of|f|n|0)'))
      ORDER BY setrole = 0, setdatabase = 0 LIMIT 1),
    current_setting('default_transaction_read_only')::boolean AND NOT EXISTS (
      SELECT FROM $READ_ONLY_OVERRIDES AND setrole IN (to_regrole('$ROLE'), 0)
        AND setdatabase IN ((SELECT oid FROM pg_database WHERE datname = current_database()), 0))))
  FROM $APPLICATION_DATABASES)"
readonly CLOSED_DATABASE="CASE WHEN bool_and(NOT datallowconn OR datconnlimit = 0)
  THEN regexp_replace(min(datname::text), '[|[:cntrl:]]', ' ', 'g') END FROM $APPLICATION_DATABASES"
# An estimate that is never too low: it counts background workers too.
readonly CONNECTIONS="(SELECT count(*) FROM pg_stat_get_backend_idset() AS id WHERE pg_stat_get_backend_dbid(id) <> 0)"
readonly MIGHT_BE_FULL="$CONNECTIONS >=
  current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int
  - coalesce(current_setting('reserved_connections', true)::int, 0)"
readonly LEAST_FREE_BYTES=1048576

committed_activity=
writes_checked=false
rejection=
disk_write_started=
disk_error=
role_created=false

# The server's own messages have two spaces after the severity, and contain names untranslated, in every language.
# The other messages come from this node's libpq, in English.
concerns_only_this_login() {
  case $1 in
    *':  '*) [[ ${1#*:  } =~ (^|[^A-Za-z0-9_/])($ROLE|postgres)([^A-Za-z0-9_/]|$) ]] ;;
    *) [[ $1 =~ [Aa]uthentication|fe_sendauth|GSS|SASL|SCRAM|certificate ]] ;;
  esac
}

# Whether a server that has just sent an error is starting, recovering, shutting down or gone. It might only be slow,
# which pg_isready's own timeout would report as gone.
is_not_ready() {
  timeout 2 "${PSQL%/*}/pg_isready" -q -t 0 -h "$VIRTUAL_IP" -p "$PORT" -U "$ROLE" -d postgres
  (($? == 1 || $? == 2))
}

report_failure() {
  local began=$1 message=${complaint##*failed: }
  [[ $complaint != *':  '* ]] || message=${complaint#*:  }
  if concerns_only_this_login "$complaint"; then
    set_result denied "$began" "$message"
  elif [[ $complaint != *':  '* ]] || is_not_ready; then
    set_result no-answer "$began" "$message"
  else
    set_result rejected "$began" "$message"
  fi
}

# A lock on a catalog of the database postgres holds up only the logins to that database. A refusal by pg_hba.conf
# comes too early to tell.
application_admits_logins() {
  local output
  [[ ! $APPLICATION_DATABASE =~ ^(postgres|)$ ]] || return 1
  output=$(PGCONNECT_TIMEOUT=2 exec_psql "$APPLICATION_DATABASE" -c '' </dev/null) ||
    { [[ $output == *':  '* && $output != *pg_hba.conf* ]] && ! is_not_ready; }
}

# A login that waits for a lock keeps its connection slot even if it is abandoned, so it is awaited and not repeated.
await_login() {
  local began=$uptime status outcome=
  while await_answer "$TIMEOUT_SECONDS"; status=$? && ((status == TIMED_OUT && uptime - began < LOGIN_SECONDS)); do
    if [ -z "$outcome" ]; then
      outcome=no-answer
      # A host that has gone is not asked again, because that would only delay the result.
      [ -z "$(ss -Htn state established "dst [$VIRTUAL_IP]:$PORT")" ] || ! application_admits_logins || outcome=denied
    fi
    set_result "$outcome" "$began" 'timeout expired'
  done
  return "$status"
}

# Asks whether the database is read-only, on a new connection if the old one has ended. Returns as await_answer does.
query_server() {
  local status
  if [ -n "$session_pid" ] && ((uptime - session_opened < SESSION_SECONDS)); then
    ask read-only "$IS_READ_ONLY, $CLOCK_SAMPLE"
    status=$?
    ((status == FAILED)) || return "$status"
  fi
  close_session
  open_session
  writes_checked=false rejection=
  send_query closed "$CLOSED_DATABASE"
  await_login || return
  [ -z "${columns[0]:-}" ] || rejection="${columns[0]}: ALLOW_CONNECTIONS, CONNECTION LIMIT"
  ask full "$MIGHT_BE_FULL" || return
  [ "${columns[0]:-}" != t ] || try_second_connection
  check_other_clients || return
  ask read-only "$IS_READ_ONLY, $CLOCK_SAMPLE"
}

# A new session can always take the slot that the old one has just freed, so only a second one shows a full server.
try_second_connection() {
  local output
  output=$(PGCONNECT_TIMEOUT=5 exec_psql postgres -c '' </dev/null)
  [[ $output != *':  '* ]] || concerns_only_this_login "$output" || rejection=${output#*:  }
}

# A commit that writes WAL but no table. It is skipped while the database is idle: otherwise there would be a
# checkpoint and an archived WAL segment every few minutes. A hanging commit is awaited and not repeated, because
# each attempt would occupy a connection.
check_commit() {
  local began=$uptime status
  ask activity "$ACTIVITY" || { close_session && return 1; }
  [ "${columns[0]:-}" != "$committed_activity" ] || is_near_wraparound || return 0
  committed_activity=
  send_query commit "pg_logical_emit_message(true, 'futago-health', '')"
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
  ask activity "$ACTIVITY" || { close_session && return 1; }
  # A refused commit is tried again, so that its warning ends.
  [ -n "${refusals[commit]:-}" ] || committed_activity=${columns[0]:-}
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

# A session can still answer while the server is being stopped, which must not split one outage into two.
report_success() {
  read_server
  case $server in
    hung | refused-shutdown) set_result no-answer "$uptime" "$server" ;;
    *) set_result ok "$uptime" '' ;;
  esac
}

check_client() {
  local began=$uptime
  read_precise_uptime sample_asked
  query_server
  case $? in
    "$ANSWERED")
      watch_clock "${columns[@]:1}"
      role_created=false
      $active || disk_error='' committed_activity=''
      if [ "${columns[0]:-}" = t ]; then
        set_result read-only "$began" 'transaction_read_only = on'
      elif [ -n "$rejection" ]; then
        set_result rejected "$began" "$rejection"
      elif ! $active || check_writes; then
        report_success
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
