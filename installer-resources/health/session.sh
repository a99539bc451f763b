# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# A psql session through the virtual IP. Keeping it for a few seconds makes a query per second cheap.

readonly ANSWERED=0 FAILED=1 TIMED_OUT=2 ROLE_CHANGED=3
# The SQLSTATE classes that concern every client: read-only, out of resources, a limit, I/O, and internal errors.
# Any other error, such as a revoked privilege, concerns only the question.
readonly SERVER_ERRORS='^(25|53|54|58|XX)'
# The server logs each refusal.
readonly REFUSED_RETRY_SECONDS=60

session_pid=
session_opened=0
# The columns of the last answer, and everything else that psql has printed since the query was sent.
columns=()
complaint=
pending_line=
# By the name of a question: why the server refuses to answer it, and when to ask again.
declare -A refusals=() next_attempt=()
question=

# Replaces the shell that calls it. Arguments: the database, further options.
# The kernel ends a connection to a host that has gone, shortly after the check's own timeout.
exec_psql() {
  local target="dbname='$1' keepalives_idle=2 keepalives_interval=1 tcp_user_timeout=12000"
  export PGPASSFILE=$PASSWORD_FILE PGAPPNAME=futago-health PGGSSENCMODE=disable PGCLIENTENCODING=UTF8
  export PGOPTIONS='-c client_min_messages=error -c statement_timeout=0 -c search_path=pg_catalog,pg_temp'
  exec "$PSQL" -XAtqw -h "$VIRTUAL_IP" -p "$PORT" -U "$ROLE" -d "$target" "${@:2}" 2>&1
}

open_session() {
  exec {session_input}<> <(:)
  exec {session_output}< <(exec_psql postgres <&"$session_input")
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

# Arguments: the name of a question, then the select list and the rest of a query that returns one row.
# In place of a question that was refused lately, an empty one still shows that the server answers.
send_query() {
  local query=$2
  question=$1 complaint='' pending_line='' columns=()
  ((uptime >= ${next_attempt[$1]:-0})) || question='' query=NULL
  printf '%s\n' "SELECT 'answer', $query;" '\echo end :SQLSTATE' >&"$session_input"
}

# Argument: the SQLSTATE of the last query. A refused question counts as answered, and leaves columns empty.
finish_query() {
  local message=${complaint#*:  }
  [[ ! $1 =~ $SERVER_ERRORS ]] || return "$FAILED"
  # A terminated session is opened again, and a canceled query is asked again.
  [[ $1 != 57P* && $1 =~ ^[0-9A-Z]{5}$ ]] || return "$FAILED"
  [ -n "$question" ] || return "$ANSWERED"
  if [[ $1 =~ ^(00000|57014)$ ]]; then
    unset "refusals[$question]"
  else
    message=${message%%$'\n'*}
    refusals[$question]=${message//[[:cntrl:]]/ }
    next_attempt[$question]=$((uptime + REFUSED_RETRY_SECONDS))
  fi
  return "$ANSWERED"
}

# Waits a second for output, sets part to its line, and returns as read does. If a timeout of read coincides with the
# end of the line, the line break is lost. Only the first character is therefore read against the short timeout.
read_part() {
  local status rest
  IFS= read -r -N 1 -t 1 -u "$session_output" part
  status=$?
  case $part in
    '') return "$status" ;;
    $'\n') part='' && return 0 ;;
  esac
  IFS= read -r -t 5 -u "$session_output" rest
  status=$?
  part+=$rest
  return "$status"
}

# Waits up to $1 seconds. The wait ends early if this node has just become, or stopped being, the active one.
await_answer() {
  local deadline=$((uptime + $1)) was_active=$active part status line
  while true; do
    read_part
    status=$?
    read_uptime
    # The wait can end in the middle of a line.
    pending_line+=$part
    if ((status <= 128)); then
      line=$pending_line pending_line=
      case $line in
        'answer|'*) IFS='|' read -r -a columns <<<"${line#answer|}" ;;
        'end '*) finish_query "${line#end }"; return ;;
        ?*) complaint+=$line$'\n' ;;
      esac
      ((status == 0)) || return "$FAILED"
      continue
    fi
    observe_node
    [ "$active" = "$was_active" ] || return "$ROLE_CHANGED"
    ((uptime < deadline)) || return "$TIMED_OUT"
    publish_status
  done
}

# Takes the arguments of send_query, and returns as await_answer does.
ask() {
  send_query "$@"
  await_answer "$TIMEOUT_SECONDS"
}
