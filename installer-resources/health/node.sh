# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# The state of this node. Nothing here starts a program, because it runs every second.

# Whether the data disk is mounted here.
active=false
# The client network as futago-guard sees it: ok, silent or lost.
network=ok

read_network() {
  local status=
  [ ! -e "$GUARD_STATUS" ] || read -r -d '' status <"$GUARD_STATUS"
  case $status in
    *'network no-carrier'*) network=lost ;;
    *'network silent'*) network=silent ;;
    *) network=ok ;;
  esac
}

observe_node() {
  read_uptime
  read_network
  if data_is_mounted; then active=true; else active=false; fi
}
