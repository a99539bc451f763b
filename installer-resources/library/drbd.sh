# shellcheck shell=bash disable=SC2034,SC2154
# Written by Futago, the same on both nodes. To undo: futago remove.
# DRBD's state, for versions 8.4 and 9, and its mount. Needs RESOURCE, MINOR, DEVICE and MOUNT; backing_disk also needs
# DISK_PROGRAM. The state is role, disk, connection, replication, peer_role and peer_disk.
# For messages, shown_connection has the word that this version of DRBD uses.

forget_drbd_state() {
  role=Unknown disk=Unknown connection=Unknown replication=Unknown peer_role=Unknown peer_disk=Unknown
  shown_connection=Unknown
}

# DRBD 8.4 shows its state in a file, which saves a process. Fails if the device is not listed.
read_proc_drbd() {
  local text pattern="[^0-9]$MINOR: cs:([A-Za-z]+) ro:([A-Za-z]+)/([A-Za-z]+) ds:([A-Za-z]+)/([A-Za-z]+) "
  { read -r -d '' text </proc/drbd; } 2>/dev/null
  [[ ${text:-} =~ $pattern ]] || return
  role=${BASH_REMATCH[2]} peer_role=${BASH_REMATCH[3]} disk=${BASH_REMATCH[4]} peer_disk=${BASH_REMATCH[5]}
  connection=${BASH_REMATCH[1]/WFConnection/Connecting} shown_connection=${BASH_REMATCH[1]} replication=Off
  [ "$peer_role" = Unknown ] || connection=Connected replication=${BASH_REMATCH[1]/Connected/Established}
}

# Sets the state, all of which is Unknown if DRBD is down or does not answer. Fails only if it does not answer.
# Arguments: a command that runs drbdsetup, such as "timeout 5", or none.
# shellcheck disable=SC2120
query_drbd() {
  local state
  ! read_proc_drbd || return 0
  forget_drbd_state
  state=$(exec "$@" drbdsetup events2 --now "$RESOURCE" 2>/dev/null) || return
  state=${state//$'\n'/ ;}
  # DRBD 8.4 does not list a connection that is StandAlone.
  [[ ! $state =~ 'exists resource '[^\;]*' role:'([A-Za-z]+) ]] || role=${BASH_REMATCH[1]} connection=StandAlone
  [[ ! $state =~ 'exists device '[^\;]*' disk:'([A-Za-z]+) ]] || disk=${BASH_REMATCH[1]}
  [[ ! $state =~ 'exists connection '[^\;]*' connection:'([A-Za-z]+) ]] || connection=${BASH_REMATCH[1]}
  [[ ! $state =~ 'exists connection '[^\;]*' role:'([A-Za-z]+) ]] || peer_role=${BASH_REMATCH[1]}
  [[ ! $state =~ 'exists peer-device '[^\;]*' replication:'([A-Za-z]+) ]] || replication=${BASH_REMATCH[1]}
  [[ ! $state =~ 'exists peer-device '[^\;]*' peer-disk:'([A-Za-z]+) ]] || peer_disk=${BASH_REMATCH[1]}
  shown_connection=$connection
}

# Sets the state, and always succeeds. Unlike drbdsetup, it does not load the kernel module.
read_drbd_state() {
  { [ -e /proc/drbd ] && query_drbd; } || forget_drbd_state
}

# Prints the state, and then a line for each change. It replaces the subshell that calls it.
follow_drbd_events() {
  exec drbdsetup events2 "$RESOURCE"
}

out_of_sync_kib() {
  [[ $(drbdsetup events2 --now --statistics "$RESOURCE") =~ out-of-sync:([0-9]+) ]] && echo "${BASH_REMATCH[1]}"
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
