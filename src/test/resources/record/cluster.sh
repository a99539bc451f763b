# shellcheck shell=bash disable=SC2016
# Two nodes and a witness for futago-record, in private mount, network and process namespaces. OpenSSH, the keeper,
# the file system and debugfs are real. Files and stubs stand in for DRBD and Pacemaker.
# The working directory has the rendered templates in "parts". The data disk is mounted on alice, and bob reads the
# same image until a scenario gives him a copy. Argument: how many times faster than real time the nodes' clocks run.
readonly SPEED=$1 WORK=$PWD MACHINES=/run/machines WITNESS=10.77.0.9
readonly RECORD=$MACHINES/witness/record MOUNT=$MACHINES/alice/mount
# shellcheck disable=SC2034 # The scenarios use it.
readonly STAMP_FILE=$MOUNT/futago-record-stamp
PATH=/usr/sbin:/usr/bin:/sbin:/bin

# Arguments: a node, a program, its commands.
stub() {
  printf '#!/bin/bash\ncd %s\n%s\n' "$MACHINES/$1" "$3" >"$MACHINES/$1/bin/$2" && chmod +x "$MACHINES/$1/bin/$2"
}

# Moves all of the program's paths into the node's directory. Arguments: a node, its block device.
install_node() {
  local root=$MACHINES/$1
  mkdir -p "$root"/{bin,mount,attributes,run,var/lib,etc/futago-record,usr/local/lib/futago}
  cp -r parts "$root/usr/local/lib/futago-record"
  sed -E -i -e "s#(/usr/local/lib|/run|/var/lib|/etc)/futago#$root&#g" -e "s#/usr/local/sbin#$root/bin#g" \
    -e "s#echo b >/proc/sysrq-trigger#{ touch $root/rebooted; exit 99; }#; s#/proc/sysrq-trigger#/dev/full#" \
    -e "s#/proc/drbd#$root/drbd#g; s#\\bMOUNT='[^']*'#MOUNT=$root/mount#; s#\\bDEVICE='[^']*'#DEVICE=$2#" \
    "$root/usr/local/lib/futago-record"/*
  ((SPEED == 1)) || cat >>"$root/usr/local/lib/futago-record/clock.sh" <<END
read_uptime() { read -r uptime _ </proc/uptime && uptime=\$((\${uptime/./} * $SPEED / 100)); }
pause() { sleep "\$((\$1 * 1000 / $SPEED))e-3"; }
END
  install "$root/usr/local/lib/futago-record/futago-record.sh" "$root/bin/futago-record"
  echo "$1" >"$root/usr/local/lib/futago/node-name"
  ssh-keygen -q -t ed25519 -N '' -f "$root/etc/futago-record/identity"
  echo "witness $(<"$MACHINES/host-key.pub")" >"$root/etc/futago-record/known_hosts"
  echo "restrict,command=\"$MACHINES/keeper $RECORD\" $(<"$root/etc/futago-record/identity.pub")" >>"$MACHINES/keys"
  ln -s "$WORK/data.image" "$root/disk"
  stub "$1" logger 'echo "${*: -1}" >>log'
  stub "$1" futago-rollback false
  stub "$1" corosync-quorumtool 'echo "Quorate:          Yes"'
  stub "$1" drbdadm 'case $1 in sh-ll-dev) readlink disk ;; outdate) touch outdated ;; *) exit 1 ;; esac'
  stub "$1" attrd_updater 'case $* in
    "--query --name "*) value=$(<"../$5/attributes/$3") && echo "name=\"$3\" host=\"$5\" value=\"$value\"" ;;
    *" --update="*) value=${*: -1} && echo "${value#*=}" >"new$$" && mv "new$$" "attributes/${*: -2:1}" ;;
    *" --update "*) echo "${*: -1}" >"new$$" && mv "new$$" "attributes/${*: -3:1}" ;;
    *" --delete") rm -f "attributes/$2" ;;
    *) exit 1 ;;
  esac'
}

install_witness() {
  mkdir -p /run/sshd "$MACHINES/witness"
  { cat /etc/passwd && echo 'futago-record:*:64990:64990::/:/bin/sh'; } >/run/passwd
  mount --bind /run/passwd /etc/passwd
  chown futago-record "$MACHINES/witness"
  install parts/keeper.sh "$MACHINES/keeper"
  ssh-keygen -q -t ed25519 -N '' -f "$MACHINES/host-key"
}

start_witness() {
  /usr/sbin/sshd -f /dev/null -E "$WORK/sshd.log" -h "$MACHINES/host-key" -o "ListenAddress=$WITNESS:22" \
    -o "AuthorizedKeysFile=$MACHINES/keys" -o StrictModes=no -o PidFile=/run/sshd.pid
  await test -s /run/sshd.pid
}

# A frozen file system would outlive the namespaces. Whatever the program has printed is a fault.
finish() {
  fsfreeze --unfreeze "$MOUNT" 2>/dev/null
  cat "$WORK/errors"
}

set -e
mount -t tmpfs -o mode=755 none /run
ip link set lo up
ip address add "$WITNESS/32" dev lo
install_witness
mkdir -p "$MOUNT"
mkfs.ext4 -q -b 4096 data.image 16M >/dev/null
mount -o loop data.image "$MOUNT"
mkdir "$MOUNT/data"
touch errors "$MOUNT/data/postmaster.pid"
trap finish EXIT
install_node alice "$(findmnt --noheadings --output SOURCE "$MOUNT")"
install_node bob none
connect
start_witness
set +e
