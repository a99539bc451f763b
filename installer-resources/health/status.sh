# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# The current result, for "futago status" and futago-alert. Times in the file are uptimes.

readonly STATUS=$RUN_DIRECTORY/status
readonly WATCHDOG_SECONDS=30

# Empty until the first check has finished.
result=
detail=
# When the last check finished.
checked=0
# The result with the node's role and network, and since when all three have been the same.
state=
state_since=0
failing_since=0
has_succeeded=false
next_watchdog=0

# Arguments: the result, the uptime at which the check began, a detail for the user.
set_result() {
  local previous=$result began=$2
  result=$1 detail=${3%%$'\n'*} checked=$uptime
  detail=${detail//[[:cntrl:]]/ }
  [ "$result $active $network" != "$state" ] || return 0
  [ "$result" != "$previous" ] || began=$uptime
  ((began >= state_since)) || began=$state_since
  if [ "$result" != ok ] && [[ $previous =~ ^(ok|)$ ]]; then
    failing_since=$began
  fi
  if [ -n "$previous" ] && { [ "$result" = ok ] || [ "$previous" = ok ]; }; then
    record_causes
  fi
  [ "$result" != ok ] || has_succeeded=true
  [ "$result" = "$previous" ] || echo "Client check: $result${detail:+ ($detail)}"
  state="$result $active $network" state_since=$began
  record $((uptime - began)) check "$state"
}

# The file is one line of tab-separated fields. A single write of a fixed size replaces it, which needs no program.
publish_status() {
  local text shared
  read_server
  publish_notices
  shared=$server
  ! $serves_others || [[ ! $server =~ ^(serving|refused-login|unknown)$ ]] || shared=serving-others
  printf -v text '%s\t' "uptime $uptime" "state $state" "since $state_since" "checked $checked" \
    "server $shared" "detail ${detail:0:200}"
  printf '%-511s\n' "$text" 1<>"$STATUS"
  record_fencing_if_due
  save_history_if_due
  if [ -n "${NOTIFY_SOCKET:-}" ] && ((uptime >= next_watchdog)); then
    next_watchdog=$((uptime + WATCHDOG_SECONDS))
    systemd-notify WATCHDOG=1
  fi
}
