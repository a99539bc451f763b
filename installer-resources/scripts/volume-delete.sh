{{! Deletes the volumes that volume-own.sh has found. The data disk must have been erased already. }}
{{! shellcheck disable=SC2154 # volume-own.sh sets the variables. }}
for each in $own; do
  if [ "$each" = "$name" ]; then
    seen=$(wipefs --noheadings --output TYPE "/dev/$group/$name" 2>&1)
    [ "$?:$seen" = 0: ] || { echo "/dev/$group/$name does not hold what Futago put there, and was not deleted: $seen" >&2; exit 1; }
  fi
  lvm lvremove --yes "$group/$each" || exit
done
