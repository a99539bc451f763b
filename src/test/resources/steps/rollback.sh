# shellcheck shell=bash
# Prepares RollbackProgramTest in a private mount namespace. This node is alice, with the loop device $own. The stubs
# of Pacemaker's tools answer for bob, from the loop device $peer. Arguments: the metadata format, the mount point.
metadata_format=$1 mount_point=$2 work=$PWD
for directory in /usr/local/sbin /usr/local/lib /var/lib /run /mnt; do
  mount -t tmpfs none "$directory" || exit
done
mkdir -p /usr/local/lib/futago /var/lib/drbd /run/lock /run/futago-rollback "$mount_point"
echo alice >/usr/local/lib/futago/node-name
cp -r parts /usr/local/lib/futago-rollback
sed -i -E 's/(GATE_SECONDS|REPORT_AFTER_SECONDS|SHORTEST_ANSWER_WAIT)=[0-9]+/\1=1/' /usr/local/lib/futago-rollback/*
install futago-rollback /usr/local/sbin
PATH=/usr/local/sbin:/usr/sbin:/usr/bin

truncate -s 32M own.image peer.image
own=$(losetup --find --show own.image) && peer=$(losetup --find --show peer.image) || exit
trap 'losetup -d "$own" "$peer"' EXIT

# Arguments: a program, its commands.
stub() {
  printf '#!/bin/bash\n%s\n' "$2" >"/usr/local/sbin/$1" && chmod +x "/usr/local/sbin/$1"
}

# shellcheck disable=SC2016 # The stub expands them.
stub call 'for part in /usr/local/lib/futago-rollback/{cluster,clock,drbd,data-file,settings,node,stamp,metadata,copy}.sh; do . $part; done; "$@"'
stub pgrep true
stub logger true
stub cibadmin true
stub drbdsetup 'echo Unconfigured'
stub crm_node 'echo alice bob'
stub drbdadm "echo $own"
stub attrd_updater "case \$1 in
  --private) [ -e $work/old-answer ] || echo \${5%/*} >$work/id ;;
  --query) echo \"value=\\\"\$(<$work/id)/\$(attaching_disk=$peer call describe_copy)\\\"\" ;;
esac"

# Arguments: a disk, a command of drbdmeta.
meta() {
  local options=()
  [[ $metadata_format == v08 || $2 != ?et-gi ]] || options=(--node-id=0)
  drbdmeta --force 0 "$metadata_format" "$1" internal "${options[@]}" "${@:2}" 2>>log
}

# Arguments: a disk, its generation identifiers and flags, and unless it has no stamp: the two numbers of the newer
# slot, and the older slot's LATEST if writes are missing between the two.
make_copy() {
  local files
  files=$(mktemp -d -p .)
  [ $# = 2 ] || printf '%15d %15d\n%4063s\n%15d %15d\n' 0 "${5:-$3}" '' "$3" "$4" >"$files/futago-stamp"
  mkfs.ext4 -q -b 4096 -d "$files" "$1" 30M
  if [ "$metadata_format" = v09 ]; then meta "$1" create-md 1; else meta "$1" create-md; fi
  meta "$1" set-gi "$2"
} >>log 2>&1

# Arguments: a command. Waits for at most 30 s until it succeeds.
await() {
  local deadline=$((SECONDS + 30))
  until "$@"; do
    ((SECONDS < deadline)) || { echo "Timed out: $*" && exit 1; }
    sleep 0.1
  done
}

# Runs the service on an active node whose DRBD always appears to be mirroring. The stamp reaches only this node's
# disk, so the next comparison finds the peer older. The stubs print the files "drbd-settings" and, for port 7790,
# "sockets".
start_service() {
  mount -t ext4 "$own" "$mount_point"
  stub drbdsetup "cat $work/drbd-settings"
  stub ss "[[ \$* == *:7790* ]] && cat $work/sockets"
  cat >>/usr/local/lib/futago-rollback/watch.sh <<'END'
read_drbd_state() { role=Primary peer_role=Secondary connection=Connected disk=UpToDate peer_disk=UpToDate; }
data_is_mounted() { true; }
answer_questions() { exec sleep 120; }
END
  setsid futago-rollback watch >>log 2>&1 &
  service=$!
  trap 'kill -- "-$service"; losetup -d "$own" "$peer"' EXIT
}

# Argument: an earlier stamp.
stamp_differs_from() {
  [ "$(call stamp_on_disk "$own")" != "$1" ]
}

await_two_stamps() {
  for _ in 1 2; do
    await stamp_differs_from "$(call stamp_on_disk "$own")"
  done
}

# Argument: an earlier line of the service's status, which begins with the uptime.
status_differs_from() {
  [ "$(</run/futago-rollback/status)" != "$1" ]
}

await_two_rounds() {
  for _ in 1 2; do
    await status_differs_from "$(</run/futago-rollback/status)"
  done
}

# Prints whether DRBD may attach this node's disk, and what drbdmeta then finds on it.
attach() {
  local before after result=attaches
  before=$(meta "$own" get-gi)
  futago-rollback before-attach "$own" 2>>log || result=refuses
  after=$(meta "$own" get-gi)
  case $after in
    "$before") echo "$result unchanged" ;;
    0000000000000004:*) echo "$result blank $(cut -d : -f 5,6 <<<"$after")" ;;
    *) echo "$result diverged $(cut -d : -f 5,6 <<<"$after")" ;;
  esac
}
