# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# The log that "futago history" reads; docs/dev/formats.md describes it. It is kept in memory and copied to the disk in
# the background, so that a full or hanging system disk does not stop the check.

readonly HISTORY=$RUN_DIRECTORY/history SAVED_HISTORY=$STATE_DIRECTORY/history
# Holds the time and the boot ID. After a crash it shows since when the node was off.
readonly LAST_SEEN=$STATE_DIRECTORY/last-seen
readonly SAVE_SECONDS=60
readonly MAX_LINES=10000 KEPT_LINES=8000

next_save=0

# Arguments: how many seconds ago it happened, then the words.
record() {
  local now
  printf -v now '%(%s)T' -1
  echo "$((now - $1)) ${*:2}" >>"$HISTORY"
  next_save=0
}

boot_id() {
  cat /proc/sys/kernel/random/boot_id
}

open_history() {
  local seen boot
  read_uptime
  [ -e "$HISTORY" ] || cp "$SAVED_HISTORY" "$HISTORY" 2>/dev/null || : >"$HISTORY"
  { read -r seen boot <"$LAST_SEEN"; } 2>/dev/null && [[ $seen =~ ^[0-9]+$ ]] || return 0
  if [ "$boot" = "$(boot_id)" ]; then
    echo "$seen unobserved" >>"$HISTORY"
  else
    echo "$seen off" >>"$HISTORY"
  fi
}

# Writes standard input to a file, completely or not at all.
replace_file() {
  cat >"$1.new" && sync -d "$1.new" && mv "$1.new" "$1"
}

save_history() {
  {
    flock --wait 5 9 || return 0
    mkdir -p "$STATE_DIRECTORY"
    cmp -s "$HISTORY" "$SAVED_HISTORY" || replace_file "$SAVED_HISTORY" <"$HISTORY"
    printf '%(%s)T %s\n' -1 "$(boot_id)" | replace_file "$LAST_SEEN"
  } 9>"$HISTORY.lock" 2>/dev/null
}

save_history_if_due() {
  ((uptime >= next_save)) || return 0
  next_save=$((uptime + SAVE_SECONDS))
  if (($(wc -l <"$HISTORY") > MAX_LINES)); then
    tail -n "$KEPT_LINES" "$HISTORY" >"$HISTORY.new" && mv "$HISTORY.new" "$HISTORY"
  fi
  save_history &
}
