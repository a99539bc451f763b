# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Passes on what Pacemaker's resource agent has found out about the server; see /usr/lib/ocf/lib/futago/observe.sh.

# The agent does not run in maintenance mode.
readonly OBSERVATION_STALE_SECONDS=60
# A refusal can be left over from a restart or a reload.
readonly REFUSED_SECONDS=20
# Long enough for the alert to be sent.
readonly FORCED_STOP_SECONDS=600

server=unknown
server_since=0
server_message=

read_server() {
  local previous=$server observed=
  { IFS=$'\t' read -r observed server server_message <"$AGENT_DIRECTORY/observation"; } 2>/dev/null
  if ! $active || ! are_numbers "$observed" || ((uptime - observed > OBSERVATION_STALE_SECONDS)); then
    server=unknown
  fi
  [ "$server" != "$previous" ] || return 0
  server_since=$uptime
  [ "$server" != busy-lock ] || record 0 cause "database-locked $NODE"
}

# Adds to notices. If clients are refused too, the client check says so.
note_server_problems() {
  local stopped unlogged process
  if [ "$server" = refused-login ] && [[ $result =~ ^(ok|denied)$ ]] && ((uptime - server_since >= REFUSED_SECONDS)); then
    read -r server_message <<<"$server_message"
    note local-login "$NODE" "${server_message:--}"
  fi
  if { IFS=$'\t' read -r stopped unlogged process <"$AGENT_DIRECTORY/forced-stop"; } 2>/dev/null &&
    are_numbers "$stopped" && ((uptime - stopped < FORCED_STOP_SECONDS)); then
    if [ "$unlogged" = yes ]; then note emptied "$NODE" "$process"; else note forced-stop "$NODE" "$process"; fi
  fi
}
