# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Faults that another service has already dealt with. Each is recorded once, and is listed among the warnings for a
# week, as: event, a code, its Unix time, the node, values.

readonly EVENT_SECONDS=$((7 * 86400))

# By code: the time of the latest event, and the uptime at which it was recorded.
declare -A event_times=() event_recorded=()

# Arguments: the code, the time. Succeeds if the history did not have the event yet.
record_event() {
  local entry="$2 cause $1 $NODE" line
  [ "${event_times[$1]:-}" != "$2" ] || return 1
  event_times[$1]=$2
  while read -r line; do
    [ "$line" != "$entry" ] || return 1
  done <"$HISTORY"
  echo "$entry" >>"$HISTORY"
  event_recorded[$1]=$uptime
  next_save=0
}

# Arguments: the code, the time. A machine that was restored with its memory can date an event weeks too early.
event_is_recent() {
  local now recorded=${event_recorded[$1]:-}
  printf -v now '%(%s)T' -1
  ((now - $2 < EVENT_SECONDS)) || { [ -n "$recorded" ] && ((uptime - recorded < EVENT_SECONDS)); }
}

# Adds to notices that futago-guard has thawed a file system.
note_last_thaw() {
  local time='' file_systems=''
  { read -r time _ file_systems <"$GUARD_THAWED"; } 2>/dev/null
  are_numbers "$time" && [[ $file_systems =~ ^/[[:print:]]*$ ]] || return 0
  record_event thawed "$time"
  ! event_is_recent thawed "$time" || add_notice event thawed "$time" "$NODE" "$file_systems"
}
