{{! Deletes the volumes that volume-own.sh has found. The data disk must have been erased already. }}
{{! shellcheck disable=SC2154 # volume-own.sh sets the variables. }}
for each in $own; do
  {{! lvremove would delete the snapshots too. KeptVolume.java reads the line. }}
  snapshots=$(timeout 30 lvm lvs --readonly --noheadings --options lv_name --select "origin=$each" "$group") || exit
  if [ -n "$snapshots" ]; then
    {{! shellcheck disable=SC2086 # Splitting joins the lines. }}
    echo futago-kept "/dev/$group/$each" $snapshots
    continue
  fi
  if [ "$each" = "$name" ]; then
    seen=$(wipefs --noheadings --output TYPE "/dev/$group/$name" 2>&1)
    [ "$?:$seen" = 0: ] || { echo "/dev/$group/$name does not hold what Futago put there, and was not deleted: $seen" >&2; exit 1; }
  fi
  lvm lvremove --yes "$group/$each" || exit
done
