# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Jobs, which continue when the SSH connection is lost. Each has a directory of root's in /run, with these files:
#   lock, pid     held by, and the ID of, the process that waits for the job
#   log           the job's output
#   exit-status   missing if that process was killed

# is_job_running DIRECTORY
is_job_running() {
  [ -e "$1/lock" ] && ! flock --shared --nonblock "$1/lock" true
}

# start_job DIRECTORY COMMAND...: as root. Fails if that job is still running. The command gets standard input and a
# process group of its own. It does not get the environment, by which Futago finds the commands to cancel.
start_job() {
  local scope=()
  [ ! -d /run/systemd/system ] || scope=(systemd-run --scope --quiet --collect)
  [ -d "$1" ] || mkdir -m 700 "$1" || return
  (
    umask 022
    exec 9>"$1/lock" && flock --timeout 2 9 && rm -f "$1/pid" "$1/exit-status" || exit
    # shellcheck disable=SC2016 # The job's own shell expands these. systemd-run would change $$.
    setsid --fork env -i "PATH=$PATH" "${scope[@]}" \
      bash --norc -c 'echo $BASHPID >"$0/pid"; setsid "$@" 9>&-; echo $? >"$0/exit-status"' "$@" >"$1/log" 2>&1
  ) || return
  while [ ! -s "$1/pid" ] && is_job_running "$1"; do sleep 0.1; done
  [ -s "$1/pid" ] || { cat "$1/log" >&2; return 1; }
}

# await_job DIRECTORY [SECONDS]: fails if it is still running after that time.
await_job() {
  [ ! -e "$1/lock" ] || flock --shared ${2:+--timeout "$2"} "$1/lock" true
}

# has_job_succeeded DIRECTORY
has_job_succeeded() {
  [ -s "$1/exit-status" ] && [ "$(<"$1/exit-status")" = 0 ]
}
