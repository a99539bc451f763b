#!/bin/sh
# Gives a fresh lab node a data disk /dev/mapper/data that begins with random bytes, across reboots.
# Arguments: its size in GiB, how many GiB are random, and whether it can zero itself (true or false).
set -eu
apt-get -q update && apt-get -q -y --no-install-recommends install dmsetup e2fsprogs

cat >/usr/local/sbin/used-disk <<SCRIPT
#!/bin/sh -e
udevadm wait --timeout=60 /dev/vdb
disk=/dev/vdb
if $3; then
  mount /dev/vdb /srv
  truncate -s $1G /srv/disk
  disk=\$(losetup --find --show /srv/disk)
fi
dmsetup create data --table "0 $(($1 << 21)) linear \$disk 0"
SCRIPT
chmod +x /usr/local/sbin/used-disk
cat >/etc/systemd/system/used-disk.service <<UNIT
[Unit]
After=futago-lab-first-boot.service
Before=pacemaker.service

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/usr/local/sbin/used-disk

[Install]
WantedBy=multi-user.target
UNIT
[ "$3" = false ] || mkfs.ext4 -q -N 1000 -J size=64 /dev/vdb
systemctl enable --now used-disk.service

head -c 32M /dev/urandom >/run/random
for piece in $(seq 0 $(($2 * 32 - 1))); do
  dd if=/run/random of=/dev/mapper/data bs=32M seek="$piece" oflag=direct status=none
done
rm /run/random
