disk={{device}}
search=$({{search}}) || exit 2
case $search in
  'found '*) disk=${search#* } ;;
  'ambiguous '*) echo "$search"; exit 0 ;;
  absent | unrecorded | 'unreadable '*) ;;
  *) exit 2 ;;
esac
device=$(readlink -f "$disk") image={{image}}
case $device in /*) ;; *) exit 2 ;; esac
if [ -n "$image" ]; then
  used=$({{behind}}) || exit 2
  [ -z "$used" ] || [ "$used" = "$image" ] || { echo "{{device}} is in use for $used"; exit 0; }
  [ -n "$used" ] && [ -e "$image" ] || { echo no-image; exit 0; }
fi
[ -b "$device" ] || { echo "there is no such device"; exit 0; }
if [ -e /proc/drbd ]; then
  shown=$(drbdsetup show {{resource}} 2>&1)
  case $?:$shown in
    0:*"\"$device\""* | 0:*"\"$disk\""*) echo ours attached; exit 0 ;;
    0:*resource* | 10:* | 20:*) ;;
    *) echo "$shown" >&2; exit 2 ;;
  esac
fi
users=$(
{{users}}) || exit 2
[ -z "$users" ] || { echo "$users"; exit 0; }
while read -r name rest; do [ "$name" != "$device" ] || { echo "swap in use"; exit 0; }; done </proc/swaps
case $search in 'found '*) echo "ours: $disk"; exit 0 ;; esac
found=$(
{{signatures}}
) || exit 2
noted=; [ ! -e {{notes}}/disk ] || read -r noted <{{notes}}/disk
if [ -z "$found" ]; then
  case $search in 'unreadable '*) echo "maybe-elsewhere ${search#* }"; exit 0 ;; esac
{{! An older release recorded no identity. If DRBD has used a disk of this name, any DRBD disk might be that one. }}
  if [ "$search $noted" = "unrecorded $device" ] && [ -e /var/lib/drbd/drbd-minor-{{minor}}.lkbd ]; then
    others=$(blkid -c /dev/null -t TYPE=drbd -o device)
    case $? in 0) echo maybe-elsewhere $others; exit 0 ;; 2) ;; *) exit 2 ;; esac
  fi
  echo blank; exit 0
fi
case "$search $found " in unrecorded*" drbd "*)
  [ "$noted" != "$device" ] || { echo "ours: $found"; exit 0; } ;;
esac
echo "holds $found"
