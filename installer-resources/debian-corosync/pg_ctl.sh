#!/bin/bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# The pg_ctl that Pacemaker's PostgreSQL agent runs. On its own the agent does not notice a server that dies while it
# starts, and it never sends SIGKILL to one that does not stop.
# shellcheck source=installer-resources/debian-corosync/postgres-processes.sh
. "${0%/*}/postgres-processes.sh"

readonly PG_CTL='{{program}}'
# Crash recovery can take long. This is a little less than the timeout of "op start".
readonly START_SECONDS=3500
# A shutdown checkpoint that takes longer is abandoned, well within the timeout of "op stop".
readonly SHUTDOWN_SAMPLES=80
# The limit for each of the three steps that precede a shutdown.
readonly PREPARE_SECONDS=5
readonly FULL_DISK_KIB='{{fullDiskKiB}}'

disk_is_full() {
  local blocks size
  read -r blocks size < <(stat -f -c '%a %S' .) && ((blocks * size / 1024 < FULL_DISK_KIB))
}

start_server() {
  # Sessions that outlived their postmaster hold the shared memory, and the new server would refuse to start.
  kill_server && "$PG_CTL" "$@" -w -t "$START_SECONDS"
}

# If the server dies before the agent has seen it accept a query, the agent would poll for an hour.
restart_until_agent_is_done() {
  while pgrep -f '/heartbeat/pgsql start$' && sleep 0.1; do
    kill -0 "$(head -n 1 postmaster.pid)" || start_server "$@" || sleep 5
  done
}

# "futago apply" keeps the previous settings until the server has started with the new ones. The second attempt
# records why it does not.
start_or_roll_back() {
  local name
  [ -e postgresql.conf.futago-previous ] || { start_server "$@"; return; }
  if start_server "$@" || start_server "$@" -l futago-start.log; then
    rm -f postgresql.conf.futago-previous postgresql.auto.conf.futago-previous futago-start.log
    return 0
  fi
  echo "PostgreSQL does not start with its new settings: restoring the previous ones" >&2
  mv futago-start.log futago-rollback.log
  for name in postgresql.auto.conf postgresql.conf; do
    cp -p "$name" "$name.futago-rejected"
    mv "$name.futago-previous" "$name"
  done
  start_server "$@"
}

start() {
  if start_or_roll_back "$@"; then
    restart_until_agent_is_done "$@" >/dev/null 2>&1 &
    return 0
  fi
  if disk_is_full; then
    echo "PostgreSQL cannot start: the data disk is full" >&2
    # The peer's copy is just as full. futago-guard needs a moment to prevent the failover.
    sleep 10
  fi
  return 1
}

# Waits for a slow shutdown for as long as the server is working on it.
await_shutdown() {
  local sample
  for ((sample = 0; sample < SHUTDOWN_SAMPLES; sample++)); do
    postmaster_is_alive || return 0
    # shellcheck disable=SC2119
    sample_activity
    ! server_is_hung || return 1
    timeout 1 tail --pid="$postmaster" -s 0.1 -f /dev/null
  done
  return 1
}

checkpoint() (
  port=$(sed -n 4p postmaster.pid) &&
    as_superuser timeout -s KILL "$PREPARE_SECONDS" \
      "${PG_CTL%/*}/psql" -XAqw -h "$RUN_DIRECTORY" -p "$port" -c CHECKPOINT
)

# Does the slow parts of a shutdown and an unmount while clients are still served: writing dirty buffers, and freeing
# the page cache of large files.
prepare_shutdown() {
  checkpoint || return 0
  timeout -s KILL "$PREPARE_SECONDS" find base pg_wal -type f -size +4M \
    -exec dd 'if={}' iflag=nocache count=0 status=none ';'
  checkpoint
}

stop() {
  local hung=
  { read -r hung <"$HUNG_MARK"; } 2>/dev/null
  if [ "$hung" != "$postmaster" ]; then
    prepare_shutdown >/dev/null 2>&1
    # Without -w the agent would check too early, and then only a second later.
    if "$PG_CTL" "$@" -w -t 2 2>/dev/null || await_shutdown; then
      return 0
    fi
  fi
  echo "PostgreSQL does not respond: sending SIGKILL" >&2
  kill_server
}

case " $* " in
  *" start ") start "$@" ;;
  *" stop "*) stop "$@" ;;
  *) exec "$PG_CTL" "$@" ;;
esac
