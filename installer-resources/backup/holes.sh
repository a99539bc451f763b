# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Finds WAL segments that are missing or damaged in the repository, for example after it was rolled back to a snapshot.
# The holes are looked for again each time, so one disappears when its files are put back.

readonly CLOCK_TOLERANCE_SECONDS=60 COMMIT_SEARCH_SEGMENTS=8

# list_files DIRECTORY: prints "PATH BYTES TIME" for the files below it whose names are plain.
list_files() {
  local files
  files=$(timeout -k 1 900 "${backrest[@]}" --output=json --recurse repo-ls "$1" 2>&1) || fail "$(gist "$files")"
  tr '}' '\n' <<<"$files" | sed -n 's/^.\{0,1\}"\([A-Za-z0-9_./-]*\)":{.*"size":\([0-9]*\),.*"time":\([0-9]*\).*/\1 \2 \3/p'
}

# archived_segments [ARCHIVE]: prints "SEGMENT TIME CHECKSUM BYTES" for each segment, in order. The default is the
# current archive. Needs the catalog.
archived_segments() {
  list_files "archive/$stanza/${1:-$(catalog_field archive '' 2)}" | grep -v '\.tmp ' |
    sed -n 's/.*\/\([0-9A-F]\{24\}\)-\([0-9a-f]\{40\}\)[^ ]* \([0-9]*\) \([0-9]*\)$/\1 \4 \2 \3/p' | sort
  return "${PIPESTATUS[0]}"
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

# began_by LABEL: the latest time at which it can have begun. A wrong clock can have dated it in the future.
began_by() {
  awk -v label="$1" -v time="$(now)" '$1 == "backup" && $2 >= label && $3 < time + 0 { time = $3 } END { print time }' <<<"$catalog"
}

# end_of_restorable_time SEGMENT...: the time of the last commit in them, if one of the last few has any.
end_of_restorable_time() {
  local index time
  for ((index = $#; index > 0 && index > $# - COMMIT_SEARCH_SEGMENTS; index--)); do
    time=$(last_commit_seconds "${!index}" "${checksums[${!index}]}")
    [ -z "$time" ] || { echo "$time" && return; }
  done
}

# find_hole LABEL LIMIT UNTIL: prints a gap if a segment from the backup's first to LIMIT is missing or damaged.
# UNTIL is the time at which the next backup began.
find_hole() {
  local segment consistent began from intact=()
  segment=$(catalog_field wal "$1" 3)
  consistent=$(catalog_field wal "$1" 4)
  while [ -n "${checksums[$segment]:-}" ]; do
    [[ $segment < $consistent ]] || intact+=("$segment")
    next_segment "$segment"
  done
  [[ $segment > $2 && $segment > $consistent ]] && return
  began=$(began_by "$1")
  from=$(end_of_restorable_time "${intact[@]}")
  ((from >= began && from <= $3)) || from=$began
  cat /dev/null "$notes"/gap-* | awk -v began="$began" -v from="$((from + CLOCK_TOLERANCE_SECONDS))" '
    $3 > began + 0 && $2 <= from + 0 && $4 != "restored" && $4 != "upgraded" { known = 1 }
    END { exit !known }' || echo "gap $from $(($3 > began ? $3 : began + 1)) missed"
}

# print_damaged_backups UNITS: a differential backup needs its full one.
print_damaged_backups() {
  catalog_field backup '' 2 | UNITS=$'\n'$1$'\n' awk '
    index(ENVIRON["UNITS"], "\n" $1 "\n") || index(ENVIRON["UNITS"], "\n" substr($1, 1, 16) "\n") { print "damaged", $1 }'
}

# Prints the archives that a backup needs, oldest first. Each major version has its own.
kept_archives() {
  { catalog_field wal '' 6 && catalog_field archive '' 2; } | awk 'NF && !seen[$0]++'
}

# find_holes ARCHIVE DAMAGED_UNITS
find_holes() {
  local -A checksums=() last_of_timeline=()
  local prefix newest listed name sum labels index timeline limit until next archive_home=
  prefix=$(unit_prefix "$1")
  if [ -z "$prefix" ]; then
    newest=$(last_archived_segment)
  else
    archive_home=$notes/archives/$1
    ! (use_programs_of "$archive_home/data") &>/dev/null || use_programs_of "$archive_home/data"
  fi
  listed=$(archived_segments "$1") || return
  while read -r name _ sum _; do
    [ -n "$name" ] || continue
    checksums[$name]=$sum
    last_of_timeline[${name:0:8}]=$name
  done <<<"$listed"
  for name in $2; do [[ $name != "$prefix"* ]] || checksums[${name#"$prefix"}]=; done
  [ -z "${newest:-}" ] || last_of_timeline[${newest:0:8}]=$newest
  mapfile -t labels < <(catalog_field backup '' 2)
  for index in "${!labels[@]}"; do
    [ "$(catalog_field wal "${labels[index]}" 6)" = "$1" ] || continue
    timeline=$(timeline_of "${labels[index]}")
    limit=${last_of_timeline[$timeline]:-} until=$(now) next=${labels[index + 1]:-}
    if [ -n "$next" ]; then
      until=$(began_by "$next")
      [ "$(catalog_field wal "$next" 6) $(timeline_of "$next")" != "$1 $timeline" ] || limit=$(catalog_field wal "$next" 3)
    fi
    find_hole "${labels[index]}" "$limit" "$until"
  done
  return 0
}

# Rewrites the list of holes and damaged backups. Needs the catalog.
check_archive() {
  local damaged archive size segments_per_log holes=''
  keep_control_file
  damaged=$(damaged_units) && size=$(control "$data" 'Bytes per WAL segment') || exit
  segments_per_log=$((2 ** 32 / size))
  for archive in $(kept_archives); do
    holes+=$(find_holes "$archive" "$damaged")$'\n' || exit
  done
  holes=$(grep . <<<"$holes")
  [ -z "$holes" ] || result holes "$(wc -l <<<"$holes")"
  note "$notes/holes" "$holes" && note "$notes/damaged" "$(print_damaged_backups "$damaged")"
}
