# shellcheck shell=bash disable=SC2154
# Written by Futago. To undo: futago remove.
# The status file, which the nodes read through the repository. Its lines are:
#   checked TIME         the last complete pass
#   attempt TIME         when protected files were last deleted or changed, for a week
#   tight FREE NEEDED    the disk's free bytes, if they will not last for four weeks

readonly FREE_SPACE=$VAULT/free-space FORECAST_WEEKS=4
readonly MINIMUM_FREE_BYTES=$((256 << 20))

# record_free_space BYTES: keeps one line of TIME and BYTES per day.
record_free_space() {
  local last
  touch "$FREE_SPACE" && last=$(awk 'END { print $1 }' "$FREE_SPACE") || return
  ((now - last >= DAY || now < last)) || return 0
  { tail -n 20 "$FREE_SPACE" && echo "$now $1"; } >"$FREE_SPACE.new" && mv "$FREE_SPACE.new" "$FREE_SPACE"
}

# weekly_growth FREE: prints the smaller growth of the last two weeks, so that one import is not taken for a trend.
weekly_growth() {
  awk -v free="$1" -v one=$((now - WEEK)) -v two=$((now - 2 * WEEK)) '
    $1 <= one + 0 { last_week = $2 }
    $1 <= two + 0 { week_before = $2 }
    END {
      growth = last_week - free
      if (week_before - last_week < growth) growth = week_before - last_week
      printf "%.0f\n", (growth > 0 ? growth : 0)
    }' "$FREE_SPACE"
}

last_full_backup_bytes() {
  local backups
  backups=("$GENERATIONS/$(list_generations | tail -n 1)/backup/$CLUSTER"/*F)
  if ((${#backups[@]} == 0)); then echo 0; else du -sb "${backups[-1]}" | cut -f 1; fi
}

# The free space falls by a full backup before the nodes expire the oldest one.
print_room() {
  local free needed
  free=$(($(stat -f -c '%a * %S' .)))
  record_free_space "$free"
  needed=$((MINIMUM_FREE_BYTES + $(last_full_backup_bytes) + FORECAST_WEEKS * $(weekly_growth "$free")))
  ((free >= needed)) || echo "tight $free $needed"
}

print_status() {
  local attempt
  [ ! -e "$CHECKED" ] || stat -c 'checked %Y' "$CHECKED"
  read -r attempt <"$ATTEMPT"
  ((now - attempt > WEEK)) || echo "attempt $attempt"
  print_room
}

publish_status() {
  overwrite "$VAULT/status" "$(print_status)"
}
