# shellcheck shell=bash disable=SC2154
# Written by Futago. To undo: futago remove.
# The status file, which the nodes read through the repository. Its lines are:
#   copied TIME    when the last complete copy began, or 0
#   due TIME       the copy is overdue after that time
#   rotate TIME    the owner should have exchanged the disk by then
#   error TEXT     why the last attempt failed

readonly STATUS=$VAULT/offsite STATUS_BYTES=1024
readonly SERVER_PATIENCE_SECONDS=$((36 * 3600)) DISK_PATIENCE_SECONDS=$((8 * DAY)) ROTATION_SECONDS=$((35 * DAY))

# overwrite FILE TEXT: one write in place, which also works on a full disk. The last line is padding.
overwrite() {
  printf "%-${STATUS_BYTES}s\n" "$2"$'\n' 1<>"$1"
}

# The disk counts as exchanged if it has another ID, or was away in between.
record_copy() {
  local disk='' since=$now
  [ ! -s "$STATE/disk" ] || read -r disk since <"$STATE/disk"
  [ "$disk" = "${disk_id:--}" ] || since=$now
  overwrite "$STATE/disk" "${disk_id:--} $since" && overwrite "$STATE/copied" "$now"
}

print_status() {
  local copied=0 patience=$SERVER_PATIENCE_SECONDS disk=- since
  [ ! -s "$STATE/copied" ] || read -r copied <"$STATE/copied"
  [ "$KIND" != disk ] || patience=$DISK_PATIENCE_SECONDS
  since=$copied
  ((copied > 0)) || since=$(stat -c %Y "$STATE/destination")
  printf 'copied %s\ndue %s\n' "$copied" $((since + patience))
  [ ! -s "$STATE/disk" ] || read -r disk since <"$STATE/disk"
  [ "$disk" = - ] || echo "rotate $((since + ROTATION_SECONDS))"
  [ -z "$1" ] || echo "error ${1:0:400}"
}

# publish_status [ERROR]
publish_status() {
  [[ ${1:-} != '[no-disk]'* ]] || overwrite "$STATE/disk" '- 0'
  [ ! -d "$VAULT" ] || { overwrite "$STATUS" "$(print_status "${1:-}")" && chmod 644 "$STATUS"; }
}
