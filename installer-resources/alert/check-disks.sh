# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Disk space, the growth of a new file system, and differences between the two data disks.

readonly WARNING_PERCENT=85 URGENT_PERCENT=95
readonly FORECAST_DAYS=14 NEAR_FORECAST_DAYS=7
readonly SAMPLE_SECONDS=$((6 * HOUR)) KEPT_SAMPLES=28

# Arguments: the file with the samples, the blocks in use.
sample_usage() {
  local last=0
  [ ! -s "$1" ] || read -r last _ < <(tail -n 1 "$1")
  ((now - last >= SAMPLE_SECONDS || now < last)) || return 0
  { tail -n "$KEPT_SAMPLES" "$1"; echo "$now $2"; } >"$1.new" 2>/dev/null && mv "$1.new" "$1"
}

# Prints the growth in blocks per day: the slower of the last day and the last week, because one import is no trend.
daily_growth() {
  local time before week='' day=0
  [ ! -s "$1" ] || while read -r time before; do
    ((now - time >= DAY && now - time < WEEK + DAY)) || continue
    day=$((($2 - before) * DAY / (now - time)))
    week=${week:-$day}
  done <"$1"
  echo $((${week:-0} < day ? ${week:-0} : day))
}

# Arguments: a name, the directory. A test restore fills a disk for a while, which counts only if it is nearly full.
check_space() {
  local problem=disk:$1 directory=$2 samples=$STATE_DIRECTORY/used-$1 size free available used percent growth days
  local full="alerts.disk"
  [ "$1" != data ] || full="alerts.data"
  read -r size free available < <(stat -f -c '%b %f %a' "$directory") || return 0
  used=$((size - free))
  percent=$((100 * used / (used + available)))
  if ((percent >= URGENT_PERCENT)); then
    report "$problem" "$URGENT" "$full" "$NODE" "$directory" "$percent"
    return
  fi
  [[ $directory == "$MOUNT" && ! -d $MOUNT/futago-scratch/drill ]] || ! test_restore_is_running || return 0
  sample_usage "$samples" "$used" 2>/dev/null
  growth=$(daily_growth "$samples" "$used")
  days=$((growth > 0 ? available / growth : FORECAST_DAYS))
  if ((percent >= WARNING_PERCENT)); then
    report "$problem" "$TODAY" "$full" "$NODE" "$directory" "$percent"
  elif ((days < NEAR_FORECAST_DAYS)); then
    report "$problem" "$TODAY" "alerts.fills" "$NODE" "$directory" $((days + 1))
  elif ((days < FORECAST_DAYS)); then
    report "$problem" "$THIS_WEEK" "alerts.fills" "$NODE" "$directory" $((days + 1))
  else
    report_ok "$problem"
  fi
}

# The file "growth" holds the size of a growing file system, and the uptime since which it should have changed.
check_growth() {
  local total previous='' since=$uptime
  is_growing "$MOUNT" || { report_ok disk:growth && return; }
  total=$(total_bytes "$MOUNT") || return 0
  [ ! -s growth ] || read -r previous since <growth
  read_drbd_state
  [ "$total" = "$previous" ] && is_mirroring || since=$uptime
  write_file growth "$total $since"
  if ((uptime - since > HOUR)); then
    report disk:growth "$TODAY" "storage.growth-stalled" $((total >> 30)) "$NODE" "$DEVICE"
  else
    report_ok disk:growth
  fi
}

check_data_disk() {
  local blocks kib
  if blocks=$(stat -f -c '%a * %S' "$MOUNT") && [[ $blocks == *' * '* ]] && ((blocks < FULL_BYTES)); then
    report disk:full "$URGENT" "storage.full" "$((blocks >> 20)) MiB"
  else
    report_ok disk:full
    check_space data "$MOUNT"
  fi
  check_growth
  [ -x "$STORAGE_PROGRAM" ] && kib=$("$STORAGE_PROGRAM" differences) && [[ $kib =~ ^[0-9]+$ ]] || return 0
  if ((kib > 0)); then
    report disk:differences "$TODAY" "storage.differs" "$kib"
  else
    report_ok disk:differences
  fi
}

check_data() {
  check_space "root-$NODE" /
  [ "$(stat -f -c %i /)" = "$(stat -f -c %i /var/lib)" ] || check_space "var-$NODE" /var/lib
  ! data_is_mounted || check_data_disk
  check_backups
}
