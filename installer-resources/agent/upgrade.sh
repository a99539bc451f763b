# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# The agent's part in "futago upgrade". Pacemaker's configuration does not change during an upgrade, so the database
# comes back by itself wherever the upgrade is interrupted.

# The job of an upgrade or a restore locks this file, which has its process ID, for as long as it needs the server to
# be stopped.
readonly HOLD=$RUN_DIRECTORY/hold
# A recurring monitor waits this long for the hold's end, so that the server starts at once.
readonly HOLD_WAIT_SECONDS=10
readonly PRIVATE_PORT=50432
readonly UPGRADE_DIRECTORY=${DATA%/*}/futago-upgrade

# Sets PROGRAMS to the directory for the data's major version, which bindir names only outside of an upgrade.
choose_programs() {
  local version=
  PROGRAMS=${OCF_RESKEY_bindir:-}
  { read -r version <"$DATA/PG_VERSION"; } 2>/dev/null
  if [[ $version =~ ^[0-9]+$ && $PROGRAMS =~ ^(.*[/-])[0-9]+/bin$ ]]; then
    PROGRAMS=${BASH_REMATCH[1]}$version/bin
  fi
}

is_held() {
  [ -e "$HOLD" ] && ! flock --shared --nonblock "$HOLD" true
}

# Ends a monitor action if there is a hold. Once the job has let go of it, or has died, the recurring monitor starts the
# server. Pacemaker then records no failure, and the server belongs to Pacemaker's service as usual.
follow_hold() {
  [ -e "$HOLD" ] || return 0
  publish busy-load
  is_recurring && flock --shared --timeout "$HOLD_WAIT_SECONDS" "$HOLD" true || exit "$OCF_SUCCESS"
  find_postmaster
  start
}

# Ends the job and whatever it has started, so that nothing of it touches a server that Pacemaker starts later.
break_hold() {
  local job
  { read -r job <"$HOLD"; } 2>/dev/null || return 0
  ! is_held || kill -KILL -- "-$job"
  pkill -KILL -g "$job" -u postgres
  kill_processes_in "$(realpath -m "$UPGRADE_DIRECTORY")/work" 10
  flock --timeout 60 "$HOLD" rm -f "$HOLD"
}

# former_directory MARK: prints the directory that served before the switch. An earlier release's mark is empty.
former_directory() {
  if [ "$(<"$UPGRADE_DIRECTORY/$1")" = discarded ]; then echo discarded; else echo previous; fi
}

# Between the two renames of a switch, there is no data directory. The former one is complete at that point.
undo_interrupted_switch() {
  [ -e "$UPGRADE_DIRECTORY/switching" ] || return 0
  if [ ! -e "$DATA" ]; then
    rm -f "$UPGRADE_DIRECTORY/untried" && mv -T "$UPGRADE_DIRECTORY/$(former_directory switching)" "$DATA" || return
  fi
  rm "$UPGRADE_DIRECTORY/switching" && sync -f "$DATA"
}

# If the very first start after an upgrade or a rollback fails, no client has written, and the former version returns.
start_or_undo_upgrade() {
  local former failed=next
  if [ -e "$UPGRADE_DIRECTORY/untried" ]; then
    former=$(former_directory untried)
    [ "$former" = previous ] || failed=previous
    # A rename works on a full disk.
    mv "$UPGRADE_DIRECTORY/untried" "$UPGRADE_DIRECTORY/tried" && sync -f "$DATA" || return
    ! start_or_roll_back || return 0
    if [ -d "$UPGRADE_DIRECTORY/$former" ] && [ -z "$(server_processes)" ]; then
      failure_reason >"$UPGRADE_DIRECTORY/undone"
      mv "$UPGRADE_DIRECTORY/tried" "$UPGRADE_DIRECTORY/switching" && sync -f "$DATA" && mv -T "$DATA" "$UPGRADE_DIRECTORY/$failed" &&
        undo_interrupted_switch || return
      choose_programs
    fi
  fi
  require_installation
  start_or_fall_back
}
