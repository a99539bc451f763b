# shellcheck shell=bash disable=SC2034,SC2154
# Written by Futago, the same on both nodes. To undo: futago remove.
# Durations are measured by the uptime, which never jumps. Nothing here starts a program. Events need RUN_DIRECTORY.

uptime=0
timer=

read_uptime() {
  IFS=. read -r uptime _ </proc/uptime
}

# Argument: an uptime.
has_passed() {
  read_uptime
  ((uptime >= $1))
}

# Nothing is ever written to the pipe.
pause() {
  [ -n "$timer" ] || exec {timer}<> <(:)
  read -r -t "$1" -u "$timer" _ || true
}

# Notes that something has happened, for this program's other processes. Argument: its name.
note_event() {
  read_uptime
  echo "$uptime" 1<>"$RUN_DIRECTORY/$1"
}

forget_event() {
  : >"$RUN_DIRECTORY/$1"
}

has_happened() {
  [ -s "$RUN_DIRECTORY/$1" ]
}

# Arguments: the event's name, a number of seconds.
happened_within() {
  local noted
  { read -r noted <"$RUN_DIRECTORY/$1"; } 2>/dev/null && ! has_passed $((noted + $2))
}
