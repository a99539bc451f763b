# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# shellcheck disable=SC2154 # futago-backup.sh sets the paths.
# The time index divides the WAL into periods, in each of which one clock has run without being set. A line begins one:
#   KIND SYSTEM TIMELINE END START UNTIL SINCE STEP
#   KIND           step (the clock was set by STEP), or start (of another boot, timeline or database system)
#   END, UNTIL     the last WAL position and time that are known to belong to the previous period
#   START, SINCE   the first ones of this period
# Positions are in bytes, and times in milliseconds. periods.sh interprets the lines.

readonly SAMPLE_ATTEMPTS=3 OFFSET_ATTEMPTS=10 OFFSET_PRECISION_MILLISECONDS=40
readonly SMALLEST_STEP_MILLISECONDS=1000 TIME_INDEX_LINES=500 RECENT_WAL_BYTES=$((16 << 20))

# Prints the time minus the uptime, which changes only when the clock is set.
clock_offset() {
  local before time after attempt offset='' uncertainty=$((SMALLEST_STEP_MILLISECONDS / 2))
  # On a busy node, the three readings can be far apart.
  for ((attempt = 0; attempt < OFFSET_ATTEMPTS && uncertainty > OFFSET_PRECISION_MILLISECONDS; attempt++)); do
    read_precise_uptime before && time=$(date +%s%3N) && read_precise_uptime after || return
    ((after - before >= uncertainty)) || offset=$((time - (before + after) / 2)) uncertainty=$((after - before))
  done
  [ -n "$offset" ] && echo "$offset"
}

# has_offset OFFSET TIME ASKED ANSWERED: whether a time that was read between those uptimes comes from that clock.
has_offset() {
  (($2 - $1 > $3 - SMALLEST_STEP_MILLISECONDS && $2 - $1 < $4 + SMALLEST_STEP_MILLISECONDS))
}

# fetch_time_index PATH: fails if the repository does not answer. A missing or damaged index counts as empty.
# pgBackRest encrypts the file with the main key, but would decrypt it with that of a backup.
fetch_time_index() {
  local stored lines
  stored=$(timeout -k 1 100 "${backrest[@]}" --raw --ignore-missing repo-get "backup/$stanza/time-index" | base64)
  (($? <= 1)) || return 1
  lines=$(openssl enc -d -base64 -aes-256-cbc -md sha1 -pass fd:4 <<<"$stored" 2>/dev/null \
    4< <(sed -n 's/^repo1-cipher-pass=//p' "$settings/conf.d/key.conf" 2>/dev/null) | grep -aEx '(start|step)( -?[0-9]+){7}')
  note "$1" "$lines"
}

# New hosts do not until they replace the original cluster.
archives_wal() {
  is_here && ! is_read_only && [ -s "$notes/archived" ]
}

# Sets time_index to a file. The standby and new hosts have only the repository's copy.
find_time_index() {
  time_index=$notes/time-index
  ! archives_wal || return 0
  time_index=$own/time-index
  fetch_time_index "$time_index"
}

# pgBackRest refuses to create a stanza in a directory that has a file.
store_time_index() {
  local lines
  lines=$(<"$notes/time-index") || return
  [ "$lines" != "$(cat "$notes/time-index.stored" 2>/dev/null)" ] || return 0
  [[ $(timeout -k 1 100 "${backrest[@]}" repo-ls "backup/$stanza") == *backup.info* ]] &&
    timeout -k 1 100 "${backrest[@]}" repo-put "backup/$stanza/time-index" <<<"$lines" && note "$notes/time-index.stored" "$lines"
}

# The repository's copy can get lost or damaged like any other file.
repair_stored_time_index() {
  [ ! -s "$notes/time-index" ] || { fetch_time_index "$notes/time-index.stored" && store_time_index; }
}

# begin_period FIELD...: a restored cluster continues the index of the original.
begin_period() {
  [ -e "$notes/time-index" ] || fetch_time_index "$notes/time-index" || return
  note "$notes/time-index" "$({ grep . "$notes/time-index"; echo "$*"; } | tail -n "$TIME_INDEX_LINES")" &&
    sync -d "$notes/time-index" "$notes"
}

# latest_commit_time TIMELINE FROM TO SEEN: the previous node has gone on after it was last seen. Prints at least SEEN.
latest_commit_time() {
  local from=$(($2 > $3 - RECENT_WAL_BYTES ? $2 : $3 - RECENT_WAL_BYTES)) time
  time=$(TZ=UTC pg_waldump -p "$data/pg_wal" -t "$1" -r Transaction -s "$(format_position "$from")" -e "$(format_position "$3")" 2>/dev/null |
    sed -n 's/.*, desc: COMMIT \([0-9-]* [0-9:.]* UTC\).*/\1/p' | sort | tail -n 1)
  [ -n "$time" ] && time=$(date -d "$time" +%s%3N) || time=0
  echo $((time > $4 ? time : $4))
}

# Sets offset, time, position and timeline. The clock can be set again while a busy server answers, and a time with
# another clock's offset would misdate every commit after it.
sample_clock() {
  local attempt asked answered sample later
  for ((attempt = 0; attempt < SAMPLE_ATTEMPTS; attempt++)); do
    offset=$(clock_offset) && read_precise_uptime asked &&
      sample=$(server_sql "SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint, position - '0/0',
        left(pg_walfile_name(position), 8) FROM pg_current_wal_insert_lsn() AS position" -F ' ') &&
      read_precise_uptime answered && later=$(clock_offset) || return
    read -r time position timeline <<<"$sample"
    (((later - offset) / SMALLEST_STEP_MILLISECONDS == 0)) && has_offset "$offset" "$time" "$asked" "$answered" && return
  done
  return 1
}

# Begins the periods since "clock-seen" in the same boot. Takes the arguments of note_clock, whose sample can be the only
# evidence of a clock that was set and set back before this ran.
compare_with_seen() {
  local has_sample=false sampled_offset
  if (($# == 4)) && (($2 >= seen[5])); then
    if has_offset "${seen[3]}" "$1" "$3" "$4"; then
      seen[4]=$1 seen[5]=$2 has_sample=true
    elif (($3 > seen[4] - seen[3])) && ! has_offset "$offset" "$1" "$3" "$4"; then
      sampled_offset=$(($1 - ($3 + $4) / 2))
      begin_period step "$system" "$timeline" "${seen[5]}" "$2" "${seen[4]}" "$1" $((sampled_offset - seen[3])) || return
      seen[3]=$sampled_offset seen[4]=$1 seen[5]=$2
    fi
  fi
  if (((offset - seen[3]) / SMALLEST_STEP_MILLISECONDS != 0)); then
    begin_period step "$system" "$timeline" "${seen[5]}" "$position" "${seen[4]}" "$time" $((offset - seen[3]))
  else
    offset=${seen[3]}
    # A step might have followed the sample, and the next call then brings its evidence.
    ! $has_sample || time=$1 position=$2
  fi
}

# Compares the present with "clock-seen", which has BOOT SYSTEM TIMELINE OFFSET TIME POSITION. Takes the arguments of
# note_clock.
update_time_index() {
  local boot system offset time position timeline seen=()
  read -r boot </proc/sys/kernel/random/boot_id && system=$(identity "$data") && sample_clock || return
  timeline=$((16#$timeline))
  [ ! -s "$notes/clock-seen" ] || read -r -a seen <"$notes/clock-seen"
  if [ "${seen[*]:1:2}" != "$system $timeline" ]; then
    begin_period start "$system" "$timeline" 0 "$position" "${seen[4]:-$time}" "$time" 0
  elif [ "${seen[0]}" != "$boot" ]; then
    begin_period start "$system" "$timeline" "${seen[5]}" "$position" \
      "$(latest_commit_time "$timeline" "${seen[5]}" "$position" "${seen[4]}")" "$time" 0
  else
    compare_with_seen "$@"
  fi && note "$notes/clock-seen" "$boot" "$system" "$timeline" "$offset" "$time" "$position"
}

# note_clock [TIME POSITION ASKED ANSWERED]: futago-health passes its last sample from before a step, and the uptimes
# between which that was taken.
# shellcheck disable=SC2120 # Only futago-health passes arguments.
do_note_clock() {
  archives_wal || return 0
  (flock --timeout 120 9 && update_time_index "$@") 9>"$own/clock.lock" && store_time_index
}
