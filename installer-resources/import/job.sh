# shellcheck shell=bash
# The job that does the long work. It is detached from the SSH connection, and undoes its own changes if it fails.
# Its files are on the system disk, so that it never keeps the data disk from being unmounted.

readonly SOURCE_TIMEOUT_SECONDS=600 ARCHIVE_TIMEOUT_SECONDS=600 ARCHIVE_BACKLOG_SEGMENTS=4
# The job's own files are small, and must only not fail halfway.
readonly JOB_FILES_BYTES=$((32 * 1024 * 1024))
readonly AS_POSTGRES=(setpriv --reuid postgres --regid postgres --init-groups)

is_running() {
  is_job_running "$job_directory"
}

delete_local_files() {
  delete_scratch "$scratch"
  find "$work" "$status" -mindepth 1 -delete
}

# Runs as root.
do_start() {
  read_job
  "${AS_POSTGRES[@]}" bash "$self" reset || exit
  is_mounted || fail_with no-database
  [ "$mode" != move ] || [ -d "$records" ] || install -d -m 700 -o postgres -g postgres "$records" || exit
  install -d -m 750 -g postgres "$job_directory" "$sandbox_job" || exit
  [ "$mode" != stage ] || start_job "$sandbox_job" bash "$self" sandbox <<<"$job" || fail_with sandbox
  start_job "$job_directory" "${AS_POSTGRES[@]}" bash "$self" run <<<"$job"
  while [ ! -e "$status/pid" ] && is_running; do sleep 0.1; done
  [ -e "$status/pid" ] || fail_with not-started "$(summary_of "$job_directory/log")"
}

do_reset() {
  ! is_running || fail_with busy
  find "$work" "$status" -mindepth 1 -maxdepth 1 ! -name scratch -exec rm -rf {} +
}

# Prints the progress, and succeeds once the job has ended.
do_poll() {
  is_running || return 0
  printf 'progress:%s' "$(cat "$status/progress" 2>/dev/null)"
  return 1
}

do_outcome() {
  [ ! -e "$status/results" ] || cat "$status/results"
  [ ! -e "$status/succeeded" ] || { rm "$status/succeeded" && return; }
  [ -s "$status/failure" ] || fail_with interrupted "$(summary_of "$job_directory/log")"
  head -n 1 "$status/failure"
  rm "$status/failure"
  return 1
}

do_stop() {
  is_running || return 0
  kill "$(<"$status/pid")"
  await_job "$job_directory" 300 || fail_with busy
  grep -a '^result: \(not-\)\?reopened' "$status/results" || :
}

# pause SECONDS: within the job. Unlike sleep, it starts no process, which a small node would notice.
pause() {
  read -r -t "$1" _ <>"$status/silence" || :
}

# abort CODE [VALUE...]: ends a part of the job. The first failure is the cause of any others.
abort() {
  result failed "$@" >>"$status/failure"
  exit 1
}

# step CODE SUBJECT COMMAND...: aborts with the command's errors if it fails.
step() {
  local errors=$status/errors.$BASHPID
  "${@:3}" 2>"$errors" || abort "$1" "$2" "$(summary_of "$errors")"
}

do_run() {
  local worker is_canceled=false
  read_job
  floor=$(floor_bytes "$mount") && mkfifo "$status/silence" || exit
  prepare_credentials
  trap 'result failed canceled >>"$status/failure"' HUP INT TERM
  echo "$id" >"$status/id" && echo $$ >"$status/pid" || exit
  # The worker gets a process group, so that all of its programs can be stopped at once.
  set -m
  ("work_$mode" && touch "$status/worked") >"$status/results" </dev/null &
  worker=$!
  set +m
  while kill -0 "$worker" 2>/dev/null && [ ! -s "$status/failure" ]; do
    "watch_$mode" "$worker" >>"$status/failure"
    pause 0.25
  done
  trap 'is_canceled=true' HUP INT TERM
  kill -KILL -- "-$worker" 2>/dev/null
  wait "$worker" 2>/dev/null
  "end_$mode" >>"$status/results"
}

# watch_copy WORKER: prints a failure if the load must stop.
watch_copy() {
  local free heartbeat
  is_mounted || { result failed no-database; return; }
  free=$(free_bytes "$data")
  ((free >= floor)) || { result failed disk-full "$mount"; return; }
  ((free >= 2 * floor)) || await_archiver "$1"
  ((SECONDS > ${watched_at:-0})) || return 0
  watched_at=$((SECONDS + 2))
  note_progress
  (($(free_bytes "$work") >= JOB_FILES_BYTES)) || result failed disk-full "$work"
  for heartbeat in "$work"/*/heartbeat; do
    [ -z "$(find "$heartbeat" ! -newermt "$SOURCE_TIMEOUT_SECONDS seconds ago")" ] ||
      result failed source-silent "$SOURCE_TIMEOUT_SECONDS"
  done
}

# WAL stays on the disk until it is archived. The load pauses for as long as the archiver makes progress.
await_archiver() {
  local waiting=("$data"/pg_wal/archive_status/*.ready) fewest end
  ((${#waiting[@]} > ARCHIVE_BACKLOG_SEGMENTS)) || return 0
  pkill -STOP -g "$1" -x pg_restore || return 0
  fewest=${#waiting[@]} end=$((SECONDS + ARCHIVE_TIMEOUT_SECONDS))
  while ((${#waiting[@]} > 1 && $(free_bytes "$data") >= floor)) && [ ! -s "$status/failure" ]; do
    ((${#waiting[@]} >= fewest)) || fewest=${#waiting[@]} end=$((SECONDS + ARCHIVE_TIMEOUT_SECONDS))
    ((SECONDS < end)) || { result failed archive-stalled; return; }
    pause 0.25
    waiting=("$data"/pg_wal/archive_status/*.ready)
  done
  pkill -CONT -g "$1" -x pg_restore
}

note_progress() {
  local directories bytes
  [ -s "$status/directories" ] || return 0
  mapfile -t directories <"$status/directories"
  bytes=$(du -scb "${directories[@]}" 2>/dev/null | tail -n 1 | cut -f 1)
  echo $((bytes < expected_bytes ? 99 * bytes / expected_bytes : 99)) >"$status/progress"
}
