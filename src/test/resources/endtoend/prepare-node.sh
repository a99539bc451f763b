#!/bin/sh
# Prepares a fresh lab node for the fault matrix, across reboots:
# - /dev/mapper/data in front of the data disk, so that a test can make the disk fail or hang;
# - a gateway on the client network, as in an office. The lab's own route keeps priority.
# Argument: the gateway's address.
set -eu
cat >/etc/systemd/system/fault-matrix.service <<UNIT
[Unit]
Description=Disk and gateway for the fault matrix
After=network-online.target futago-lab-first-boot.service
Wants=network-online.target
Before=pacemaker.service
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/sh -c 'dmsetup create data --table "0 \$\$(blockdev --getsz /dev/vdb) linear /dev/vdb 0"'
ExecStart=/bin/ip route replace default via $1 dev eth0 metric 900
[Install]
WantedBy=multi-user.target
UNIT
systemctl daemon-reload
systemctl enable --now fault-matrix.service
