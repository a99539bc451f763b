# shellcheck shell=bash disable=SC2154
# Written by Futago. To undo: futago remove.
# How long files stay. A generation is a full backup and all that arrived until the next one, and is named by the time
# at which that backup was finished. Generation 0 has the WAL from before the first backup.

# The nodes expire a backup by their own clocks.
readonly CLOCK_TOLERANCE_SECONDS=$((6 * HOUR))

# Prints the generations, oldest first.
list_generations() {
  find "$GENERATIONS" -mindepth 1 -maxdepth 1 -printf '%f\n' | sort -n
}

# followed_before TIME COUNT: prints the generations after which that many others had begun by then.
followed_before() {
  list_generations | awk -v time="$1" -v count="$2" '{ name[NR] = $1 } NR > count && $1 <= time + 0 { print name[NR - count] }'
}

# Prints the generations of which the nodes have no reason to delete anything.
guarded_generations() {
  local generation expirable
  expirable=$(followed_before $((now - KEEP_SECONDS + CLOCK_TOLERANCE_SECONDS)) 1)
  for generation in $(list_generations); do
    if [[ $'\n'$expirable$'\n' != *$'\n'$generation$'\n'* && -d $GENERATIONS/$generation/backup ]]; then
      echo "$generation"
    fi
  done
}

# release DIRECTORY: deletes the files that the nodes have deleted too.
release() {
  [ ! -d "$1" ] || find "$1" \( -type f -links 1 -o -type d -empty \) -delete
}

# A full backup needs the WAL that was written while it ran, which is in the generation before its own.
release_old_files() {
  local generation
  for generation in $(followed_before $((now - KEEP_SECONDS)) 1); do
    release "$GENERATIONS/$generation/backup" || return
  done
  for generation in $(followed_before $((now - KEEP_SECONDS)) 2); do
    release "$GENERATIONS/$generation" || return
  done
}
