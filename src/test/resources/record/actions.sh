# shellcheck shell=bash disable=SC2016,SC2154
# What a scenario can do to the machines of cluster.sh.
declare -A services=()

# Prints a process and its descendants.
family() {
  local child
  echo "$1"
  for child in $(pgrep --parent "$1"); do family "$child"; done
}

# Argument: a signal for sshd and all of its sessions.
signal_witness() {
  family "$(</run/sshd.pid)" | xargs kill "-$1" 2>/dev/null
}

# Kills the process that holds a node's shared connection, and leaves its socket. Argument: the node.
kill_connection() {
  [[ $(ssh -F /dev/null -S "$MACHINES/$1/run/futago-record/ssh" -O check "$WITNESS" 2>&1) =~ pid=([0-9]+) ]] ||
    fail "$1 has no shared connection."
  kill -KILL "${BASH_REMATCH[1]}"
}

stop_witness() {
  signal_witness KILL
  rm /run/sshd.pid
}

# Arguments: a node, and its DRBD's connection, roles and disks as /proc/drbd has them.
drbd() {
  printf 'version: 8.4.11 (api:1/proto:86-101)\n\n 0: cs:%s ro:%s ds:%s C r-----\n    ns:0 nr:0\n' "${@:2}" >/run/drbd
  mv /run/drbd "$MACHINES/$1/drbd"
}

connect() {
  drbd alice Connected Primary/Secondary UpToDate/UpToDate
  drbd bob Connected Secondary/Primary UpToDate/UpToDate
}

# From here on, bob's disk gets no writes.
disconnect() {
  cp data.image bob.image && ln -sf "$WORK/bob.image" "$MACHINES/bob/disk"
  drbd alice WFConnection Primary/Unknown UpToDate/DUnknown
  drbd bob WFConnection Secondary/Unknown UpToDate/DUnknown
}

# Arguments: a node, a command of futago-record.
on() {
  "$MACHINES/$1/bin/futago-record" "$2" 2>>"$WORK/errors"
}

# Prints the handler's exit status, "reboots" or "waits". The kernel gives it neither an environment nor open files.
# Arguments: a node, and optionally how many real seconds to wait.
handler() {
  local status
  timeout "${2:-40}" bash -c 'exec -c "$0" fence-peer <&- >&- 2>&-' "$MACHINES/$1/bin/futago-record"
  status=$?
  case $status in
    99) echo reboots ;;
    124) echo waits ;;
    *) echo "$status" ;;
  esac
}

# Prints "admitted", or the reason for the refusal. Argument: a node.
admit() {
  on "$1" admit && echo admitted
}

# Arguments: nodes.
start_service() {
  local node
  for node; do
    setsid "$MACHINES/$node/bin/futago-record" watch >>errors 2>&1 &
    services[$node]=$!
    disown
  done
}

stop_service() {
  kill -KILL -- "-${services[$1]}"
}

# Pacemaker drops the attributes of a node that has left.
power_off() {
  stop_service "$1"
  rm -rf "${MACHINES:?}/$1"/{attributes,run}/*
}

# Prints a node's uptime.
now() {
  local uptime
  read -r uptime _ </proc/uptime && echo $((${uptime/./} * SPEED / 100))
}

# Arguments: a node, and a file in its /run that gets the uptime.
note() {
  mkdir -p "$MACHINES/$1/run/futago-record" && now >"$MACHINES/$1/run/$2"
}

# Arguments: a node, a constant of its program, the new value.
override() {
  sed -E -i "s/\b$2=[0-9]+/$2=$3/" "$MACHINES/$1/usr/local/lib/futago-record"/*
}

promise() {
  mkdir -p "$MACHINES/$1/var/lib/futago-record" && echo 0123-abcd >"$MACHINES/$1/var/lib/futago-record/promise"
}

lose_quorum() {
  stub "$1" corosync-quorumtool 'echo "Quorate:          No"; exit 2'
}

# Arguments: the holders, the stamp, and the data's ID if it is not that of set_stamp.
set_record() {
  { flock 9 && printf '%-511s\n' "1 7 $1 ${3:-00000000000000aa} $2" >&9; } 9<>"$RECORD"
  chown futago-record "$RECORD"
}

set_stamp() {
  printf '%s %18d\n' 00000000000000aa "$1" >"$STAMP_FILE" && sync --file-system "$MOUNT"
}

# Runs both services until the record names both nodes and each has its token.
start_cluster() {
  start_service alice bob
  await status_is alice 'holder alice,bob none'
  await status_is bob 'holder alice,bob none'
  await grep -qs '^[0-9a-f]' "$MACHINES/alice/attributes/futago-record"
}

# Both disks and the record have the stamp 50. No service runs.
seed() {
  set_stamp 50
  set_record alice,bob 50
}
