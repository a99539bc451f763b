# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# shellcheck disable=SC2154 # futago-backup.sh sets the paths.
# The archive's part in the start of a new timeline; see agent/timeline.sh. A plan is TARGET TAKEN FIRST LAST STATE:
#   TARGET        the timeline that the replay follows
#   TAKEN         the new timeline gets a higher number than this
#   FIRST, LAST   the segment in which the local WAL ends, and the end of the archive, or "-"
#   STATE         continues (the archive continues the local WAL), current (it has nothing newer), missing (it lacks
#                 the segment FIRST), diverged (it has other WAL there), unreadable, or kept (no replay is wanted)

readonly WAL_RECORD_HEADER_BYTES=24

replay_patience_seconds() {
  echo 120
}

# outlook: reports when the archive last received WAL. Needs no data disk.
do_outlook() {
  local time
  read_catalog || fail "$catalog"
  time=$(archived_segments | tail -n 1 | cut -d ' ' -f 2) || exit
  result archived "$time"
}

# insist COMMAND...: repeats it for a while if its status is above 1, which is no answer of the archive.
insist() {
  local status deadline=$((SECONDS + $(replay_patience_seconds)))
  while "$@"; status=$?; ((status > 1 && SECONDS < deadline)); do sleep 2; done
  return "$status"
}

get_live_wal() {
  into=$mount get_wal "$@" >&2
}

# wal_records OPTION...: prints "POSITION PREVIOUS LENGTH KIND" for each complete record.
wal_records() {
  # pg_waldump always ends with an error at the end of the WAL.
  { pg_waldump "$@" 2>/dev/null || :; } | awk 'sub(/^rmgr: [^,]*\//, "") { gsub(/,/, ""); print $5, $7, $1, $9 }'
}

# From the last checkpoint on.
local_records() {
  local start first segments
  start=$(control "$data" 'Latest checkpoint location') || return
  first=$(segment_at "$timeline" "$(wal_position "$start")")
  segments=("$data/pg_wal/${first:0:8}"????????????????)
  wal_records -p "$data/pg_wal" -s "$start" "$first" "${segments[-1]##*/}"
}

wal_position() {
  echo $((16#${1%/*} << 32 | 16#${1#*/}))
}

format_position() {
  printf '%X/%X' $(($1 >> 32)) $(($1 & 0xFFFFFFFF))
}

# segment_at TIMELINE POSITION
segment_at() {
  printf '%08X%08X%08X' "$1" $(($2 >> 32)) $((($2 & 0xFFFFFFFF) / size))
}

# Sets target to the newest timeline that branches off after the local WAL, and source to the timeline whose segment
# has the end of the local WAL. The data files can be ahead of a timeline that branches off earlier.
choose_target() {
  local history parent position
  for ((target = taken; target > timeline; target--)); do
    history=$(read_history "$(printf %08X "$target")") || return
    position=$(awk -v ours="$timeline" '$1 == ours { print $2 }' <<<"$history")
    if [ -n "$position" ] && (($(wal_position "$position") > end)); then break; fi
  done
  source=$target
  ((target > timeline)) || return 0
  while read -r parent position _; do
    (($(wal_position "$position") / size <= end / size)) || source=$parent
  done < <(grep '^[0-9]' <<<"$history" | tac)
  printf '%s\n' "$history" >"$data/pg_wal/$(printf %08X "$target").history"
}

# is_same_up_to POSITION: compares the two versions of the segment in which the local WAL ends.
is_same_up_to() {
  local bytes=$(($1 - end / size * size))
  ((bytes <= 0)) || cmp -s -n "$bytes" "$fetched" "$own_segment"
}

# With the record on the witness, two nodes never complete different writes on one timeline.
has_one_writer() {
  [ -e /usr/local/sbin/futago-record ]
}

# A node can fail while its last WAL has reached only one disk. That flush never completed, so no commit and no data
# file depends on it, and it lies within one segment. The other disk has the first record of a crash recovery there.
ends_with_unfinished_flush() {
  local shared
  shared=$({ wal_records "$fetched" && echo local && local_records | tail -n +2; } | awk '
    $1 == "local" { is_local = 1 }
    !is_local && $4 ~ /^(CHECKPOINT_SHUTDOWN|OVERWRITE_CONTRECORD)$/ { precedes_recovery[$2] = 1 }
    is_local && $2 in precedes_recovery { shared = $2 }
    END { print shared }')
  [ -n "$shared" ] && is_same_up_to $(($(wal_position "$shared") + WAL_RECORD_HEADER_BYTES))
}

# PostgreSQL replays all local WAL before it asks the archive.
erase_unfinished_flush() {
  local byte
  read -r byte _ < <(cmp -l "$fetched" "$own_segment") &&
    dd if=/dev/zero "of=$own_segment" bs=1M iflag=count_bytes oflag=seek_bytes conv=notrunc,fsync status=none \
      "seek=$((byte - 1))" "count=$((size - byte + 1))"
}

# Sets state. Only an archive that has the very same WAL up to the local end may continue it.
compare_with_archive() {
  local fetched own_segment
  own_segment=$data/pg_wal/$(segment_at "$timeline" "$end")
  first=$(segment_at "$source" "$end")
  # pg_waldump needs the segment's name.
  fetched=$notes/$first
  last=$(last_segment_of "$(printf %08X "$target")") || return
  get_live_wal "$first" "$fetched"
  case $? in
    0)
      if [ "$first" = "$last" ] && cmp -s "$fetched" "$own_segment"; then
        state=current
      elif is_same_up_to $((end + length)); then
        state=continues
      elif has_one_writer && ends_with_unfinished_flush; then
        state=continues
        erase_unfinished_flush || return
      else
        state=diverged
      fi
      ;;
    1) if [[ ${last:8} > ${first:8} ]]; then state=missing; else state=current; fi ;;
    *) return 1 ;;
  esac
  rm -f "$fetched"
}

# print_plan MODE: fails with status 2 if the archive cannot be read.
print_plan() (
  local target=$timeline taken source first=- last=- state=kept history
  read_catalog || { echo "futago-backup: $catalog" >&2 && exit 2; }
  taken=$(newest_timeline)
  ((taken > timeline)) || taken=$timeline
  # A timeline can have its history in the archive, but no segment yet.
  while history=$(read_history "$(printf %08X $((taken + 1)))") || exit 2; [ -n "$history" ]; do taken=$((taken + 1)); done
  if [ "$1" != keep ]; then
    choose_target && compare_with_archive || exit 2
    [ "$state" = continues ] || target=$timeline
  fi
  echo "$target $taken $first ${last:--} $state"
)

# plan_replay MODE
do_plan_replay() {
  local timeline size end length
  timeline=$(control "$data" "Latest checkpoint's TimeLineID") && size=$(control "$data" 'Bytes per WAL segment') || exit
  read -r end _ length _ < <(local_records | tail -n 1) || fail "the WAL in $data/pg_wal cannot be read"
  end=$(wal_position "$end")
  if [ "$1" = replay ]; then
    insist print_plan "$1"
  else
    # The numbers that are taken are unknown. The peer, which might have to guess too, must guess another one.
    print_plan "$1" || echo "$timeline $((timeline + 16 + RANDOM % 240)) - - unreadable"
  fi
}

# replay NAME PATH MODE PLAN...: PostgreSQL's restore_command. It takes any status up to 125 for the end of the archive.
do_replay() {
  local name=$1 path=$data/$2 mode=$3 target=$4 taken=$5 first=$6 state=$8
  if [[ $name == *.history ]]; then
    # PostgreSQL takes the first number that has no history file.
    ((16#${name:0:8} > target && 16#${name:0:8} <= taken)) && : >"$path"
    return
  fi
  [[ $mode != keep && $state == continues && ! ${name:8} < ${first:8} ]] || exit 1
  insist get_live_wal "$name" "$path"
  case $? in
    0) [[ $name < $(last_archived_segment) ]] || note "$notes/archived" archived "$(now)" "$name" || exit 255 ;;
    1) exit 1 ;;
    *)
      echo "futago-backup: the archive does not deliver $name" >&2
      [ "$mode" = try ] || exit 255
      exit 1
      ;;
  esac
}

# end_replay PLAN...: marks the new timeline as the owner's choice, and makes a backup due. Prints the plan's state;
# "continues" becomes "replayed", or "short" if the end of the archive was not reached.
do_end_replay() {
  local last=$4 state=$5 timeline history
  timeline=$(control "$data" "Latest checkpoint's TimeLineID") || exit
  history=$data/pg_wal/$(printf %08X "$timeline").history
  grep -qxF "$CHOSEN_COMMENT $timeline" "$history" || echo "$CHOSEN_COMMENT $timeline" >>"$history" || exit
  rm -f "$notes/made" || exit
  if [ "$state" = continues ]; then
    if [[ $(last_archived_segment) < $last ]]; then state=short; else state=replayed; fi
  fi
  echo "$state"
}
