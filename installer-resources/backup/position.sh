# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# shellcheck disable=SC2154 # futago-backup.sh sets the paths.
# Turns the target of a restore into a WAL position. PostgreSQL's own search stops at the first commit with a later
# time, which a wrong clock can have written at any point.

# Commits do not reach the WAL in the exact order of their times.
readonly DISORDER_MICROSECONDS=5000000

# fetch_segment NAME CHECKSUM DIRECTORY: status 1 means that it is damaged or gone, and 2 that this is unknown. The
# error is in $said.
fetch_segment() {
  local sum
  [ ! -e "$3/$1" ] || return 0
  said=$(get_wal "$1" "$3/new" 2>&1)
  case $? in
    0) sum=$(sha1sum <"$3/new") || return 2 ;;
    1) said="unable to open missing file $1" && return 1 ;;
    *) if [[ $said =~ $DAMAGE_MESSAGES ]]; then return 1; else return 2; fi ;;
  esac
  [ "${sum%% *}" = "$2" ] || { said="ChecksumError in $1" && return 1; }
  mv "$3/new" "$3/$1" || return 2
}

# dump_commits DIRECTORY SEGMENT [NEXT]: a record can continue in the next segment.
dump_commits() {
  # pg_waldump always ends with status 1 at the end of the WAL.
  { TZ=UTC pg_waldump -p "$1" -r Transaction "${@:2}" 2>/dev/null || (($? == 1)); } | judge_commits "$2" "$size"
}

# list_recovery_path LABEL: sets segments to those that follow the end of that backup without a hole, checksums to
# theirs, and is_cut_short to whether the archive continues after a hole.
list_recovery_path() {
  local listing history='' number name sum final branches=() parent position timeline
  listing=$(archived_segments "$(catalog_field wal "$1" 6)") || exit
  while read -r name _ sum _; do [ -z "$name" ] || checksums[$name]=$sum; done <<<"$listing"
  final=$(final_timeline_of "$1")
  [ "$final" = "$(timeline_of "$1")" ] || history=$(read_history "$final") || exit
  while read -r parent position _; do
    [[ ! $parent =~ ^[0-9]+$ ]] || branches+=("$parent $(($(wal_position "$position") / size))")
  done <<<"$history"
  for ((number = (backup_end - 1) / size; ; number++)); do
    while ((${#branches[@]} > 0)) && ((number >= ${branches[0]#* })); do branches=("${branches[@]:1}"); done
    timeline=${branches[0]:-$((16#$final))}
    printf -v name %08X%08X%08X "${timeline% *}" $((number * size >> 32)) $(((number * size & 0xFFFFFFFF) / size))
    [ -n "${checksums[$name]:-}" ] || break
    segments+=("$name")
  done
  is_cut_short=$(awk -v name="$name" -v final="$final" 'index($1, final) == 1 && $1 "" > name "" { print "yes"; exit }' <<<"$listing")
}

# fetch_nth INDEX: returns as fetch_segment does.
fetch_nth() {
  fetch_segment "${segments[$1]}" "${checksums[${segments[$1]}]}" "$into/wal" && return
  (($? == 1)) || return 2
  suspect "${segments[$1]}"
  return 1
}

# Sets low to a segment that begins with a commit before the target, or to the first one.
bisect_segments() {
  local high=${#segments[@]} middle
  while ((high - low > 1)); do
    middle=$(((low + high) / 2))
    if fetch_nth "$middle" && [[ $(dump_commits "$into/wal" "${segments[middle]}") == before* ]]; then
      ((low == 0)) || rm "$into/wal/${segments[low]}"
      low=$middle
    else
      ((high == ${#segments[@]})) || rm -f "$into/wal/${segments[high]}"
      high=$middle
    fi
  done
}

# Reads the runs of judge_commits. Sets last_position and last_time, and then later_position and later_time.
follow_commits() {
  local verdict first_position first_time position time
  while read -r verdict first_position first_time position time; do
    if [ -n "$later_position" ]; then
      [ "$verdict" != before ] || ((later_time - first_time < DISORDER_MICROSECONDS)) || fail_with undated
    elif [ "$verdict" = before ]; then
      last_position=$position last_time=$time is_undated=false
    elif [ "$verdict" = after ]; then
      ! $is_undated || fail_with undated
      later_position=$first_position later_time=$first_time
    elif [ "$verdict" = undated ]; then
      is_undated=true
    fi
  done
}

# scan_segment INDEX: the last commit before a damaged segment might be missed, but then no later one is found.
scan_segment() {
  local pair=("${segments[@]:$1:2}") runs
  if [[ ${#pair[@]} == 2 && ${pair[1]:0:8} == "${pair[0]:0:8}" ]]; then
    fetch_nth $(($1 + 1))
    case $? in
      1) pair=("${pair[0]}") segments=("${segments[@]:0:$1 + 1}") damage=$said ;;
      2) fail "$(gist "$said")" ;;
    esac
  else
    pair=("${pair[0]}")
  fi
  runs=$(dump_commits "$into/wal" "${pair[@]}") || fail "pg_waldump cannot read ${pair[0]}"
  rm "$into/wal/${pair[0]}"
  follow_commits <<<"$runs"
}

# find_last_commit LABEL: only a commit after the target proves that the archive has all commits before it. In WAL from
# before the time index, nothing vouches for the order of the times, so all of it is read up to the next backup.
find_last_commit() {
  local -A checksums=()
  local segments=() is_cut_short low=0 is_undated=false later_time said damage='' read_until=''
  list_recovery_path "$1"
  if [ "$(catalog_field stretch "$1" 4)" = 0 ]; then
    read_until=$(awk -v label="$1" '$1 == "wal" && $2 > label { print $3; found = 1; exit } END { if (!found) print "G" }' <<<"$catalog")
  else
    bisect_segments
  fi
  for (( ; low < ${#segments[@]}; low++)); do
    [[ -z $later_position || ${segments[low]} < $read_until ]] || break
    fetch_nth "$low" || fail_reading "$1: $(gist "$said")"
    scan_segment "$low"
  done
  [ -z "$later_position" ] || return 0
  [ -z "$damage" ] || fail_with damaged "$1: $(gist "$damage")"
  suspect archive
  [ -z "$is_cut_short" ] || fail_with gap
  fail_with unreached
}

# set_recovery_target LABEL: the copy stops right after the last commit, because DROP DATABASE removes its files
# before the next one. Sets stop_message to what its log must then say.
set_recovery_target() {
  local size backup_end last_position=0 last_time later_position='' position setting
  size=$(control "$into/data" 'Bytes per WAL segment') && mkdir "$into/wal" || exit
  backup_end=$(wal_position "$(catalog_field wal "$1" 5)")
  find_last_commit "$1"
  rm -r "$into/wal"
  ((later_position >= backup_end)) || fail_with no-backup "$1"
  if ((last_position < backup_end)); then
    setting="recovery_target = 'immediate'" stop_message='recovery stopping after reaching consistency'
  else
    position=$(format_position "$last_position")
    setting="recovery_target_lsn = '$position'" stop_message="recovery stopping after WAL location (LSN) \"${position%/*}/0*${position#*/}\""
  fi
  ((last_position == 0)) || date -u -d "@${last_time%??????}.${last_time: -6}" +%FT%T.%6NZ >"$into/until" || exit
  printf '%s\n' "$setting" "recovery_target_action = 'promote'" >>"$into/data/postgresql.auto.conf"
}

prove_target_reached() {
  grep -q -e "$stop_message" "$into/log" || fail_with unreached
}

# last_commit_seconds SEGMENT CHECKSUM: prints nothing if that segment has no commit with a known time. Needs $size.
last_commit_seconds() {
  local into=${archive_home:-$mount} target_microseconds=0 target_stretch=$TIME_INDEX_LINES directory said
  directory=$(mktemp -d "$own/segment.XXXXXX") || return
  ! fetch_segment "$1" "$2" "$directory" ||
    dump_commits "$directory" "$1" | awk '$1 == "before" { time = $5 } END { if (time) printf "%.0f\n", int(time / 1e6) - 1 }'
  rm -rf "$directory"
}
