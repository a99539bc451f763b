# shellcheck shell=bash
# shellcheck disable=SC2154 # futago-upgrade.sh and common.sh set the variables.
# The job that does the long work. It runs as root, detached from the SSH connection.

readonly HOLD_LOCK=8 START_SECONDS=600

is_running() {
  is_job_running "$status"
}

# start rehearse|upgrade|rollback VERSION
root_start() {
  is_mounted || fail_with no-database
  ! is_running || fail_with busy
  rm -rf "$status" && mkdir "$status" && echo "$1" >"$status/mode" || exit
  start_job "$status" bash "$self" run "$@" </dev/null || fail_with interrupted "$(tail -n 5 "$status/log")"
}

# Succeeds once the job has ended.
root_poll() {
  ! is_running
}

root_outcome() {
  grep -as '^result: ' "$status/log"
  has_job_succeeded "$status" || fail_with interrupted "$(grep -asv '^result: ' "$status/log" | tail -n 5)"
}

root_cancel() {
  is_running || return 0
  touch "$status/canceled" && await_job "$status" $((2 * START_SECONDS))
}

# supervise VERB [ARGUMENT...]: runs a verb as postgres, and ends it if it endangers the database. It does not get
# the hold's lock, because a server that it starts would keep that.
supervise() {
  local worker floor=0 reason=
  # A rollback copies nothing, and must work on a full disk.
  [ "$(<"$status/mode")" = rollback ] || floor=$(floor_bytes "$mount")
  "${AS_POSTGRES[@]}" "$@" 8>&- &
  worker=$!
  while [ -z "$reason" ] && kill -0 "$worker" 2>/dev/null; do
    sleep 0.2
    is_mounted && (($(free_bytes "$mount") < floor)) && reason=disk-full
    is_mounted || reason=no-database
    [ ! -e "$status/canceled" ] || reason=canceled
  done
  if [ -n "$reason" ]; then
    pkill -KILL -g $$ -u postgres
    fail_with "$reason"
  fi
  wait "$worker" || exit
}

clean_up() {
  ! is_mounted || "${AS_POSTGRES[@]}" clean_up 8>&-
}

# stop_live_server [MODE]: tells Pacemaker's agent that the server is stopped on purpose; see agent/upgrade.sh.
stop_live_server() {
  exec 8>"$hold.new" && flock "$HOLD_LOCK" && echo $$ >&8 && mv "$hold.new" "$hold" || exit
  stopped_at=$(milliseconds)
  supervise stop "$@"
}

resume_live_server() {
  read_uptime
  local end=$((uptime + START_SECONDS))
  exec 8>&-
  until [ ! -e "$hold" ] && grep -qs '^ready' "$data/postmaster.pid"; do
    is_mounted || fail_with not-resumed
    ! has_passed "$end" || fail_with not-resumed
    sleep 0.2
  done
  result resumed "$(version_of "$data")" $((($(milliseconds) - stopped_at + 500) / 1000))
}

# switch_to DIRECTORY KEPT: the two renames that decide which version serves, on either node. If they are interrupted,
# or if the first start fails, the resource agent returns to the directory that the marks name.
switch_to() {
  {
    [[ -d $1 && ! -L $1 ]] && rm -f "$upgrade"/{undone,backed-up} && version_of "$1" >"$upgrade/unfinished" && date +%s >"$2.since" &&
      echo "${2##*/}" >"$upgrade/mark" && ln -f "$upgrade/mark" "$upgrade/switching" && mv "$upgrade/mark" "$upgrade/untried" &&
      sync -f "$upgrade" && mv -T "$data" "$2" && mv -T "$1" "$data" && rm "$upgrade/switching" && sync -f "$upgrade"
  } || fail_with switch
  touch "$status/switched"
}

# job_MODE VERSION
job_rehearse() {
  rm -f "$upgrade/rehearsed"
  supervise rehearse "$1"
  printf '%s\t%s\n' "$1" "$(sed -n 's/^result: rehearsed\t//p' "$status/log")" >"$upgrade/rehearsed"
}

job_upgrade() {
  [[ $(version_of "$data") -lt $1 && ! -e $upgrade/previous ]] || fail_with changed
  supervise prepare "$1"
  stop_live_server
  supervise convert "$1"
  # From here on, postgres cannot replace the directory with a link.
  mv -T "$work/new" "$upgrade/next" || fail_with switch
  switch_to "$upgrade/next" "$upgrade/previous"
  rm -f "$upgrade/rehearsed"
}

job_rollback() {
  local since
  [[ $(version_of "$upgrade/previous") == "$1" && ! -e $upgrade/discarded ]] || fail_with changed
  is_installed "$1" || fail_with not-installed "$1"
  "$storage_program" release-if-full >/dev/null 2>&1
  # An earlier release has not recorded the time, and the trial changes the file that shows it.
  [ -s "$upgrade/previous.since" ] || { since=$(kept_since previous) && echo "$since" >"$upgrade/previous.since"; } || fail_with disk-full
  supervise try_previous
  stop_live_server immediate
  switch_to "$upgrade/previous" "$upgrade/discarded"
}

# However the job ends, a database serves afterward. WAL archiving resumes even if Futago never returns.
end_job() {
  local outcome=$?
  clean_up
  ! is_mounted || rm -f "$upgrade/begun"
  [ -z "$stopped_at" ] || resume_live_server
  [ ! -e "$status/switched" ] || [ ! -e "$upgrade/undone" ] || fail_with undone "$(<"$upgrade/undone")"
  [ ! -e "$status/switched" ] || [ ! -x "$backup_program" ] || timeout 300 "$backup_program" follow_upgrade >/dev/null 2>&1
  exit "$outcome"
}

root_run() {
  stopped_at=
  install -d -m 755 "$upgrade" && install -d -m 700 -o postgres -g postgres "$work" || exit
  trap end_job EXIT
  # The mark outlives a job that dies; see storage/interrupted.sh. A short link needs no block on a full disk.
  ln -sfT "$1 $2" "$upgrade/begun" && sync -f "$upgrade"
  clean_up
  delete_directory "$upgrade/next" || exit
  "job_$1" "$2"
}

# Root does not descend into a tree that postgres can change.
delete_directory() {
  [ ! -d "$1" ] || { "${AS_POSTGRES[@]}" delete "$1" && rmdir "$1"; }
}

root_note_backup() {
  is_mounted || fail_with no-database
  touch "$upgrade/backed-up"
}

root_finish() {
  is_mounted || fail_with no-database
  rm -f "$upgrade"/{unfinished,backed-up,begun} && sync -f "$upgrade"
}

# Deletes the data that an upgrade or a rollback has kept. A half-deleted directory must not be a way back, so it is
# renamed first.
root_delete_kept() {
  local name
  [[ -d $data && ! -e $upgrade/switching ]] || fail_with no-database
  for name in previous discarded; do
    delete_directory "$upgrade/next" || exit
    [ ! -d "$upgrade/$name" ] || { mv -T "$upgrade/$name" "$upgrade/next" && sync -f "$upgrade"; } || exit
  done
  delete_directory "$upgrade/next" && delete_directory "$upgrade/abandoned" && delete_directory "$work" && rm -rf "$upgrade"
}

# From now on, the resource agent rebuilds the indexes before it starts the server with other libraries.
do_watch_collations() {
  local directory version versions
  is_mounted || fail_with no-database
  for directory in "$data" "$upgrade/previous"; do
    [[ -d $directory && ! -e $directory/$COLLATION_RECORD ]] || continue
    version=$(version_of "$directory") && versions=$(collation_versions "${programs_pattern/VERSION/$version}") &&
      echo "$versions" >"$directory/$COLLATION_RECORD" && sync -f "$directory" || exit
  done
}
