# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# The state of this node. Nothing here starts a program, because it runs every second.

uptime=0
# Whether the data disk is mounted here.
active=false
# The client network as futago-guard sees it: ok, silent or lost.
network=ok

# Nothing is ever written to this pipe. Waiting on it needs no program.
exec {timer}<> <(:)

pause() {
  read -r -t "$1" -u "$timer" _
}

read_uptime() {
  IFS=. read -r uptime _ </proc/uptime
}

data_is_mounted() {
  local mounts
  read -r -d '' mounts </proc/mounts
  [[ $'\n'$mounts == *$'\n'"$DRBD_DEVICE $MOUNT "* ]]
}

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
