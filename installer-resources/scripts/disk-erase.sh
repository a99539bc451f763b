{{! Erases the data disk. Argument: its name in cluster.json. }}
[ -e {{marker}} ] || exit 0
search=$({{search}}) || exit
case $search in
  # The marker goes at once, because a second run could not recognize the erased disk.
  'found '*) wipefs -a "${search#* }" && exec rm -f {{marker}}; exit 1 ;;
  'ambiguous '*) echo "Nothing was erased, because these disks are copies of each other: ${search#* }. Disconnect the copies, and try again." >&2; exit 1 ;;
  'unreadable '*) echo "Nothing was erased, because the data disk was not found and these disks cannot be read: ${search#* }. Check \"journalctl -k\"." >&2; exit 1 ;;
esac
read -r noted <{{marker}}
[ "$noted" = "$(readlink -f "$1")" ] || { echo "Futago took $noted, not $1: nothing was erased" >&2; exit 1; }
seen=$(blkid -p "$1" 2>&1)
case $?:$search:$seen in 2:"$search": | *:unrecorded:*'TYPE="drbd"'*) exec wipefs -a "$1" ;; esac
echo "$1 is not the DRBD disk that Futago created, and was not erased: $seen" >&2
exit 1
