#!/bin/sh
# Prepares a fresh lab node for the fault matrix, across reboots:
# - /dev/mapper/data in front of the data disk, so that a test can make the disk fail, hang or grow. The file
#   /etc/data-sectors limits its size;
# - a gateway on the client network, as in an office. The lab's own route keeps priority;
# - routes that keep the cluster's traffic inside the lab while a link is down.
# Argument: the gateway's address.
set -eu
command -v dmsetup >/dev/null || { apt-get -q update && apt-get -q -y install dmsetup; }
cat >/etc/systemd/system/fault-matrix.service <<UNIT
[Unit]
Description=Disk and gateway for the fault matrix
After=network-online.target futago-lab-first-boot.service
Wants=network-online.target
Before=pacemaker.service
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStartPre=/bin/udevadm wait --timeout=60 /dev/vdb
ExecStart=/bin/sh -c 'dmsetup create data --table "0 \$\$(cat /etc/data-sectors 2>/dev/null || blockdev --getsz /dev/vdb) linear /dev/vdb 0"'
ExecStart=/bin/ip route replace default via $1 dev eth0 metric 900
ExecStart=/bin/ip route replace unreachable 192.168.137.0/24 metric 9000
ExecStart=/bin/ip route replace unreachable 10.77.0.0/24 metric 9000
[Install]
WantedBy=multi-user.target
UNIT
systemctl daemon-reload
systemctl enable --now fault-matrix.service
# The tests log in often. Without this, every login starts a user manager and generates the message of the day.
loginctl enable-linger root
sed -i '/pam_motd/d' /etc/pam.d/sshd
