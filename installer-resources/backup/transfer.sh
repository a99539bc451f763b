# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# shellcheck disable=SC2154 # futago-backup.sh sets the paths.
# Runs pgBackRest's backups and restores. They have no deadline, and fail only when they stop progressing.

# pgBackRest reports only whole files, of up to 1 GB each.
TRANSFER_STALL_SECONDS=$((4 * 3600))

# Half of the processors, but from 2 to 4.
process_count() {
  local processors
  processors=$(nproc)
  echo $((processors == 1 ? 1 : processors < 4 ? 2 : processors > 8 ? 4 : processors / 2))
}

# "futago apply" creates the file once both nodes can read such backups. It stays after a move to SFTP, where restoring
# them would take a new connection for every few hundred tables; see transfer_restore.
uses_block_increments() {
  [ -e "$settings/block-incremental" ] && [ "$(configured type)" != sftp ]
}

# kill_descendants PID: spares the caller.
kill_descendants() {
  local child
  for child in $(pgrep -P "$1"); do
    [ "$child" != "$BASHPID" ] || continue
    kill -STOP "$child" 2>/dev/null
    kill_descendants "$child"
    kill -KILL "$child" 2>/dev/null
  done
}

# report_progress PID SECONDS: reads percentages. If none comes for that long, kills what that process has started.
report_progress() {
  local percent last='' status
  while read -r -t "$2" percent; status=$?; ((status == 0)); do
    [ "${percent%.*}" = "$last" ] || echo "progress:${percent%.*}"
    last=${percent%.*}
  done
  ((status > 128)) || return 0
  echo "ERROR: timeout after $2 s without progress" >&2
  kill_descendants "$1"
  return 1
}

run_with_progress() {
  local parent=$BASHPID
  do_pgbackrest --log-level-console=detail "$@" |
    { grep --text --line-buffered --only-matching -E '[0-9]+\.[0-9]+%\)' || true; } |
    report_progress "$parent" "$TRANSFER_STALL_SECONDS"
}

# transfer backup|restore|expire [OPTION...]: leaves pgBackRest's error in $said.
transfer() {
  # shellcheck disable=SC2034 # The callers read it.
  { said=$(run_with_progress "$@" 2>&1 >&3); } 3>&1
}

# transfer_restore DIRECTORY [OPTION...]: DIRECTORY contains all that is restored. pgBackRest never closes the files that
# it restores from an SFTP server, which typically allows 1,024 per connection. The restore therefore resumes on new
# connections, for as long as that adds files.
transfer_restore() {
  local resume=() files files_before=0
  until transfer restore "${@:2}" "${resume[@]}"; do
    [[ $said == *'for read: libssh2 error [-31]'* ]] || return
    files=$(find "$1/" -type f | wc -l)
    ((files > files_before)) || return
    files_before=$files resume=(--delta)
  done
}
