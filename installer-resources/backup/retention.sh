# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Expiry of old backups and their WAL.

readonly DAY_SECONDS=86400 KEEP_EVERYTHING=9999999

# Prints "LABEL AGE" for each backup. Needs the catalog.
backup_ages() {
  awk '$1 == "backup" { print $2, $4 }' <<<"$catalog" | count_ages "$notes/ages" "$(now)"
}

# Prints the oldest full backup to keep: it reaches back keep_days. At least one per week is kept as well, unless they
# fill the witness. The last backup that is not known to be corrupt or damaged is always kept.
oldest_backup_to_keep() {
  local minimum=$(((keep_days + 6) / 7 + 1)) ages
  ! is_witness_full || minimum=1
  ages=$(backup_ages) || return
  awk -v retention=$((keep_days * DAY_SECONDS)) -v minimum="$minimum" '
    $1 ~ /F$/ && $2 < retention + 0 { young++ }
    $1 == "backup" {
      label[++count] = $2
      if ($2 ~ /F$/) full[++fulls] = $2
    }
    $1 == "corrupt" || $1 == "damaged" { corrupt[$2] = 1 }
    END {
      keep = young + 1 > minimum ? young + 1 : minimum
      oldest = full[fulls > keep ? fulls - keep + 1 : 1]
      while (count > 0 && label[count] in corrupt) count--
      intact = substr(label[count], 1, length(oldest))
      print (count > 0 && intact < oldest ? intact : oldest)
    }' <<<"$ages"$'\n'"$catalog"$'\n'"$(cat "$notes/damaged" 2>/dev/null)"
}

# delete_backups_before LABEL: pgBackRest cannot expire on a full disk, because it writes its list first. It drops a
# missing backup from that list later.
delete_backups_before() {
  local kind label
  while read -r kind label _; do
    [[ $kind == backup && $label < $1 ]] || continue
    timeout -k 1 3600 "${backrest[@]}" --recurse repo-rm "backup/$stanza/$label" </dev/null >/dev/null 2>&1 || return
  done <<<"$catalog"
}

# Needs the catalog. On failure, pgBackRest's error is in $said.
expire_backups() {
  local oldest kept options
  oldest=$(oldest_backup_to_keep)
  [ -n "$oldest" ] || return 0
  ! is_witness_full || delete_backups_before "$oldest"
  # pgBackRest counts the backups of another cluster too.
  kept=$(awk -v oldest="$oldest" '$1 == "wal" && $2 >= oldest' <<<"$catalog")
  options=("--repo1-retention-full=$(grep -c '^wal [^ ]*F ' <<<"$kept")")
  # pgBackRest removes all WAL that sorts before the oldest backup, even if a later one on another timeline needs it.
  if [ "$(cut -d ' ' -f 3 <<<"$kept" | sort | head -n 1)" != "$(catalog_field wal "$oldest" 3)" ]; then
    options+=("--repo1-retention-archive=$KEEP_EVERYTHING")
  fi
  transfer expire "${options[@]}"
}
