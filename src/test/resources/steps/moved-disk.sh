# shellcheck shell=bash
# The start of each script of MovedDiskTest, which runs in a private mount namespace. Argument: the metadata format.
# The names /dev/sdb and /dev/sdc lead to loop devices. At first, the data disk is /dev/sdb, and /dev/sdc is blank.
set -e
format=$1
mount -t tmpfs none /var/lib
mkdir /var/lib/drbd /var/lib/futago
for directory in /usr/local/sbin /usr/local/lib /etc/drbd.d; do mount -t tmpfs none $directory; done
cp -r parts /usr/local/lib/futago-storage
install futago-storage drbdmeta /usr/local/sbin
cp futago-disk /var/lib/futago
cp pgsql.res /etc/drbd.d
PATH=/usr/local/sbin:/usr/sbin:/usr/bin

truncate -s 130M data other
data=$(losetup --find --show data) other=$(losetup --find --show other)
trap 'losetup -d "$data" "$other"' EXIT
echo "$data" >data-device
# Only the test's own disks are visible.
mkdir dev && mount -t tmpfs none dev
cp -a /dev/{null,zero,urandom,fd} "$data" "$other" dev
mount --bind dev /dev
ln -s "$data" /dev/sdb
ln -s "$other" /dev/sdc

swap() { mv /dev/sdb /dev/spare && mv /dev/sdc /dev/sdb && mv /dev/spare /dev/sdc; }
disk() { bash /var/lib/futago/futago-disk "$@"; }
configured() { drbdadm --config-file /etc/drbd.d/pgsql.res sh-ll-dev pgsql 2>>log; }
meta() { drbdmeta --force 0 "$format" "$(configured)" internal "$@" >>log; }
clone() { dd if="$data" of="$other" bs=1M skip=129 seek=129 conv=fsync status=none; }

# Like "drbdadm create-md". Arguments: the minor, the disk, the UUID.
create() {
  local peers=()
  [ "$format" = v08 ] || peers=(1)
  drbdmeta --force "$1" "$format" "$2" internal create-md "${peers[@]}"
  drbdmeta --force "$1" "$format" "$2" internal write-dev-uuid "$3"
} >>log 2>&1

# Like Pacemaker's agent.
start() {
  meta check-resize 2>>log || true
  if meta apply-al; then echo "attached $(configured)"; else echo refused; fi
}

echo "$data" >/var/lib/futago/disk
create 0 /dev/sdb "$(od -An -N8 -tx8 /dev/urandom | tr -d ' ')"
start >>log
