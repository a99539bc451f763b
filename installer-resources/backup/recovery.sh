# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Replays WAL in the temporary server whose directory is $into.

readonly RECOVERY_STALL_SECONDS=$((4 * 3600)) FETCH_TIMEOUT_SECONDS=900

# The errors of pgBackRest and PostgreSQL that show a file in the repository to be changed, cut short or lost.
readonly DAMAGE_MESSAGES='\[(026|029|055|095)\]|(Checksum|Format|Crypto)Error|unexpected eof|unable to open missing file'\
'|incorrect (resource manager data checksum|checksum in control file)|invalid (magic number|page in block)|has wrong size'\
'|references to invalid pages|could not locate (required|a valid) checkpoint record|WAL ends before'

# get_wal NAME PATH: status 1 means that the archive does not have it.
get_wal() {
  timeout -s KILL "$FETCH_TIMEOUT_SECONDS" "${backrest[@]}" "--pg1-path=$into/data" archive-get "$1" "$2"
}

# tick PID: while that process runs, prints an empty line a few times per second. It ends the wait for a request, which a
# short timeout cannot: that can expire in the middle of a line and lose its beginning.
tick() {
  while kill -0 "$1" 2>/dev/null; do
    sleep 0.3
    echo
  done
}

is_server_ready() {
  local lines
  { mapfile -t lines <"$into/data/postmaster.pid"; } 2>/dev/null && [[ ${lines[7]:-} == ready* ]]
}

# The server has no network, so it asks this process for each WAL segment. Waits for one request or tick.
answer_wal_request() {
  local name status
  read -r -t 600 -u 5 name || fail "the replay in $into is no longer watched"
  [ -n "$name" ] || return 0
  get_wal "$name" "$into/fetched" >>"$into/log" 2>&1
  status=$?
  # PostgreSQL gives the new timeline the first number without a history file, and serve-old-data can skip numbers.
  if [[ $status == 1 && $name == *.history ]] && ((16#${name:0:8} < $(newest_timeline))); then
    : >"$into/fetched" && status=0
  fi
  ((status <= 1)) || echo "ERROR: fetching $name ended with status $status" >>"$into/log"
  echo "$status" >&6
  last_request=$SECONDS
}

# Succeeds when the server accepts connections, and fails when it has stopped.
run_server_once() {
  local last_request=$SECONDS reader=$BASHPID ticker
  rm -f "$into/requests" "$into/replies"
  mkfifo "$into/requests" "$into/replies" || exit
  exec 5<>"$into/requests" 6<>"$into/replies"
  : >"$into/log"
  start_sandboxed_server
  tick "$reader" >&5 2>/dev/null 3>&- 7<&- 8>&- 9>&- &
  ticker=$!
  until is_server_ready || [ ! -e "/proc/$server_pid/cwd" ]; do
    ((SECONDS - last_request < RECOVERY_STALL_SECONDS)) || fail_with slow "$into"
    answer_wal_request
  done
  { kill -KILL "$ticker" && wait "$ticker"; } 2>/dev/null
  is_server_ready
}

# A tablespace that was created after the backup stops the replay, because its location is not in the sandbox.
# The location is then linked into the server's own directory.
add_later_tablespace() {
  local location
  location=$(sed -n 's/^FATAL: .*directory "\(\/.*\)" does not exist$/\1/p' "$into/log")
  [ -n "$location" ] && ! grep -qxF -- "$location" "$into/later-tablespaces" && echo "$location" >>"$into/later-tablespaces"
}

has_begun_recovery() {
  grep -qE '^LOG: +(database system was|starting .*recovery)' "$into/log"
}

# A preloaded library may need files or a network that the sandbox does not have.
drop_inherited_settings() {
  ! has_begun_recovery && [ -s "$into/postgresql.conf" ] || return
  result settings-not-inherited "$(server_errors)"
  : >"$into/postgresql.conf"
}

# Starts the server again for as long as there is a remedy for its failure. The WAL may also raise a limit, such as
# max_prepared_transactions, which takes a restart.
replay_wal() {
  local limits
  : >"$into/later-tablespaces"
  while limits=$(recorded_settings "$into/data"); ! run_server_once; do
    add_later_tablespace || drop_inherited_settings || [ "$(recorded_settings "$into/data")" != "$limits" ] || return
  done
}

# The first errors in the server's log. A program that cannot even be loaded writes no severity.
server_errors() {
  gist "$(grep -E -m 3 'ERROR|FATAL|PANIC' "$into/log" || tail -n 3 "$into/log")"
}

# fail_reading ERROR: without evidence of damage, the error speaks for itself.
fail_reading() {
  [[ ! $1 =~ $DAMAGE_MESSAGES ]] || fail_with damaged "$1"
  fail "$1"
}

# The last segments that the server has asked for.
suspect_replayed_segments() {
  local segments
  mapfile -t segments < <(grep -Eo '[0-9A-F]{24}' "$into/log" | uniq | tail -n 3)
  suspect archive "${segments[@]}"
}

# replay_failed LABEL
replay_failed() {
  local errors
  errors=$(server_errors)
  suspect_replayed_segments
  case $(<"$into/log") in
    *'No space left'*) fail_with no-room "$into" ;;
    *'before configured recovery target was reached'*) fail_with unreached ;;
    *'could not set permissions on directory'*) fail_with sandbox "$errors" ;;
    *'ERROR: ['[0-9]* | *'ERROR: fetching'*) fail_reading "$1: $(gist "$(grep -m 1 -A 3 ERROR: "$into/log")")" ;;
  esac
  [[ ! $errors =~ $DAMAGE_MESSAGES ]] || fail_with damaged "$1: $errors"
  has_begun_recovery || fail_with no-start "$errors"
  fail_with no-recovery "$errors"
}

# The commit time of the last transaction that was replayed, if there was one.
# Prints it in ISO 8601. PostgreSQL shows it in the owner's "timezone", and leaves out an offset's minutes if it has none.
last_transaction_time() {
  [ ! -e "$into/until" ] || { cat "$into/until" && return; }
  sed -n 's/.*last completed transaction was at log time \(.*\) /\1T/p' "$into/log" | sed -n '$ { s/[-+]..$/&:00/; p; }'
}
