# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# shellcheck disable=SC2154 # futago-backup.sh sets the paths.
# Watches the work on a temporary copy from outside of its scratch directory.

# A restore is urgent, and a drill can take hours. The timer repeats the drill later.
lock_for_restore() {
  alone restore stop_scratch "$own/drill"
}

# stop_at_floor PATH PID: succeeds only if it has stopped the work.
stop_at_floor() {
  await_floor "$1/" "$2" || return
  trap '' TERM
  stop_scratch "$1"
  return 0
}

# supervise PATH COMMAND...: runs it in a subshell. If that is killed, sets interruption to no-room or not-here.
supervise() {
  local supervisor=$BASHPID watcher worker status
  interruption=
  stop_at_floor "$1" "$supervisor" &>/dev/null 3>&- 7<&- 8>&- 9>&- &
  watcher=$!
  ("${@:2}") &
  worker=$!
  trap 'kill "$worker"; wait "$worker"; exit 1' HUP INT TERM
  wait "$worker" 2>/dev/null
  status=$?
  kill "$watcher" 2>/dev/null
  if wait "$watcher" 2>/dev/null; then
    interruption=no-room status=1
  elif ((status == 137 || status == 143)); then
    interruption=not-here
    stop_scratch "$1"
  fi
  return "$status"
}

# make_copy PATH COMMAND...: deletes the copy afterward, unless the command has marked it as ready.
make_copy() {
  copy_path=$1 into=$1
  # What an interrupted attempt has left must not count against this one.
  remove_copy "$own/drill" || exit
  [ -e "$copy_path/ready" ] || remove_copy "$copy_path" || exit
  trap '[ -e "$copy_path/ready" ] || remove_copy "$copy_path"' EXIT
  supervise "$@" && return
  [ -n "$interruption" ] || exit 1
  # Pacemaker is about to unmount the data disk. futago-storage deletes the files wherever it is mounted next.
  [[ $interruption != not-here || ($copy_path == "$own"/* && ! -L $copy_path) ]] || trap - EXIT
  fail_with "$interruption" "$(realpath -m "$copy_path")"
}

# remove_copy PATH
remove_copy() {
  cd / && rm -f "$1/ready" && delete_scratch "$1"
}
