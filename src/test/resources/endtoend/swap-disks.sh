#!/bin/sh
# From the next boot of a node that prepare-node.sh has prepared, the data disk is /dev/mapper/moved, and its old name
# belongs to another disk of the same size, /other.img. Argument: "blank", or "drbd" for another cluster's disk.
set -eu
sectors=$(blockdev --getsz /dev/vdb)
truncate -s $((sectors * 512)) /other.img
if [ "$1" = drbd ]; then
  loop=$(losetup --find --show /other.img)
  drbdmeta --force 9 v08 "$loop" internal create-md
  drbdmeta --force 9 v08 "$loop" internal write-dev-uuid 1234
  losetup -d "$loop"
fi
cat >/root/other-disk.sh <<SCRIPT
dmsetup create data --table "0 $sectors linear \$(losetup --find --show /other.img) 0"
SCRIPT
sed -i -e 's/dmsetup create data/dmsetup create moved/' -e '/^RemainAfterExit/a ExecStart=/bin/sh /root/other-disk.sh' \
  /etc/systemd/system/fault-matrix.service
sync
