# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# The server's processes, as the kernel shows them. Nothing here connects to the server.

# A server is idle after this long without activity. An overloaded node takes fewer than one sample per second, and a
# virtual machine that was paused has taken none.
readonly IDLE_SECONDS=8 IDLE_SAMPLES=3
# An idle server uses less CPU time than this between two samples, in clock ticks.
readonly IDLE_TICKS=3

postmaster=
idle_samples=0
idle_since=0
previous_ticks=

# Nothing is ever written to this pipe. Waiting on it needs no program.
exec {timer}<> <(:)

pause() {
  read -r -t "$1" -u "$timer" _
  return 0
}

# Sets now. Unlike the time of day, the uptime never jumps.
read_uptime() {
  IFS=. read -r now _ </proc/uptime
}

# Argument: an uptime.
has_passed() {
  read_uptime
  ((now >= $1))
}

# Arguments: a time limit in seconds, the command. Unlike su and runuser, this needs no shell, no PAM and no directory
# service. Without HOME, libpq finds the .pgpass of postgres. It replaces the subshell that calls it.
exec_as_postgres() {
  unset HOME
  exec timeout --foreground -k 1 "$1" setpriv --reuid=postgres --regid=postgres --clear-groups "${@:2}"
}

as_postgres() (
  exec_as_postgres "$@"
)

# Sets pid_file to the lines of postmaster.pid: process ID, directory, start time, port, socket directory, address,
# shared memory key and status.
read_pid_file() {
  pid_file=()
  { mapfile -t pid_file <"$DATA/postmaster.pid"; } 2>/dev/null
}

# The second test still works when the file system has failed.
works_in_data_directory() {
  [ "/proc/$1/cwd" -ef "$DATA" ] || [ "$(readlink "/proc/$1/cwd")" = "$DATA" ]
}

# Prints the IDs of this data directory's server processes, including those whose postmaster has died.
server_processes() {
  local pid
  for pid in $(pgrep '^post(gres|ma)'); do
    ! works_in_data_directory "$pid" || echo "$pid"
  done
}

# Sets title to what ps shows for a process.
read_title() {
  title=
  { IFS= read -r -d '' title <"/proc/$1/cmdline"; } 2>/dev/null
}

# Only the postmaster keeps its program's name as its title.
is_postmaster() {
  local title
  read_title "$1"
  [[ $title =~ ^(/.*/)?(postgres|postmaster)$ ]] && works_in_data_directory "$1"
}

# Sets postmaster, which is empty if there is none. The PID file might be missing, or be left from the peer.
find_postmaster() {
  read_pid_file
  postmaster=${pid_file[0]:-}
  [[ $postmaster =~ ^[1-9][0-9]*$ ]] && is_postmaster "$postmaster" && return
  for postmaster in $(server_processes); do
    ! is_postmaster "$postmaster" || return 0
  done
  postmaster=
}

# A zombie has no root directory.
postmaster_is_alive() {
  [ -n "$postmaster" ] && [ -e "/proc/$postmaster/root" ]
}

# Waits up to $1 seconds, and fails if the postmaster is still alive then.
await_exit() {
  local tick
  for ((tick = 0; tick < $1 * 50; tick++)); do
    postmaster_is_alive || return 0
    pause 0.02
  done
  return 1
}

# Sets fields to those of proc_pid_stat(5), counted from the state.
read_stat() {
  local line
  { read -r line <"/proc/$1/stat"; } 2>/dev/null && read -r -a fields <<<"${line##*) }"
}

# Takes one sample and counts it in idle_samples. The server is active if a process is runnable, waits for I/O or
# has used CPU time. Killing cannot end a wait for I/O; futago-guard handles a hung disk.
# Arguments: more process IDs whose activity counts, such as a client that is short of CPU time.
sample_activity() {
  local pid fields ticks=0 active=false frozen=false
  for pid in $(server_processes) "$@"; do
    read_stat "$pid" || continue
    # The CPU times of the process and of its ended children.
    ticks=$((ticks + fields[11] + fields[12] + fields[13] + fields[14]))
    case ${fields[0]} in
      R | D) active=true ;;
      T | t) [ "$pid" != "$postmaster" ] || frozen=true ;;
    esac
  done
  ((ticks - ${previous_ticks:-$ticks} < IDLE_TICKS)) || active=true
  previous_ticks=$ticks
  # A frozen postmaster accepts no connections, however busy the existing sessions are.
  read_uptime
  if $active && ! $frozen; then
    idle_samples=0 idle_since=$now
  else
    idle_samples=$((idle_samples + 1))
  fi
}

begin_sampling() {
  read_uptime
  idle_samples=0 idle_since=$now previous_ticks=
}

server_is_idle() {
  ((idle_samples >= IDLE_SAMPLES && now - idle_since >= IDLE_SECONDS))
}

# Whether a process is stopped, or waits for one of the server's internal locks. Those are held for moments and are
# semaphores. A wait for a transaction or for the network uses a different system call.
is_stuck() {
  local fields channel=
  read_stat "$1" || return 1
  { read -r channel <"/proc/$1/wchan"; } 2>/dev/null
  # Some kernels before 5.16 show only the stack.
  [ "${channel:-0}" != 0 ] || { read -r -d '' channel <"/proc/$1/stack"; } 2>/dev/null
  [[ ${fields[0]} == [Tt] || $channel =~ futex|semtimedop ]]
}

# Prints a word for each stuck process, which stays the same for as long as the process does not run. Prints nothing
# while a process waits for I/O, because the others might only be waiting for that one.
stuck_processes() {
  local pid fields status stuck=()
  for pid in $(server_processes); do
    read_stat "$pid" || continue
    [ "${fields[0]}" != D ] || return 0
    is_stuck "$pid" || continue
    { read -r -d '' status <"/proc/$pid/status"; } 2>/dev/null
    [[ ! $status =~ $'\n'voluntary_ctxt_switches:[[:space:]]*([0-9]+) ]] || stuck+=("$pid:${BASH_REMATCH[1]}")
  done
  echo "${stuck[*]}"
}

# Argument: a regular expression. Titles are never translated. With update_process_title = off, they show no activity.
any_title_matches() {
  local pid title
  for pid in $(server_processes); do
    read_title "$pid"
    [[ ! $title =~ $1 ]] || return 0
  done
  return 1
}

# Prints the title of a process that is not one of the server's own helpers, or fails if there is none.
remaining_session() {
  local pid title helpers='checkpointer|background writer|walwriter|logger|archiver|stats collector|io worker|startup'
  for pid in $(server_processes); do
    read_title "$pid"
    if [[ $pid != "$postmaster" && ! $title =~ :\ ($helpers|[a-z\ ]*launcher) ]]; then
      echo "$title"
      return 0
    fi
  done
  return 1
}

# Whether a client other than a WAL receiver is connected. The title of a rejected connection shows no address.
has_client_session() {
  local pid title client_address=' (\[local\]|[^ ]+\([0-9]+\))'
  for pid in $(server_processes); do
    read_title "$pid"
    [[ ! $title =~ $client_address || $title == *': walsender '* ]] || return 0
  done
  return 1
}

# Sends SIGKILL to every server process, and waits for them to end. Argument: the uptime at which to give up.
kill_server() {
  local pids
  while mapfile -t pids < <(server_processes) && ((${#pids[@]} > 0)); do
    read_uptime
    ((now < $1)) || return 1
    kill -KILL "${pids[@]}" 2>/dev/null
    pause 0.05
  done
  return 0
}
