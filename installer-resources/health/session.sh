# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# A psql session through the virtual IP. Keeping it for a few seconds makes a query per second cheap.

readonly ANSWERED=0 FAILED=1 TIMED_OUT=2 ROLE_CHANGED=3

session_pid=
session_opened=0
# The columns of the last answer, and everything else that psql has printed since the query was sent.
columns=()
complaint=
pending_line=

# Replaces the shell that calls it. Arguments: further options.
exec_psql() {
  export PGPASSFILE=$PASSWORD_FILE PGAPPNAME=futago-health PGGSSENCMODE=disable PGCLIENTENCODING=UTF8
  export PGOPTIONS='-c client_min_messages=error -c statement_timeout=0 -c search_path=pg_catalog,pg_temp'
  exec "$PSQL" -XAtqw -v ON_ERROR_STOP=1 -h "$VIRTUAL_IP" -p "$PORT" -U "$ROLE" -d postgres "$@" 2>&1
}

open_session() {
  exec {session_input}<> <(:)
  exec {session_output}< <(exec_psql <&"$session_input")
  session_pid=$! session_opened=$uptime
}

# The server logs a connection that ends without a goodbye, so psql gets a moment to quit.
close_session() {
  [ -n "$session_pid" ] || return 0
  printf '\\q\n' >&"$session_input"
  read -r -d '' -t 0.5 -u "$session_output" _
  (($? <= 128)) || kill -KILL "$session_pid" 2>/dev/null
  exec {session_input}>&- {session_output}<&-
  session_pid=
}

# Argument: the select list and the rest of a query that returns one row.
send_query() {
  complaint='' pending_line=
  printf "SELECT 'answer', %s;\n" "$1" >&"$session_input"
}

# Waits up to $1 seconds. The wait ends early if this node has just become, or stopped being, the active one.
await_answer() {
  local deadline=$((uptime + $1)) was_active=$active part status
  while true; do
    IFS= read -r -t 1 -u "$session_output" part
    status=$?
    observe_node
    # The second can end in the middle of a line.
    pending_line+=$part
    if ((status == 0)) && [[ $pending_line == 'answer|'* ]]; then
      IFS='|' read -r -a columns <<<"${pending_line#answer|}"
      return "$ANSWERED"
    elif ((status <= 128)); then
      complaint+=${pending_line:+$pending_line$'\n'} pending_line=
    fi
    ((status == 0 || status > 128)) || return "$FAILED"
    [ "$active" = "$was_active" ] || return "$ROLE_CHANGED"
    ((uptime < deadline)) || return "$TIMED_OUT"
    publish_status
  done
}
