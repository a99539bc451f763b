# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# shellcheck disable=SC2154 # futago-backup.sh sets the paths.
# Reads the backups and the WAL in the repository, and compares them with their checksums. A unit is a backup, a segment,
# or ARCHIVE/SEGMENT from before an upgrade. The file "read" has a line "UNIT FINGERPRINT TIME VERDICT" for each reading,
# and the last one counts. The verdict is sound, damaged, or unreadable, which the next failure turns into damaged.

readonly READING_ROOM_BYTES=$((128 << 20)) READING_SECONDS=1500 REREAD_SOUND_SECONDS=$((21 * 86400)) REREAD_DAMAGED_SECONDS=86400
# The pause after each file, as a multiple of the time that it took.
readonly READING_PAUSE_FACTOR=3

damaged_units() {
  [ ! -s "$notes/read" ] || awk '{ verdict[$1] = $4 } END { for (unit in verdict) if (verdict[unit] == "damaged") print unit }' "$notes/read"
}

# unit_prefix ARCHIVE
unit_prefix() {
  [ "$1" = "$(catalog_field archive '' 2)" ] || echo "$1/"
}

# pgBackRest finds an archive by the control file of its data directory, which an upgrade replaces.
keep_control_file() {
  local copy
  copy=$notes/archives/$(catalog_field archive '' 2)/data/global/pg_control
  [ ! -e "$copy" ] && [[ $copy == "$notes/archives/$(cat "$data/PG_VERSION" 2>/dev/null)-"* ]] || return 0
  install -D -m 600 "$data/global/pg_control" "$copy.new" && cmp -s "$data/global/pg_control" "$copy.new" &&
    cp "$data/PG_VERSION" "${copy%/global/*}" && sync -f "$copy.new" && mv "$copy.new" "$copy"
}

list_segment_units() {
  local archive prefix
  for archive in $(kept_archives); do
    prefix=$(unit_prefix "$archive")
    [[ -z $prefix || -e $notes/archives/$archive/data/global/pg_control ]] || continue
    archived_segments "$archive" | awk -v prefix="$prefix" '{ print prefix $1, $3 "-" $4 "-" $2 }' || return
  done
}

# Prints "UNIT FINGERPRINT", oldest first. A fingerprint changes with the files' sizes and times.
list_units() {
  list_segment_units && list_files "backup/$stanza" >"$work/files" &&
    awk -F '[/ ]' 'FILENAME != "-" { count[$1]++; sum[$1] += $(NF - 1) + $NF % 1e6; next }
      $1 == "backup" { printf "%s %d-%.0f\n", $2, count[$2], sum[$2] }' "$work/files" - <<<"$catalog"
}

# select_units PATTERN: prints the units whose rank matches: 1 if they have changed or were unreadable, 2 if they are
# new, and 3 if they were read long ago. Forgets expired ones.
select_units() {
  awk -v now="$(now)" -v sound="$REREAD_SOUND_SECONDS" -v damaged="$REREAD_DAMAGED_SECONDS" -v kept="$work/kept" '
    BEGIN { printf "" >kept }
    FILENAME == ARGV[1] { reading[$1] = $0; next }
    !($1 in reading) { print 2, -FNR, $0; next }
    {
      print reading[$1] >kept
      split(reading[$1], last, " ")
      if (last[2] != $2 || last[4] == "unreadable") print 1, -FNR, $0
      else if (last[3] > now + 0 || now - last[3] > (last[4] == "sound" ? sound : damaged) + 0) print 3, last[3], $0
    }' "$notes/read" "$work/units" | sort -k 1,1n -k 2,2n | sed -n "s/^$1 [^ ]* //p" && note "$notes/read" "$(<"$work/kept")"
}

# paced COMMAND...: keeps its status.
paced() {
  local began ended status pause
  read_precise_uptime began
  "$@"
  status=$?
  read_precise_uptime ended
  pause=$(((ended - began) * pause_factor))
  sleep "$((pause / 1000)).$(printf %03d $((pause % 1000)))"
  return "$status"
}

# get_stored PATH [OPTION...]: returns as fetch_segment does.
get_stored() {
  timeout -s KILL "$TRANSFER_STALL_SECONDS" "${backrest[@]}" "${@:2}" repo-get "backup/$stanza/$1" 2>"$work/error" && return
  if [[ $(<"$work/error") =~ $DAMAGE_MESSAGES ]]; then return 1; else return 2; fi
}

# list_contents LABEL: reads its manifest, and prints "FILE OFFSET BYTES CHECKSUM" for what that backup has stored
# itself. Fails if such a file is missing or too short.
list_contents() {
  awk -v label="$1" '
    function field(name) {
      if (!match($0, "[{,]\"" name "\":\"?[0-9a-f]+")) return ""
      return substr($0, RSTART + length(name) + 4 + (name == "rck"), RLENGTH - length(name) - 4 - (name == "rck"))
    }
    FILENAME != "-" { size[$1] = $2; next }
    /^\[[a-z:]+\]$/ { section = $0 }
    section != "[target:file]" || /"reference":/ || field("rck") == "" || field("repo-size") == "" { next }
    {
      file = label "/bundle/" field("bni")
      if (field("bni") == "") {
        if ($0 !~ /^[A-Za-z0-9_.\/-]+=\{/) next
        file = label "/" substr($0, 1, index($0, "=") - 1)
        file = file ((file ".pgbi") in size ? ".pgbi" : ".zst")
      }
      if (!(file in size) || size[file] < field("bno") + field("repo-size")) exit 1
      printf "%s %.0f %s %s\n", file, field("bno"), field("repo-size"), field("rck")
    }' "$work/files" -
}

# read_stored FILE: compares it with its lines of list_contents. A bundle has many files.
read_stored() {
  local offset bytes sum found
  if [[ ! $1 =~ ^[^/]+/bundle/ ]]; then
    found=$(get_stored "$1" --raw | sha1sum) || return
    grep -qx ".* ${found%% *}" "$work/pieces"
    return
  fi
  rm -rf "$work/bundle" && mkdir "$work/bundle" || return 2
  get_stored "$1" --raw >"$work/bundle/whole" || return
  while read -r _ offset bytes sum; do
    dd "if=$work/bundle/whole" "of=$work/bundle/$offset" bs=1M iflag=skip_bytes,count_bytes "skip=$offset" "count=$bytes" status=none &&
      echo "$sum  $work/bundle/$offset" || return 2
  done <"$work/pieces" >"$work/sums"
  sha1sum --check --status "$work/sums"
}

# read_backup LABEL: returns as fetch_segment does.
read_backup() {
  local file files
  get_stored "$1/backup.manifest" >"$work/manifest" && get_stored "$1/backup.manifest.copy" >"$work/copy" || return
  cmp -s "$work/manifest" "$work/copy" && list_contents "$1" <"$work/manifest" >"$work/contents" || return
  mapfile -t files < <(cut -d ' ' -f 1 "$work/contents" | sort -u)
  for file in "${files[@]}"; do
    is_here && grep -F "$file " "$work/contents" >"$work/pieces" || return 2
    paced read_stored "$file" || return
  done
}

read_segment() {
  local into=$mount
  [[ $1 != */* ]] || into=$notes/archives/${1%/*}
  fetch_segment "${1#*/}" "${2%%-*}" "$work" && rm "$work/${1#*/}"
}

# read_unit UNIT FINGERPRINT: returns as fetch_segment does.
read_unit() {
  if [[ ${1#*/} == *-* ]]; then read_backup "$1"; else paced read_segment "$@"; fi </dev/null
}

# judge_unit UNIT FINGERPRINT: sets verdict. Fails if the repository as a whole is the problem, or this node's disk.
judge_unit() {
  local status
  verdict=sound
  read_unit "$@" && return
  (read_backups) && (($(free_bytes "$own") > READING_ROOM_BYTES)) || return
  read_unit "$@" && return
  status=$?
  (read_backups) || return
  verdict=damaged
  ((status == 1)) || [[ $(grep "^$1 " "$notes/read" | tail -n 1) =~ (unreadable|damaged)$ ]] || verdict=unreadable
}

# Reads lines of UNIT and FINGERPRINT, until the repository or the data disk is away, or the time is up.
read_units() {
  local unit fingerprint verdict said deadline=$((SECONDS + READING_SECONDS))
  while ((SECONDS < deadline)) && read -r unit fingerprint; do
    judge_unit "$unit" "$fingerprint" && is_here && echo "$unit $fingerprint $(now) $verdict" >>"$notes/read" || return
    [ "$verdict" != damaged ] || (do_check_archive) >/dev/null
  done
}

# with_units COMMAND...: runs it with the units in the file $work/units.
with_units() {
  need_database
  need_write_access
  work=$(mktemp -d "$own/reading.XXXXXX") || exit
  trap 'rm -rf "$work"' EXIT
  read_catalog || fail "$catalog"
  touch "$notes/read" && list_units >"$work/units" && "$@"
}

read_due_units() {
  select_units "$1" >"$work/selected" && [ -s "$work/selected" ] || return 0
  read_units <"$work/selected"
  do_check_archive
}

read_named_units() {
  printf '%s\n' "$@" | awk 'FILENAME == "-" { named[$1]; next } $1 in named' - "$work/units" >"$work/selected" &&
    read_units <"$work/selected"
}

# read_repository RANKS: a part of it, at a pace that clients do not notice.
do_read_repository() {
  local pause_factor=$READING_PAUSE_FACTOR
  renice -n 19 "$BASHPID" >/dev/null
  find "$own" -maxdepth 1 \( -name 'reading.*' -o -name 'segment.*' \) -mtime +7 -exec rm -rf {} +
  with_units read_due_units "$1"
}

# reread UNIT...
do_reread() {
  local pause_factor=0
  with_units read_named_units "$@"
  do_check_archive
}
