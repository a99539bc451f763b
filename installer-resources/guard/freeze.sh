# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Thaws a file system that a backup has frozen (fsfreeze(8)) and has not thawed. This runs in its own process and
# writes only to /run, because Pacemaker and the journal can hang while the root file system is frozen.

readonly FREEZE_ROUND_SECONDS=5
# Ends before the watchdogs of systemd's own services (180 s) and the timeouts of Pacemaker's monitors (300 s).
readonly FREEZE_LIMIT_SECONDS=150
# These actions time out after 60 s or more, and a failed stop costs a reboot.
readonly URGENT_ACTIONS='/resource\.d/[a-z]+/(pgsql stop|(drbd|Filesystem|IPaddr2) (start|stop|promote|demote|notify))$'
readonly ACTION_LIMIT_SECONDS=20
# File systems that are thawed within this time are reported together.
readonly SAME_THAW_SECONDS=60
# Each of these can be a file system of its own.
readonly SYSTEM_DIRECTORIES=(/ /boot /tmp /usr /var/lib /var/log /var/log/audit /var/tmp)

freeze_watcher=
# The mount points, with the data disk last; and the one that holds the disk image, if there is an image.
file_systems=()
image_file_system=
# By mount point: the process IDs of its probe and its thaw, and for how long that probe has been blocked.
declare -A freeze_probes=() thaw_jobs=() blocked_seconds=()
action_seconds=0

is_alive() {
  [ -n "$1" ] && [ -e "/proc/$1" ]
}

find_file_systems() {
  [ -z "$DISK_IMAGE" ] || image_file_system=$(stat -L -c %m "$DISK_IMAGE")
  mapfile -t file_systems < <(stat -L -c %m "${SYSTEM_DIRECTORIES[@]}" ${DISK_IMAGE:+"$DISK_IMAGE"} 2>/dev/null | sort -u)
  file_systems+=("$MOUNT")
}

# Linux waits for a thaw before it looks up the name to remove. Otherwise, the probe fails at once, with no write and
# no open file. Any thaw ends it, so short freezes do not add up. Arguments: the mount point, the seconds that passed.
probe_file_system() {
  if [ "$1" = "$MOUNT" ] && ! data_is_mounted; then
    blocked_seconds[$1]=0
  elif is_alive "${freeze_probes[$1]:-}"; then
    blocked_seconds[$1]=$((${blocked_seconds[$1]} + $2))
  else
    blocked_seconds[$1]=0
    rmdir "$1/.futago-freeze-probe" >/dev/null 2>&1 &
    freeze_probes[$1]=$!
  fi
}

urgent_action_is_running() {
  timeout -s KILL 3 pgrep -f "$URGENT_ACTIONS" >/dev/null 2>&1
}

is_overdue() {
  local seconds=${blocked_seconds[$1]}
  ((seconds >= FREEZE_LIMIT_SECONDS || (seconds >= ACTION_LIMIT_SECONDS && action_seconds >= ACTION_LIMIT_SECONDS)))
}

# Thawing the data disk writes to it, which waits for the file system that holds its image.
needs_thaw() {
  is_overdue "$1" || { [[ $1 == "$image_file_system" && ${blocked_seconds[$1]} != 0 ]] && is_overdue "$MOUNT"; }
}

# For futago-health: the Unix time, the uptime and the mount points. Argument: a mount point.
record_thaw() {
  local file=$RUN_DIRECTORY/thawed time began thawed
  read_uptime
  {
    flock 9
    if [ -s "$file" ] && read -r time began thawed <"$file" && ((uptime - began < SAME_THAW_SECONDS)); then
      echo "$time $began $thawed, $1" >"$file.new"
    else
      printf '%(%s)T %s %s\n' -1 "$uptime" "$1" >"$file.new"
    fi
    mv "$file.new" "$file"
  } 9>"$file.lock"
}

# A hanging disk can block the probe too. The thaw then fails, so only its success proves a freeze.
thaw() {
  local error
  if error=$(fsfreeze --unfreeze "$1" 2>&1); then
    record_thaw "$1"
    log "Thawed $1, which had been frozen for at least ${blocked_seconds[$1]} s"
  elif [[ $error != *'Invalid argument'* ]]; then
    log "Could not thaw $1 ($error); run: fsfreeze --unfreeze $1"
  fi
}

# A probe that is still blocked well after the limit waits for something else.
might_be_frozen() {
  local seconds=${blocked_seconds[$1]}
  ((seconds > 0 && seconds < FREEZE_LIMIT_SECONDS + 4 * FREEZE_ROUND_SECONDS))
}

# Keeps the main loop from being restarted, and from taking a frozen disk image for a hung disk.
tolerate_freeze() {
  [ "$1" != "$image_file_system" ] || note_event image-frozen
  if [ -n "${NOTIFY_SOCKET:-}" ]; then systemd-notify WATCHDOG=1 & fi
}

disk_image_is_frozen() {
  happened_within image-frozen $((2 * FREEZE_ROUND_SECONDS + 1))
}

# Argument: the seconds since the last call. Each thaw has its own process, so one that hangs holds up no other.
check_freezes() {
  local file_system
  for file_system in "${file_systems[@]}"; do
    probe_file_system "$file_system" "$1"
    ! might_be_frozen "$file_system" || tolerate_freeze "$file_system"
  done
  if [[ ${blocked_seconds[*]} == *[1-9]* ]] && urgent_action_is_running; then
    action_seconds=$((action_seconds + $1))
  else
    action_seconds=0
  fi
  for file_system in "${file_systems[@]}"; do
    if needs_thaw "$file_system" && ! is_alive "${thaw_jobs[$file_system]:-}"; then
      thaw "$file_system" &
      thaw_jobs[$file_system]=$!
    fi
  done
}

# The time that a virtual machine was paused for its snapshot hardly counts.
watch_freezes() {
  local previous=0 elapsed longest=$((2 * FREEZE_ROUND_SECONDS))
  find_file_systems
  while true; do
    read_uptime
    elapsed=$((uptime - previous)) previous=$uptime
    check_freezes $((elapsed < longest ? elapsed : longest))
    pause "$FREEZE_ROUND_SECONDS"
  done
}

keep_watching_freezes() {
  ! is_alive "$freeze_watcher" || return 0
  watch_freezes &
  freeze_watcher=$!
}
