# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Scratch directories, which hold temporary copies of a database. Needs space.sh.
# Each has a fixed path on the system disk. That path is a link if the files are in futago-scratch on the data disk.
# Every process that uses one has its working directory in it. This is how the resource agent finds the processes to
# kill before a failover, and how futago-storage finds the directories that are abandoned.

# prepare_scratch MOUNT: as root. On a full data disk this fails, and only the system disk remains.
prepare_scratch() {
  [[ $(</proc/mounts) != *" $1 "* ]] || [ -d "$1/futago-scratch" ] ||
    install -d -m 700 -o postgres -g postgres "$1/futago-scratch" 2>/dev/null || :
}

# prefers_data_disk PATH MOUNT BYTES: its room counts half, because what is loaded from the copy needs it too.
prefers_data_disk() {
  local system data
  [ -d "$2/futago-scratch" ] && data=$(room_bytes "$2") && system=$(room_bytes "${1%/*}") || return
  ((data > 2 * system || (data > system && system < $3)))
}

# create_scratch PATH MOUNT BYTES: prints the new directory, on the disk that suits this size best.
create_scratch() {
  local directory=$1
  if prefers_data_disk "$@"; then
    directory=$2/futago-scratch/${1##*/}
    delete_scratch "$directory" && ln -sT "$directory" "$1" || return
  fi
  mkdir "$directory" && echo "$directory"
}

# processes_in DIRECTORY: the path must contain no link.
processes_in() {
  local links
  links=$(find /proc/[0-9]*/cwd -maxdepth 0 \( -lname "$1" -o -lname "$1/*" \) 2>/dev/null)
  [ -z "$links" ] || echo "${links//[\/a-z]/}"
}

# kill_processes_in DIRECTORY [SECONDS]: fails if one is left after that time.
kill_processes_in() {
  local pids round
  for ((round = 0; round < 10 * ${2:-120}; round++)); do
    mapfile -t pids < <(processes_in "$1")
    ((${#pids[@]} > 0)) || return 0
    # They are stopped first, so that none takes the end of another for an error in the data.
    kill -STOP "${pids[@]}" 2>/dev/null
    kill -KILL "${pids[@]}" 2>/dev/null
    sleep 0.1
  done
  return 1
}

# stop_scratch PATH: as postgres. Kills the processes, and keeps the files.
stop_scratch() {
  local directory
  [ -d "$1" ] || return 0
  directory=$(realpath "$1") && kill_processes_in "$directory"
}

# delete_scratch PATH: as postgres, from outside of it.
delete_scratch() {
  local directory
  if [ -d "$1" ]; then
    directory=$(realpath "$1") && kill_processes_in "$directory" &&
      (cd "$directory" && find . -xdev -mindepth 1 -delete) && rmdir "$directory" || return
  fi
  rm -f "$1"
}
