# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# shellcheck disable=SC2154 # futago-backup.sh sets the paths.
# Starts the temporary servers in their sandbox. Only the launcher runs as root.

readonly LAUNCHER_ANSWERS=7 LAUNCHER_REQUESTS=8

# launch_servers PATH ARCHIVE_MODE: each line of standard input names the directory to which that path leads. The answer
# is the process ID of a new server in it, or an error.
launch_servers() {
  local directory answer
  while read -r directory; do
    [ "$directory" = "$mount/futago-scratch/${1##*/}" ] || directory=$1
    answer=$(run_in_sandbox "$directory" '' "$self" serve "$directory" "$2" 2>&1 </dev/null)
    echo "${answer//$'\n'/ }"
  done
}

# with_sandbox DIRECTORY ARCHIVE_MODE VERB [ARGUMENT...]: runs the verb as postgres.
with_sandbox() {
  prepare_scratch "$mount"
  coproc LAUNCHER { launch_servers "$1" "$2"; }
  # Opened again, because bash closes a coprocess's descriptors, and duplicates of them, in the programs it starts.
  exec 7<"/dev/fd/${LAUNCHER[0]}" 8>"/dev/fd/${LAUNCHER[1]}"
  HOME=$own exec setpriv --reuid postgres --regid postgres --init-groups "$self" "${@:3}"
}

# Has the launcher start the server. Sets server_pid.
start_sandboxed_server() {
  echo "$into" >&"$LAUNCHER_REQUESTS"
  read -r -t 300 -u "$LAUNCHER_ANSWERS" server_pid
  [[ ${server_pid:-} =~ ^[0-9]+$ ]] || fail_with sandbox "${server_pid:-no answer}"
}

# serve DIRECTORY ARCHIVE_MODE, inside the sandbox: starts the server and prints its process ID.
do_serve() {
  local directory=$1 location number=0 options
  cd "$directory" || exit
  while IFS= read -r location; do
    number=$((number + 1))
    mkdir -p "$directory/tablespaces/later-$number" "$(dirname "$location")" || exit
    ln -sT "$directory/tablespaces/later-$number" "$location" || exit
  done <"$directory/later-tablespaces"
  # shellcheck disable=SC2046 # Each recorded setting is a word.
  read -r -a options <<<"$(private_server_options "$(<"$directory/data/PG_VERSION")" "$directory" "$port" \
    "config_file=$directory/postgresql.conf" "data_directory=$directory/data" "hba_file=$directory/hba" ident_file=/dev/null \
    "archive_mode=$2" hot_standby=off default_transaction_read_only=on max_wal_size=128MB log_timezone=UTC \
    $(recorded_settings "$directory/data"))"
  # A copy on the system disk is never started again. On the data disk, unwritten pages would delay a switchover.
  [[ $directory == "$mount"/* ]] || options+=(-c fsync=off -c full_page_writes=off)
  # A drill yields to the clients. A restore is urgent, and on a busy node it would take many times as long.
  [ "${directory##*/}" != drill ] || renice -n 10 $$ >/dev/null
  # Nothing waits for the server here, because the caller must answer WAL requests during the start.
  setsid postgres -D "$directory/data" "${options[@]}" >>"$directory/log" 2>&1 </dev/null &
  echo $!
}

# fetch DIRECTORY NAME PATH, inside the sandbox: PostgreSQL's restore_command, answered by answer_wal_request.
# PostgreSQL takes any status up to 125 for the end of the archive, so an unreachable repository must give more.
do_fetch() {
  local status
  # Only the processes in the directory are killed with the server; see scratch.sh.
  cd "$1" || exit 255
  echo "$2" 1<>"$1/requests"
  read -r -t 3600 status <>"$1/replies" || exit 255
  case $status in
    0) mv "$1/fetched" "$1/data/$3" || exit 255 ;;
    1) exit 1 ;;
    *) exit 255 ;;
  esac
}
