# shellcheck shell=sh
# Prints the state of the node that stays, one fact per line. Survivor.java reads them.
export LC_ALL=C
if grep -q '^{{device}} {{mount}} ' /proc/mounts && drbdadm dstate {{resource}} | grep -q ^UpToDate &&
  {{pgIsReady}} -q -t 10 -h {{virtualIp}} -p {{port}}; then
  echo serving
fi
members=$(corosync-cmapctl runtime.members.) || exit 2
echo "members $(printf '%s\n' "$members" | grep -c 'status (str) = joined')"
! corosync-quorumtool -s | grep -q '^ *0  *1  *Qdevice' || echo witness-votes
if [ -e /run/futago-split-brain ]; then
  echo split-brain
elif grep -qs '^verified\s[0-9]*\s[1-9]' {{mount}}/futago-verification; then
  echo disks-differ
fi
uid=$(id -u postgres) && gid=$(id -g postgres) && bytes=$(blockdev --getsize64 {{disk}}) || exit 2
printf '%s\n' "uid $uid" "gid $gid" "disk $bytes"
# Only a Primary can open the device.
! bytes=$(blockdev --getsize64 {{device}} 2>/dev/null) || echo "device $bytes"
