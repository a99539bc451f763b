# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# shellcheck disable=SC2154 # futago-backup.sh sets the paths.
# Backups after one that a wrong clock has dated in the future. pgBackRest names a backup by the local time, and
# refuses a name that is not later than all others. Names therefore stay ahead until the time has caught up.

readonly CLOCK_AGREEMENT_SECONDS=600

# Whether the repository, which has its own clock, has just dated a segment as this node would. Needs the catalog.
is_clock_confirmed() {
  local time
  time=$(archived_segments | awk -v last="$(last_archived_segment)" '$1 == last "" { print $2 }') && [ -n "$time" ] &&
    ((($(now) - time) / CLOCK_AGREEMENT_SECONDS == 0))
}

# write_time_zone PATH SECONDS: a zone that far ahead of UTC, in the format of RFC 8536. TZ itself allows only a day.
write_time_zone() {
  local offset
  printf -v offset '\\x%02x' $(($2 >> 24 & 255)) $(($2 >> 16 & 255)) $(($2 >> 8 & 255)) $(($2 & 255))
  { printf TZif && head -c 32 /dev/zero && printf '\0\0\0\1\0\0\0\4%b\0\0UTC\0' "$offset"; } >"$1"
}

# transfer_backup OPTION...: leaves pgBackRest's error in $said.
transfer_backup() {
  local pattern="not later than latest backup label '([0-9FDI_-]+)'" stamp ahead label_zone
  transfer backup "$@" && return
  [[ $said =~ $pattern ]] || return 1
  stamp=$(tr _ '\n' <<<"${BASH_REMATCH[1]}" | sort | tail -n 1)
  ahead=$(($(date -u -d "${stamp:0:8} ${stamp:9:2}:${stamp:11:2}:${stamp:13:2}" +%s) - $(now) + 1))
  ((ahead < 2 ** 31)) && is_clock_confirmed || return 1
  label_zone=$own/label-zone
  write_time_zone "$label_zone" "$ahead" || exit
  local backrest=(env "TZ=:$label_zone" "${backrest[@]:2}")
  transfer backup "$@"
}

# A gap that ends in the future would stay open until then. Call it before the backup that closes it.
end_future_gaps() {
  local file from to cause time
  time=$(now)
  for file in "$notes"/gap-*; do
    read -r _ from to cause <"$file"
    ((to > time)) || continue
    is_clock_confirmed || return 0
    ((from < time)) || from=$((time - 1))
    note "$file" gap "$from" "$time" "$cause"
  done
}
