# shellcheck shell=sh
# Stops the cluster software on the old node permanently. Arguments: its name, its peer's name, the mount point.
if [ "$(cat /usr/local/lib/futago/node-name 2>/dev/null || uname -n)" != "$1" ] || ! grep -qxF "        name: $2" /etc/corosync/corosync.conf; then
  echo "This host is not $1, the peer of $2. Nothing was changed on it." >&2
  exit 1
fi
if grep -q " $3 " /proc/mounts; then
  echo "The database has moved to $1. Nothing was changed on it." >&2
  exit 1
fi
# The guard stops before Pacemaker, so that a slow stop does not reboot the node.
for unit in futago-alert.service futago-backup.timer futago-reserve.timer futago-verify.timer futago-guard.service \
  futago-health.service futago-reconnect.service pacemaker.service futago-rollback.service \
  futago-record.service futago-tunnel.service corosync-qdevice.service corosync.service; do
  ! systemctl cat "$unit" >/dev/null 2>&1 || systemctl disable --now "$unit" || exit
done
# Without the password of its peer's fence device, this host cannot power off the peer.
rm -rf {{fenceSecrets}}fence_*
