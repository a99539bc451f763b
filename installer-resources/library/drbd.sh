# shellcheck shell=bash disable=SC2034,SC2154
# Written by Futago, the same on both nodes. To undo: futago remove.
# DRBD's state, for versions 8.4 and 9. Needs RESOURCE, MINOR, DEVICE and MOUNT; backing_disk also needs DISK_PROGRAM.

# DRBD 8.4 shows its state in a file, which saves a process. Fails if the device is not listed.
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

is_connected() {
  [ "$connection" = Connected ]
}

# Whether DRBD takes the two disks for equal, and writes to both.
is_mirroring() {
  [ "$connection $disk $peer_disk" = 'Connected UpToDate UpToDate' ]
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

data_is_mounted() {
  local mounts
  read -r -d '' mounts </proc/mounts
  [[ $'\n'$mounts == *$'\n'"$DEVICE $MOUNT "* ]]
}
