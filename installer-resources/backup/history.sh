# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# shellcheck disable=SC2154 # futago-backup.sh sets the paths.
# The timelines that the owner has chosen with "futago serve-old-data" or "futago repair". A comment in the history
# file marks each one, and PostgreSQL copies that comment into the history of every later timeline.

readonly CHOSEN_COMMENT='# Futago: the owner chose timeline'

# The highest timeline that has a segment in the archive, as a number. Needs the catalog.
newest_timeline() {
  local segment
  segment=$(catalog_field newest '' 2)
  echo $((16#0${segment:0:8}))
}

# read_history TIMELINE: the timeline has eight hexadecimal digits. Prints nothing if the archive has no such file.
# Needs the catalog.
read_history() {
  local archive
  archive=$(catalog_field archive '' 2)
  [[ -n $archive && $((16#$1)) -gt 1 ]] || return 0
  timeout -k 1 100 "${backrest[@]}" --ignore-missing repo-get "archive/$stanza/$archive/$1.history"
  (($? <= 1))
}

# chosen_timeline HISTORY: prints the last choice, with eight hexadecimal digits.
chosen_timeline() {
  awk -v comment="$CHOSEN_COMMENT" 'index($0, comment) == 1 { chosen = $NF } END { printf "%08X\n", chosen }' <<<"$1"
}

# trace_backups TIMELINE HISTORY: prints the catalog's lines "follows" and "abandoned".
trace_backups() {
  awk -v ours=$((16#$1)) -v comment="$CHOSEN_COMMENT" "$POSITION_FUNCTIONS"'
    index($0, comment) == 1 { chosen[$NF] = 1 }
    $1 ~ /^[0-9]+$/ {
      if (parent) child[parent] = $1
      parent = $1
      child[parent] = ours
      branch[parent] = wal_position($2)
    }
    $1 == "wal" { label[++count] = $2; timeline[$2] = hexadecimal(substr($3, 1, 8)); stop[$2] = wal_position($5) }
    $1 == "earlier" { earlier[$2] = 1 }
    END {
      for (n = 1; n <= count; n++) {
        if (label[n] in earlier) continue
        own = target = timeline[label[n]]
        while (target in child && child[target] in chosen) target = child[target]
        abandoned = target != own && stop[label[n]] > branch[own]
        for (parent in child) if (child[parent] in chosen && parent + 0 < own && own < child[parent] + 0) abandoned = 1
        if (abandoned) print "abandoned", label[n]
        else if (target != own) print "follows", label[n], target
      }
    }' <<<"$2"$'\n'"$catalog"
}

# The timeline on which the recovery of a backup ends, with eight hexadecimal digits.
final_timeline_of() {
  local target
  target=$(catalog_field follows "$1" 3)
  if [ -n "$target" ]; then printf '%08X\n' "$target"; else timeline_of "$1"; fi
}
