{{! Prints what is using $device, if anything. }}
{{! shellcheck disable=SC1007,SC2154 # The caller sets the variable. }}
seen=$(lsblk -nro NAME,TYPE,MOUNTPOINT "$device") && [ -n "$seen" ] || exit 2
mounts= children= own=yes
while read -r name type mount; do
  mounts="$mounts${mount:+$mount }"
  case $own$name in yes* | drbd*) ;; *) children="$children$name $type " ;; esac
  own=
done <<ROWS
$seen
ROWS
# Nothing is stacked on the disks of Btrfs and ZFS, and lsblk shows the mount point of one of them at most.
for member in /sys/fs/btrfs/*/devices/"${device##*/}"; do
  [ ! -e "$member" ] || children="${children}Btrfs "
done
if command -v zpool >/dev/null && [ -e /sys/module/zfs ]; then
  pools=$(zpool status -L -P) || exit 2
  case $pools in *"$device "*) children="${children}ZFS " ;; esac
fi
if [ -n "$mounts" ]; then echo "mounted at $mounts"
elif [ -n "$children" ]; then
  # Where nobody asked for it multipathd takes each disk that it does not know.
  case " $children" in *" mpath "*) children="$children(free it: multipath -f ${children%% *})" ;; esac
  echo "in use: $children"
fi
