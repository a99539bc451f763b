# Written by Futago, the same on both nodes. To undo: futago remove.
# shellcheck shell=bash
# Shared by the pg_ctl and psql wrappers, which Pacemaker's agent runs as postgres in the data directory.

# A server that shows no activity for this many one-second samples in a row is hung, not busy.
readonly HUNG_AFTER_SAMPLES=8
# An idle server uses less CPU time than this between two samples, in clock ticks.
readonly IDLE_TICKS=3
readonly RUN_DIRECTORY=/var/run/postgresql
# Holds the process ID of a postmaster that the monitor found hung.
readonly HUNG_MARK=$RUN_DIRECTORY/futago-hung

postmaster=
{ read -r postmaster <postmaster.pid; } 2>/dev/null
# To kill, 0 and negative numbers mean whole process groups.
[[ $postmaster =~ ^[1-9][0-9]*$ ]] || postmaster=
idle_samples=0
previous_ticks=

{{superuser}}
# Runs a client program as the superuser. Call it in a subshell, so that no server inherits the environment.
# The callers have their own time limits.
as_superuser() {
  local version=
  { read -r version <PG_VERSION; } 2>/dev/null
  superuser_environment "$version"
  unset PGCONNECT_TIMEOUT
  "$@"
}

postmaster_is_alive() {
  [ -n "$postmaster" ] && kill -0 "$postmaster" 2>/dev/null
}

# Prints the IDs of this data directory's server processes, including those whose postmaster has died.
server_processes() {
  local pid
  [ -e PG_VERSION ] || return 0
  for pid in $(pgrep -u "$EUID" -x postgres); do
    if [ "/proc/$pid/cwd" -ef . ]; then
      echo "$pid"
    fi
  done
}

# Takes one sample and counts it in idle_samples. The server is active if a process is runnable, waits for I/O or
# has used CPU time. Killing cannot end a wait for I/O; futago-guard handles a hung disk.
# Arguments: more process IDs whose activity counts, such as a client that is short of CPU time.
sample_activity() {
  local pid line fields ticks=0 active=false frozen=false
  for pid in $(server_processes) "$@"; do
    { read -r line <"/proc/$pid/stat"; } 2>/dev/null || continue
    # proc(5), counted from the state: 11 to 14 are the CPU times of the process and of its ended children.
    read -r -a fields <<<"${line##*) }"
    ticks=$((ticks + fields[11] + fields[12] + fields[13] + fields[14]))
    case ${fields[0]} in
      R | D) active=true ;;
      T | t) [ "$pid" != "$postmaster" ] || frozen=true ;;
    esac
  done
  if ((ticks - ${previous_ticks:-$ticks} >= IDLE_TICKS)); then
    active=true
  fi
  previous_ticks=$ticks
  # A frozen postmaster accepts no connections, however busy the existing sessions are.
  if $active && ! $frozen; then
    idle_samples=0
  else
    idle_samples=$((idle_samples + 1))
  fi
}

server_is_hung() {
  ((idle_samples >= HUNG_AFTER_SAMPLES))
}

# Sends SIGKILL to every server process and waits up to 10 s for them to end. No committed transaction is lost:
# the next start replays the WAL.
kill_server() {
  local pids attempt
  for ((attempt = 0; attempt < 200; attempt++)); do
    mapfile -t pids < <(server_processes)
    if ((${#pids[@]} == 0)); then
      rm -f "$HUNG_MARK"
      return 0
    fi
    kill -KILL "${pids[@]}" 2>/dev/null
    sleep 0.05
  done
  echo "PostgreSQL processes survived SIGKILL: ${pids[*]}" >&2
  return 1
}
