# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# The repository's list of backups, oldest first. $catalog has these lines:
#   backup LABEL BEGAN ENDED BYTES STORED   a backup of this cluster
#   earlier LABEL                           a backup from before an upgrade or its rollback, whose WAL is in another archive
#   foreign LABEL                           a backup by another cluster that was restored from this repository
#   corrupt LABEL                           pgBackRest found pages with a wrong checksum in it
#   wal LABEL FIRST LAST POSITION ARCHIVE   the WAL segments that make it consistent, and where it ends in them
#   stretch LABEL NUMBER PERIOD             where it ended in the time index
#   follows LABEL TIMELINE                  its recovery continues on that timeline, which the owner has chosen
#   abandoned LABEL                         a backup of the history that the owner has not chosen
#   archive NAME                            the current archive, such as 17-2
#   newest SEGMENT                          the end of the archive
#   gap FROM TO CAUSE                       a gap that was known when the last backup was made

# parse_info TIMELINE: reads the JSON of "pgbackrest info". Without a timeline, that of the last backup is ours.
# pgBackRest numbers the databases that a stanza has had, and each one has its own timelines.
parse_info() {
  tr -d '"' | tr ',{}' '\n' | awk -F: -v ours="$1" '
    { seen[$1] = $2 }
    $1 == "max" { split(seen["id"], parts, "-"); archive[parts[2]] = seen["id"]; newest[parts[2]] = $2 }
    $1 == "system-id" && seen["id"] > current + 0 { current = seen["id"] }
    ($1 == "start" || $1 == "stop") && length($2) == 24 { wal[$1] = $2 }
    $1 == "stop" && index($2, "/") { position = $2 }
    $1 == "type" {
      label[++count] = seen["label"]
      figures[count] = seen["start"] " " seen["stop"] " " seen["size"] " " seen["delta"]
      segments[count] = wal["start"] " " wal["stop"] " " position
      database[count] = seen["id"]
      timelines[seen["id"]] = substr(wal["start"], 1, 8)
      corrupt[count] = seen["error"] == "true"
      gaps[count] = seen["gaps"]
      seen["error"] = seen["gaps"] = ""
    }
    END {
      if (current in archive) print "archive", archive[current]
      if (newest[current] ~ /^[0-9A-F]+$/) print "newest", newest[current]
      if (ours != "") timelines[current] = ours
      for (n = 1; n <= count; n++) {
        if (database[n] != database[n - 1]) ours_has_begun = 0
        ours = "T" timelines[database[n]]
        timeline = "T" substr(segments[n], 1, 8)
        print "wal", label[n], segments[n], archive[database[n]]
        if (timeline > ours || (timeline < ours && ours_has_begun)) {
          print "foreign", label[n]
          continue
        }
        print "backup", label[n], figures[n]
        if (database[n] != current) print "earlier", label[n]
        if (corrupt[n]) print "corrupt", label[n]
        if (timeline == ours) ours_has_begun = 1
        known = gaps[n]
      }
      count = split(known, gaps, "+")
      for (n = 1; n <= count; n++) if (gaps[n] ~ /^[0-9]+ [0-9]+ (dropped|missed|parted|restored|upgraded)$/) print "gap", gaps[n]
    }'
}

# The last WAL segment that this cluster has archived, if any.
last_archived_segment() {
  local segment
  [ -s "$notes/archived" ] || return 0
  read -r _ _ segment <"$notes/archived"
  [[ $segment == 00000000* ]] || echo "$segment"
}

# Sets catalog, or fails with the error in it.
read_catalog() {
  read_backups || return
  find_time_index 2>/dev/null || { catalog="the time index cannot be fetched into $own" && return 1; }
  catalog=$(date_backups <<<"$catalog")
}

# "pgbackrest info" exits with 0 whatever it finds.
read_backups() {
  local info segment timeline history
  info=$(timeout -k 1 100 "${backrest[@]}" --output=json info 2>&1)
  if [[ $info != *'"status":{"code":'[02]',"lock"'* ]]; then
    info=${info#*'"message":"'}
    info=${info%%'"}'*}
    catalog=$(gist "${info//\\n/ }")
    return 1
  fi
  segment=$(last_archived_segment)
  catalog=$(parse_info "${segment:0:8}" <<<"$info")
  timeline=${segment:0:8}
  [ -n "$timeline" ] || printf -v timeline %08X "$(newest_timeline)"
  history=$(read_history "$timeline" 2>&1) || { catalog=$(gist "$history") && return 1; }
  [[ $history == *"$CHOSEN_COMMENT"* ]] || return 0
  # On new hosts, the owner's choice counts, even if the abandoned copy has made the last backup.
  if [[ -z $segment && $(catalog_field wal '' 3 | tail -n 1) < $(chosen_timeline "$history") ]]; then
    catalog=$(parse_info "$timeline" <<<"$info")
  fi
  catalog+=$'\n'$(trace_backups "$timeline" "$history")
}

# catalog_field KIND LABEL COLUMN: with an empty label, of every line of that kind.
catalog_field() {
  awk -v kind="$1" -v label="$2" -v column="$3" '$1 == kind && (label == "" || $2 == label) { print $column }' <<<"$catalog"
}

timeline_of() {
  catalog_field wal "$1" 3 | cut -c 1-8
}

# crosses_gap LABEL SECONDS: whether a gap lies between the backup and that time.
crosses_gap() {
  awk -v began="$(catalog_field backup "$1" 3)" -v target="$2" '
    $1 == "gap" && $3 > began + 0 && $2 < target + 0 { found = 1 }
    END { exit !found }' <<<"$catalog"
}

# usable_backups LABEL TIME: prints the backup to start from, then the older ones that reach the same time. Unless
# that is "last", it needs read_target.
usable_backups() {
  local target=9000000000000 stretch=$TIME_INDEX_LINES labels first label
  [ "$2" = last ] || target=$((target_microseconds / 1000000)) stretch=$target_stretch
  # An abandoned backup is used only if it is named.
  labels=$(awk -v newest="$1" -v target="$target" -v stretch="$stretch" -v abandoned="$(catalog_field abandoned '' 2 | tr '\n' ' ')" '
    $2 != newest && index(abandoned, $2 " ") { next }
    $1 == "stretch" { own = $3 }
    $1 == "backup" && (own < stretch + 0 || (own == stretch && $4 < target + 0)) && (newest == "last" || $2 <= newest) { print $2 }' <<<"$catalog" | sort -r)
  first=${labels%%$'\n'*}
  [[ -n $first && ($1 == last || $1 == "$first") ]] || fail_with no-backup "$1"
  # Beyond the gap of a split brain, recovery would not fail but continue with the side that was discarded.
  if [ "$2" != last ] && crosses_gap "$first" "$target"; then
    fail_with gap
  fi
  for label in $labels; do
    if [ "$label" != "$first" ]; then
      [ "$(final_timeline_of "$label")" = "$(final_timeline_of "$first")" ] && ! crosses_gap "$label" "$target" || return 0
    fi
    echo "$label"
  done
}

# Moves the labels of backups with corrupt pages to the end.
intact_first() {
  awk -v corrupt=" $(catalog_field corrupt '' 2 | tr '\n' ' ')" '
    index(corrupt, " " $0 " ") { rest = rest $0 "\n"; next }
    { print }
    END { printf "%s", rest }'
}
