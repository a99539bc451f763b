# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# This node's name, clock, log and DRBD state.

{ read -r NODE </usr/local/lib/futago/node-name; } 2>/dev/null || NODE=$(uname -n)
if [ "$NODE" = "$FIRST_NODE" ]; then PEER=$SECOND_NODE; else PEER=$FIRST_NODE; fi
readonly NODE PEER

uptime=0
timer=

# The kernel discards the output of DRBD's handlers.
log() {
  timeout 5 logger --tag futago-rollback --priority local0.warning -- "$*"
}

read_uptime() {
  IFS=. read -r uptime _ </proc/uptime
}

# Argument: an uptime.
has_passed() {
  read_uptime
  ((uptime >= $1))
}

# Nothing is ever written to the pipe. Unlike sleep, waiting on it starts no process.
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

# Arguments: the event's name, a number of seconds.
happened_within() {
  local noted
  { read -r noted <"$RUN_DIRECTORY/$1"; } 2>/dev/null && ! has_passed $((noted + $2))
}

# DRBD 8.4 shows its state in a file, which saves a process every second. Fails if the device is not listed.
read_proc_drbd() {
  local text pattern="[^0-9]$MINOR: cs:([A-Za-z]+) ro:([A-Za-z]+)/([A-Za-z]+) ds:([A-Za-z]+)/([A-Za-z]+) "
  { read -r -d '' text </proc/drbd; } 2>/dev/null
  [[ ${text:-} =~ $pattern ]] || return
  role=${BASH_REMATCH[2]} peer_role=${BASH_REMATCH[3]} disk=${BASH_REMATCH[4]} peer_disk=${BASH_REMATCH[5]}
  connection=${BASH_REMATCH[1]/WFConnection/Connecting}
  [ "$peer_role" = Unknown ] || connection=Connected
}

# Sets role, disk, connection, peer_role and peer_disk. Each is Unknown while DRBD is down.
read_drbd_state() {
  local state=
  ! read_proc_drbd || return 0
  role=Unknown disk=Unknown connection=Unknown peer_role=Unknown peer_disk=Unknown
  # drbdsetup would load the kernel module.
  [ ! -e /proc/drbd ] || state=$(exec drbdsetup events2 --now "$RESOURCE" 2>/dev/null)
  state=${state//$'\n'/ ;}
  # DRBD 8.4 does not list a connection that is StandAlone.
  [[ ! $state =~ 'exists resource '[^\;]*' role:'([A-Za-z]+) ]] || role=${BASH_REMATCH[1]} connection=StandAlone
  [[ ! $state =~ 'exists device '[^\;]*' disk:'([A-Za-z]+) ]] || disk=${BASH_REMATCH[1]}
  [[ ! $state =~ 'exists connection '[^\;]*' connection:'([A-Za-z]+) ]] || connection=${BASH_REMATCH[1]}
  [[ ! $state =~ 'exists connection '[^\;]*' role:'([A-Za-z]+) ]] || peer_role=${BASH_REMATCH[1]}
  [[ ! $state =~ 'exists peer-device '[^\;]*' peer-disk:'([A-Za-z]+) ]] || peer_disk=${BASH_REMATCH[1]}
}

# Whether DRBD takes the two disks for equal, and writes to both.
is_mirroring() {
  [ "$connection $disk $peer_disk" = 'Connected UpToDate UpToDate' ]
}

# Prints the TCP port that DRBD is using, which "futago apply" can change.
replication_port() {
  drbdsetup show "$RESOURCE" 2>/dev/null | sed -n '/ipv[46] .*:[0-9]*;/{s/.*:\([0-9]*\);/\1/p;q}'
}

# Sets sockets to the addresses of DRBD's TCP connections, which change whenever it reconnects. Fails if they are
# unknown: a DRBD that is mirroring always has some. Argument: the port.
read_sockets() {
  local listing own_end peer_end
  sockets=
  # Without a port, ss would list all connections.
  [ -n "$1" ] && listing=$(exec ss -Htn state established "sport = :$1 or dport = :$1" 2>/dev/null) &&
    [ -n "$listing" ] || return
  while read -r _ _ own_end peer_end; do
    sockets+="$own_end $peer_end;"
  done <<<"$listing"
}

is_attached() {
  [[ ! $disk =~ ^(Unknown|Diskless|Failed)$ ]]
}

# Prints the path of the backing disk. Until DRBD has attached it, the resource file might name another disk.
backing_disk() {
  if is_attached || [ ! -e "$DISK_PROGRAM" ]; then
    drbdadm sh-ll-dev "$RESOURCE" 2>/dev/null
  else
    bash "$DISK_PROGRAM" identified
  fi
}
