# shellcheck shell=bash disable=SC2154
# Written by Futago. To undo: futago remove.
# How long files stay. A generation is a full backup and all that arrived until the next one, and is named by the time
# at which that backup was finished. Generation 0 has the WAL from before the first backup.

# The nodes count the age of a backup themselves.
readonly CLOCK_TOLERANCE_SECONDS=$((6 * HOUR))

# Prints the generations, oldest first.
list_generations() {
  find "$GENERATIONS" -mindepth 1 -maxdepth 1 -printf '%f\n' | sort -n
}

# Writes "NAME AGE" for the generations and the versions of the lists. Their names end with their times. An empty vault
# gets no ledger, so that the backups of an existing repository keep their ages.
update_ages() {
  find "$GENERATIONS" "$LISTS" -mindepth 1 -maxdepth 1 -name '*[0-9]' -printf '%f\n' | awk -F . '{ print $0, $NF }' >"$WORK/names" || return
  if [ -s "$WORK/names" ]; then count_ages "$AGES" "$now" <"$WORK/names"; fi >"$WORK/ages"
}

# followed_for SECONDS COUNT: prints the generations after which that many others have existed for that long.
followed_for() {
  grep '^[0-9]' "$WORK/ages" | sort -n |
    awk -v seconds="$1" -v count="$2" '{ name[NR] = $1 } NR > count && $2 >= seconds + 0 { print name[NR - count] }'
  return 0
}

# Prints the generations of which the nodes have no reason to delete anything.
guarded_generations() {
  local generation expirable
  expirable=$(followed_for $((KEEP_SECONDS - CLOCK_TOLERANCE_SECONDS)) 1)
  for generation in $(list_generations); do
    if [[ $'\n'$expirable$'\n' != *$'\n'$generation$'\n'* && -d $GENERATIONS/$generation/backup ]]; then
      echo "$generation"
    fi
  done
}

# Prints those that are young by the clock too. The nodes have counted the time for which this machine was off.
alarming_generations() {
  guarded_generations | awk -v horizon=$((now - KEEP_SECONDS + CLOCK_TOLERANCE_SECONDS)) '
    NR > 1 && $1 > horizon + 0 { print previous }
    { previous = $1 }
    END { if (NR) print previous }'
}

# release DIRECTORY: deletes the files that the nodes have deleted too.
release() {
  [ ! -d "$1" ] || find "$1" \( -type f -links 1 -o -type d -empty \) -delete
}

# A full backup needs the WAL that was written while it ran, which is in the generation before its own.
release_old_files() {
  local generation
  for generation in $(followed_for "$KEEP_SECONDS" 1); do
    release "$GENERATIONS/$generation/backup" || return
  done
  for generation in $(followed_for "$KEEP_SECONDS" 2); do
    release "$GENERATIONS/$generation" || return
  done
}
