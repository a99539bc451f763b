# shellcheck shell=bash disable=SC2153,SC2154
# Written by Futago. To undo: futago remove.
# The backups and the WAL: compares the repository with the vault, takes new files in, and puts lost ones back.

# A node can set the time of a file, but the file has arrived since the last pass. The generations keep their order
# if the clock is set back.
earliest_arrival() {
  local checked=0 newest
  [ ! -e "$CHECKED" ] || checked=$(stat -c %Y "$CHECKED") || return
  ((checked <= now)) || checked=$now
  newest=$(list_generations | tail -n 1) || return
  echo $((checked > newest ? checked : newest + 1))
}

# Sets earliest, and writes the differences as lines of KIND, GENERATION and PATH, with tabs in between:
#   new    a finished file that is not in the vault
#   gone   a file of the vault that is missing in the repository, or was replaced
#   twin   a second entry for a WAL segment, with which pgBackRest would restore neither, or a renamed file
compare_files() {
  as_account find archive backup -type d ! -perm -700 -exec chmod u+rwx {} \; 2>/dev/null
  # The directories need not exist, and pgBackRest deletes files meanwhile.
  as_account find {archive,backup}/"$CLUSTER" ! -path '*[[:cntrl:]]*' ! -name '*.tmp' -printf '%p\t%i\t%Ts\t%y\n' \
    2>/dev/null | cat >"$WORK/live"
  ((PIPESTATUS[1] == 0)) || return
  find "$GENERATIONS" -type f -printf '%P\t%i\n' >"$WORK/kept" && earliest=$(earliest_arrival) || return
  awk -F '\t' -v OFS='\t' -v earliest="$earliest" -v now="$now" -v newest="$(list_generations | tail -n 1)" '
    function arrival(time) {
      if (time > now + 0) time = now
      return time < earliest + 0 ? earliest : time
    }
    function generation_at(time, best, start) {
      best = newest + 0
      for (start in starts) if (start + 0 <= time + 0 && start + 0 > best) best = start + 0
      return sprintf("%.0f", best)
    }
    function segment(path) {
      if (path !~ /^archive/ || !sub(/-[^\/]*$/, "", path)) return ""
      return path
    }
    FILENAME == ARGV[1] {
      path = substr($1, index($1, "/") + 1)
      generation[path] = substr($1, 1, index($1, "/") - 1)
      inode[path] = $2 ""
      is_kept[$2 ""]
      segments[segment(path)]
      next
    }
    {
      depth = split($1, part, "/")
      if ($4 == "f" && depth == 4 && part[4] == "backup.manifest") {
        finished[part[3]] = arrival($3)
        if (part[3] ~ /F$/ && !($1 in inode)) starts[arrival($3)]
      }
      if ($1 in inode) {
        if (inode[$1] == $2 "") delete generation[$1]
      } else if (($2 "") in is_kept || (segment($1) != "" && segment($1) in segments)) {
        print "twin", 0, $1
      } else if ($4 == "f" && depth >= 4) {
        arrived[$1] = arrival($3)
      }
    }
    END {
      for (path in generation) print "gone", generation[path], path
      for (path in arrived) {
        split(path, part, "/")
        if (part[1] == "archive") print "new", generation_at(arrived[path]), path
        else if (part[3] in finished) print "new", generation_at(finished[part[3]]), path
      }
    }' "$WORK/kept" "$WORK/live" >"$WORK/changes"
}

# changes KIND: prints lines of GENERATION and PATH.
changes() {
  sed -n "s/^$1\t//p" "$WORK/changes"
}

# lost_from GENERATIONS CONDITION: prints the files of these generations that are gone. The condition is for awk, and can
# compare the number of a file's archive, 0 for a backup, with those of its generation's first and last archive.
lost_from() {
  changes gone | awk -F '[\t/]' -v generations=" ${1//$'\n'/ } " '
    { archive = $2 == "archive" ? substr($4, index($4, "-") + 1) + 0 : 0 }
    FILENAME == ARGV[1] {
      if (archive && (!($1 in firsts) || archive < firsts[$1])) firsts[$1] = archive
      if (archive > lasts[$1] + 0) lasts[$1] = archive
      next
    }
    { first = firsts[$1] + 0; last = lasts[$1] + 0 }
    index(generations, " " $1 " ") && ('"$2"')' "$WORK/kept" -
}

# An upgrade that was rolled back before its first backup leaves an archive between two others, which the nodes expire.
guarded_changes() {
  lost_from "$(guarded_generations)" 'archive <= first || archive == last'
}

# After an upgrade, the nodes also expire the start of the new archive, up to its first backup.
alarming_changes() {
  lost_from "$(alarming_generations)" 'archive <= first'
}

# Reads changes, and prints the first path whose contents are lost. After the repository was copied to another disk,
# its files are merely no links anymore. pgBackRest encrypts a history file anew whenever it is archived again.
first_loss() {
  local generation path lost=
  while IFS=$'\t' read -r generation path; do
    [[ -n $lost || $path =~ \.(history|backup)$ ]] || as_account cmp -s "$GENERATIONS/$generation/$path" "$path" || lost=$path
  done
  echo "$lost"
}

# for_each_generation COMMAND: reads changes. The command gets a generation, and its paths on standard input.
for_each_generation() {
  local generations generation lines=$WORK/selected status=0
  cat >"$lines" && generations=$(cut -f 1 "$lines" | sort -nu) || return
  for generation in $generations; do
    sed -n "s/^$generation\t//p" "$lines" | "$1" "$generation" || status=1
  done
  return "$status"
}

# The kernel lets only a file's owner link to it. The account gets that one capability, and cp overwrites nothing.
put_back_generation() {
  cat >"$WORK/lost" && clear_paths <"$WORK/lost" &&
    as_account --inh-caps +fowner --ambient-caps +fowner env --chdir="$GENERATIONS/$1" \
      xargs -d '\n' cp --link --parents --target-directory="$REPOSITORY" -- <"$WORK/lost"
}

put_back() {
  for_each_generation put_back_generation
}

# A node can exchange a path at any moment, so the files are inspected where it cannot reach them. One that is missing
# here is not an error, because pgBackRest might have expired it. A backdated file gets the current time, for "rewind".
seal_generation() {
  rm -rf "$INCOMING" && mkdir -m 0700 "$INCOMING" && mkdir -p "$GENERATIONS/$1" || return
  xargs -d '\n' cp --link --no-dereference --parents --target-directory="$INCOMING" -- 2>"$WORK/errors" ||
    ! grep -v 'No such file' "$WORK/errors" >&2 || return
  find "$INCOMING" ! -type d ! \( -type f \( -user "$ACCOUNT" -o -user root -perm 444 \) \) -delete &&
    find "$INCOMING" -type f -user "$ACCOUNT" ! -newermt "@$((earliest - 1))" -exec touch {} + &&
    cp --link --recursive "$INCOMING/." "$GENERATIONS/$1" && rm -rf "$INCOMING"
}

# The files are encrypted, and only the account and root can enter the repository.
seal_new_files() {
  local status=0
  changes new | for_each_generation seal_generation || status=1
  find "$VAULT" -path "$INCOMING" -prune -o ! -user root -exec chown -h root: {} + &&
    find "$GENERATIONS" -type d ! -perm 755 -exec chmod 755 {} + -o -type f ! -perm 444 -exec chmod 444 {} + &&
    return "$status"
}
