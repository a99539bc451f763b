# shellcheck shell=sh
# Prints the sizes, in bytes, of the layers of the data disk. NodeDisk.java reads the output.
# Arguments: the backing device, the DRBD device, the image file or an empty string, and the size that cluster.json
# gives a logical volume.
backing=$(readlink -e "$1") || { echo "$1 does not exist." >&2 && exit 1; }
drbd=/sys/class/block/${2##*/}
kind=$(lsblk --nodeps --noheadings --output TYPE "$backing") || exit

# Linux notices that a SCSI disk has grown only after a rescan.
for disk in $(lsblk --inverse --list --noheadings --output KNAME "$backing"); do
  [ ! -w "/sys/class/block/$disk/device/rescan" ] || echo 1 >"/sys/class/block/$disk/device/rescan"
done

if [ -n "$3" ]; then
  size=$(stat -L -c %s "$3") && free=$(stat -f -c '%a * %S' "$3") || exit
  echo "image $size"
  # shellcheck disable=SC2004 # The variable holds a product.
  echo "image-free $(($free))"
fi
size=$(blockdev --getsize64 "$backing") || exit
echo "backing $size"
[ ! -e "$drbd" ] || echo "drbd $(($(cat "$drbd/size") * 512))"
# Only the Primary can read the DRBD device.
dumpe2fs -h "$2" 2>/dev/null |
  awk '/^Block count:/ { count = $3 } /^Block size:/ { printf "file-system %.0f\n", count * $3 }'

case $kind in
  lvm)
    echo "command lvextend --size +SIZE $1"
    # LVM is asked only if it has to provide space.
    if [ "${4:-0}" -gt "$size" ]; then
      free=$(lvm lvs --readonly --noheadings --units b --nosuffix --options vg_free "$1") || exit
      echo "group-free $((free))"
    fi
    ;;
  part)
    disk=$(lsblk --nodeps --noheadings --output PKNAME "$backing") || exit
    echo "command growpart /dev/$disk $(cat "/sys/class/block/${backing##*/}/partition")"
    ;;
esac
echo end
