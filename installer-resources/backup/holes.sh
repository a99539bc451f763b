# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Finds WAL segments that are missing in the repository, for example after it was rolled back to a snapshot.
# The holes are looked for again each time, so one disappears when its files are put back.

readonly CLOCK_TOLERANCE_SECONDS=60

# Prints "SEGMENT TIME" for each WAL segment in the current archive, in order. Needs the catalog.
archived_segments() {
  local files
  files=$(timeout -k 1 900 "${backrest[@]}" --output=json --recurse repo-ls \
    "archive/$stanza/$(catalog_field archive '' 2)" 2>&1) || fail "$(gist "$files")"
  tr '}' '\n' <<<"$files" | sed -n 's/.*\/\([0-9A-F]\{24\}\)-[0-9a-f]\{40\}[^"]*":.*"time":\([0-9]*\).*/\1 \2/p' | sort
}

# last_segment_of TIMELINE: the timeline has eight hexadecimal digits. Prints nothing if the archive has no segment.
last_segment_of() {
  archived_segments | awk -v timeline="$1" 'index($1, timeline) == 1 { last = $1 } END { print last }'
}

# next_segment NAME: sets segment.
next_segment() {
  local log=$((16#${1:8:8})) index=$((16#${1:16:8} + 1))
  if ((index == segments_per_log)); then
    log=$((log + 1))
    index=0
  fi
  printf -v segment '%s%08X%08X' "${1:0:8}" "$log" "$index"
}

# find_hole LABEL LIMIT UNTIL: prints a gap if a segment from the backup's first to LIMIT is missing.
# UNTIL is the time at which the next backup began.
find_hole() {
  local segment consistent began from
  segment=$(catalog_field wal "$1" 3)
  consistent=$(catalog_field wal "$1" 4)
  began=$(catalog_field backup "$1" 3)
  from=$began
  while [ -n "${archived_at[$segment]:-}" ]; do
    [[ $segment < $consistent ]] || from=${archived_at[$segment]}
    next_segment "$segment"
  done
  [[ $segment > $2 && $segment > $consistent ]] && return
  # The repository has its own clock.
  ((from >= began && from <= $3)) || from=$began
  cat /dev/null "$notes"/gap-* | awk -v began="$began" -v from="$((from + CLOCK_TOLERANCE_SECONDS))" '
    $3 > began + 0 && $2 <= from + 0 && $4 != "restored" { known = 1 }
    END { exit !known }' || echo "gap $from $(($3 > began ? $3 : began + 1)) missed"
}

# Rewrites the list of holes. Needs the catalog.
check_archive() {
  local -A archived_at=() last_of_timeline=()
  local newest listed name time labels index timeline limit until segments_per_log holes=''
  newest=$(last_archived_segment)
  listed=$(archived_segments) || exit
  while read -r name time; do
    [ -n "$name" ] || continue
    archived_at[$name]=$time
    last_of_timeline[${name:0:8}]=$name
  done <<<"$listed"
  [ -z "$newest" ] || last_of_timeline[${newest:0:8}]=$newest
  segments_per_log=$(control "$data" 'Bytes per WAL segment') || exit
  segments_per_log=$((2 ** 32 / segments_per_log))
  mapfile -t labels < <(catalog_field backup '' 2 | grep -vxF -e "$(catalog_field earlier '' 2)")
  for index in "${!labels[@]}"; do
    timeline=$(timeline_of "${labels[index]}")
    limit=${last_of_timeline[$timeline]:-}
    until=$(now)
    if ((index + 1 < ${#labels[@]})); then
      until=$(catalog_field backup "${labels[index + 1]}" 3)
      [ "$(timeline_of "${labels[index + 1]}")" != "$timeline" ] || limit=$(catalog_field wal "${labels[index + 1]}" 3)
    fi
    holes+=$(find_hole "${labels[index]}" "$limit" "$until")$'\n'
  done
  holes=$(grep . <<<"$holes")
  [ -z "$holes" ] || result holes "$(wc -l <<<"$holes")"
  note "$notes/holes" "$holes"
}
