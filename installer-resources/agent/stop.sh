# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# The stop action. It succeeds only when no server process is left. Only a clean shutdown keeps the rows of unlogged
# tables, so each harder measure comes after the milder ones have failed.

# The limit for each of the three steps that precede a shutdown.
readonly PREPARE_SECONDS=5
# Sessions end at once, unless they are waiting for another machine.
readonly DISCONNECT_AFTER_SECONDS=2
# Counted from the start of the action: when a slow shutdown is abandoned, and when the stop has failed. The timeout of
# "op stop" is 120 s.
readonly SHUTDOWN_SECONDS=80 STOP_SECONDS=115
# One line for futago-health: the uptime, whether unlogged tables exist, and the process that did not end.
readonly FORCED_STOP_FILE=$RUN_DIRECTORY/forced-stop

checkpoint() {
  run_client "$PREPARE_SECONDS" psql -XAqw -c CHECKPOINT
}

# Ends the work on temporary copies, which would keep the data disk busy. Their newest files are deleted, so that the
# unmount need not write them. A restore of everything continues if the server is down, because it might be the cure.
evict_temporary_copies() {
  local disk directory names=(futago-scratch futago-split-brain)
  ! postmaster_is_alive || names+=(futago-backup/next)
  disk=$(cd "${DATA%/*}" && pwd -P) || return 0
  for directory in "${names[@]/#/$disk/}"; do
    { compgen -G "$directory/*" >/dev/null && [ ! -e "$directory/ready" ]; } || continue
    kill_processes_in "$directory" 3
    [ -e "$directory/ready" ] || as_postgres "$PREPARE_SECONDS" find "$directory" -xdev -type f -mmin -1 -size +1M -delete
  done
}

# Does the slow parts of a shutdown and an unmount while clients are still served: writing dirty buffers, and freeing
# the page cache of large files.
prepare_shutdown() {
  checkpoint || return 0
  as_postgres "$PREPARE_SECONDS" find "$DATA/base" "$DATA/pg_wal" -type f -size +4M \
    -exec dd 'if={}' iflag=nocache count=0 status=none ';'
  checkpoint
}

# A WAL sender waits for its receiver until it is terminated. A session that is connecting to another server ignores
# every signal, but notices when the kernel closes its socket.
disconnect_remaining() {
  local pid title sockets local_end remote_end owners
  sockets=$(ss -Htnp state established state syn-sent)
  for pid in $(server_processes); do
    read_title "$pid"
    [[ $title != *': walsender '* ]] || kill -TERM "$pid"
    while read -r _ _ _ local_end remote_end owners; do
      [[ $owners != *"pid=$pid,"* ]] || ss -Ktn src "$local_end" dst "$remote_end"
    done <<<"$sockets"
  done >/dev/null 2>&1
}

# Requests a fast shutdown, and waits for as long as the server is working on it.
# Arguments: the number of idle seconds after which it has failed, and the uptime at which it has failed anyway.
shut_down() {
  local pids
  mapfile -t pids < <(server_processes)
  kill -INT "$postmaster"
  kill -CONT "${pids[@]}" 2>/dev/null
  ! await_exit "$DISCONNECT_AFTER_SECONDS" || return 0
  disconnect_remaining
  begin_sampling
  until await_exit 1; do
    # shellcheck disable=SC2119 # No client takes part.
    sample_activity
    ((idle_samples < $1 && now < $2)) || return 1
  done
}

# A server that is only waiting for its archiver has already written everything.
has_shut_down_cleanly() {
  as_postgres 5 "$PROGRAMS/pg_controldata" "$DATA" | grep -q 'cluster state: *shut down'
}

record_forced_stop() {
  local culprit unlogged=no
  culprit=$(remaining_session) || culprit=postmaster
  read -r culprit <<<"${culprit//[[:cntrl:]]/ }"
  [ -z "$(as_postgres 5 find -L "$DATA/base" "$DATA/pg_tblspc" -name '*_init' -print -quit)" ] || unlogged=yes
  read_uptime
  printf '%s\t%s\t%s\n' "$now" "$unlogged" "${culprit:0:200}" >"$FORCED_STOP_FILE"
  echo "PostgreSQL did not shut down ($culprit): ending it by force" >&2
}

stop() {
  local began patience=$IDLE_SECONDS was_shutting_down
  read_uptime
  began=$now
  break_hold || fail "$OCF_ERR_GENERIC" "The job of futago upgrade survived SIGKILL"
  evict_temporary_copies 2>/dev/null
  case $observation in
    hung) patience=1 ;;
    busy-* | refused-* | dead) ;;
    *) ! postmaster_is_alive || prepare_shutdown >/dev/null 2>&1 ;;
  esac
  while postmaster_is_alive; do
    was_shutting_down=false
    ! is_shutting_down || was_shutting_down=true
    if ! shut_down "$patience" $((began + SHUTDOWN_SECONDS)); then
      has_shut_down_cleanly || record_forced_stop
      kill -QUIT "$postmaster"
      await_exit 1 || break
    fi
    # An earlier shutdown might be the first half of "pg_ctl restart".
    ! $was_shutting_down || pause 0.5
    find_postmaster
  done
  kill_server $((began + STOP_SECONDS)) || fail "$OCF_ERR_GENERIC" "PostgreSQL's processes survived SIGKILL"
  rm -f "$STUCK_MARK" "$STEADY_MARK"
  exit "$OCF_SUCCESS"
}
