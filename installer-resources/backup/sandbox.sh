# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# The sandbox of a temporary server. WAL contains absolute paths, so a server that replays it would write into the
# live tablespaces. In the sandbox it sees the system's programs read-only and its own directory, and has no network.

readonly SANDBOX_MOUNT_POINT=/run/futago-backup.sandbox
readonly SANDBOX_PIDS=7 SANDBOX_REQUESTS=8

# Prints the directories with the system's programs, parents first. A bind mount shows only one file system, so those
# that are mounted below them are listed too, and so are the places that links lead to.
system_paths() {
  local target
  {
    printf '%s\n' /usr /etc /bin /sbin /lib /lib64
    realpath "${self%/*}" "${BASH_SOURCE[0]%/*}" "$(dirname "$(realpath "$(command -v postgres)")")/.."
    findmnt --raw --noheadings --output TARGET | grep -E '^/(usr|etc|bin|sbin|lib|lib64)/' | while read -r target; do
      printf '%b\n' "$target"
    done
  } | sort -u
}

# Runs as root in new namespaces, without the rest of this program.
# Arguments: mount point, the server's directory, the replicated disk, the system paths, the command to run as postgres.
enter_sandbox() {
  local root=$1 directory=$2 disk=$3 paths=$4 path
  set -e
  umask 0
  mount -t tmpfs -o mode=1777,size=16m,nosuid futago-sandbox "$root"
  cd "$root"
  mkdir -p dev/shm tmp host proc
  mount -t tmpfs -o mode=1777,nosuid futago-sandbox dev/shm
  while IFS= read -r path; do
    if [ "$path" = "$disk" ]; then
      mount -t tmpfs -o mode=1777,size=1m,nosuid futago-sandbox ".$path"
    elif [[ $path == / || $path == "$disk"/* ]]; then
      continue
    elif [ -L "$path" ]; then
      cp --no-dereference "$path" ".$path"
    elif [ -e "$path" ]; then
      [ -e ".$path" ] || mkdir -p ".$path"
      # A file system further down, such as a user's FUSE mount, may refuse. The server reports it if it needs that one.
      mount --bind -o ro "$path" ".$path" 2>/dev/null || [[ $path == /*/* ]]
    fi
  done <<<"$paths"
  mkdir -p ".$directory"
  for path in /dev/null /dev/zero /dev/urandom; do
    touch ".$path"
    mount --bind "$path" ".$path"
  done
  mount --bind "$directory" ".$directory"
  # postgres could have replaced the directory with a link to someone else's.
  [ "$(stat -c %U ".$directory")" = postgres ]
  # Only umount needs /proc, through which the server could reach the live one's files.
  mount -t proc proc proc
  pivot_root . host
  # A namespace that kept the replicated disk mounted would block a failover.
  umount --lazy --no-mtab --no-canonicalize /host /proc
  exec setpriv --reuid postgres --regid postgres --init-groups --no-new-privs "${@:5}"
}

# Starts a server for each line of standard input, and answers with its process ID or an error.
launch_servers() {
  local directory=$1 archive_mode=$2 answer
  while read -r _; do
    answer=$(unshare --mount --net --ipc --propagation private bash -c "$(declare -f enter_sandbox); enter_sandbox \"\$@\"" \
      sandbox "$SANDBOX_MOUNT_POINT" "$directory" "$mount" "$(system_paths)" \
      "$self" serve "$directory" "$archive_mode" 2>&1 </dev/null)
    echo "${answer//$'\n'/ }"
  done
}

# with_sandbox DIRECTORY ARCHIVE_MODE VERB [ARGUMENT...]: runs the verb as postgres. Only the launcher stays root.
with_sandbox() {
  mkdir -p "$SANDBOX_MOUNT_POINT" || exit
  coproc LAUNCHER { launch_servers "$1" "$2"; }
  # Opened again, because bash closes a coprocess's descriptors, and duplicates of them, in the programs it starts.
  exec 7<"/dev/fd/${LAUNCHER[0]}" 8>"/dev/fd/${LAUNCHER[1]}"
  HOME=$own exec setpriv --reuid postgres --regid postgres --init-groups "$self" "${@:3}"
}

# Has the launcher start the server. Sets server_pid.
start_sandboxed_server() {
  echo start >&"$SANDBOX_REQUESTS"
  read -r -t 300 -u "$SANDBOX_PIDS" server_pid
  [[ ${server_pid:-} =~ ^[0-9]+$ ]] || fail_with sandbox "${server_pid:-no answer}"
}

# serve DIRECTORY ARCHIVE_MODE, inside the sandbox: starts the server and prints its process ID.
do_serve() {
  local directory=$1 location number=0 setting options=()
  while IFS= read -r location; do
    number=$((number + 1))
    mkdir -p "$directory/tablespaces/later-$number" "$(dirname "$location")" || exit
    ln -sT "$directory/tablespaces/later-$number" "$location" || exit
  done <"$directory/later-tablespaces"
  # Without worker processes, neither subscriptions nor the jobs of preloaded extensions run.
  for setting in "config_file=$directory/postgresql.conf" "data_directory=$directory/data" "hba_file=$directory/hba" \
    ident_file=/dev/null "unix_socket_directories=$directory" "port=$port" listen_addresses= "archive_mode=$2" \
    hot_standby=off max_worker_processes=0 max_logical_replication_workers=0 autovacuum=off \
    default_transaction_read_only=on shared_buffers=64MB huge_pages=off max_wal_size=128MB log_timezone=UTC \
    log_line_prefix= lc_messages=C $(recorded_settings "$directory/data"); do
    options+=(-c "$setting")
  done
  setsid nice postgres -D "$directory/data" "${options[@]}" >>"$directory/log" 2>&1 </dev/null &
  echo $!
}

# fetch DIRECTORY NAME PATH, inside the sandbox: PostgreSQL's restore_command, answered by answer_wal_request.
# PostgreSQL takes any status up to 125 for the end of the archive, so an unreachable repository must give more.
do_fetch() {
  local status
  echo "$2" 1<>"$1/requests"
  read -r -t 3600 status <>"$1/replies" || exit 255
  case $status in
    0) mv "$1/fetched" "$1/data/$3" || exit 255 ;;
    1) exit 1 ;;
    *) exit 255 ;;
  esac
}
