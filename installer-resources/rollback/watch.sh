# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# The service. It compares the copies whenever DRBD has not been mirroring, and advances the stamp once they agree.

# While this file exists, futago-reconnect leaves the nodes disconnected.
readonly KEEP_APART=$RUN_DIRECTORY/keep-apart
# Pacemaker logs each comparison, so one that has passed is seldom repeated.
readonly COMPARE_SECONDS=5 SLOW_COMPARE_SECONDS=60
# The peer might still have a question for this long after DRBD's state has changed.
readonly IDLE_AFTER_SECONDS=10
# After the active node has vanished, this node is normally promoted within this time.
readonly PROMOTION_SECONDS=5
readonly UNMOUNT_SECONDS=10
readonly REPORT_AFTER_SECONDS=60

verdict=unknown older_node=- data_time=0
next_comparison=0
last_state=
agreed=false
compared_port=
compared_sockets=
# These are uptimes, or empty.
changed_at=
primary_seen_at=
database_seen_at=
silent_since=
failing_since=
sockets_unknown_since=
stamp_writer=

older_copy_is_on_standby() {
  [[ "$older_node $peer_role" == "$NODE Primary" || "$older_node $role" == "$PEER Primary" ]]
}

keep_apart() {
  : >"$KEEP_APART"
  # Pacemaker might be trying to promote the standby. A negotiated disconnection first marks its disk as outdated.
  if is_mirroring && older_copy_is_on_standby; then
    drbdadm disconnect "$RESOURCE" && return
  fi
  disconnect
}

allow_connection() {
  [ -e "$KEEP_APART" ] || return 0
  rm "$KEEP_APART"
  [ "$connection" != StandAlone ] || connect
}

# If the active node returned with older memory and this node had not been promoted, DRBD would continue without a
# resynchronization, and so without a check. The old machine would then write into this copy.
guard_against_restored_primary() {
  if [ "$connection $peer_role" = 'Connected Primary' ]; then
    primary_seen_at=$uptime
  elif [ "$role" != Secondary ] || is_connected; then
    primary_seen_at=
    [ "$verdict" != absent ] || allow_connection
  elif [ -n "$primary_seen_at" ] && [ "$verdict $disk $connection" = 'absent UpToDate Connecting' ] &&
    has_passed $((primary_seen_at + PROMOTION_SECONDS)); then
    primary_seen_at=
    log "$PEER has vanished while it was active. DRBD stays disconnected until its disk has been compared."
    keep_apart
  fi
}

# A node without a disk depends on the connection, and passes before_attach anyway.
act_on_rollback() {
  read_drbd_state
  is_attached && [ "$peer_disk" != Diskless ] || return 0
  if [ "$verdict $older_node $role" = "older $NODE Secondary" ]; then
    keep_apart && while_detached discard_older_copy && next_comparison=0
  elif is_mirroring; then
    log "The disk of $older_node has gone back in time. Disconnecting DRBD."
    keep_apart
  else
    : >"$KEEP_APART"
    [ "$older_node $role" != "$NODE Secondary" ] || outdate_unless_kept
  fi
}

# The gates check a disk that is being attached or resynchronized. After a lost connection, the failover goes first.
note_state_change() {
  [ "$connection $disk $peer_disk" != "$last_state" ] || return 0
  if is_mirroring || [ "$older_node" != - ]; then
    next_comparison=0
  elif is_connected || ! is_attached; then
    next_comparison=$((uptime + SLOW_COMPARE_SECONDS))
  elif [[ $last_state == Connected* ]]; then
    verdict=postponed next_comparison=$((uptime + PROMOTION_SECONDS - 1))
  elif ((next_comparison > uptime + COMPARE_SECONDS)); then
    next_comparison=$((uptime + COMPARE_SECONDS))
  fi
  last_state="$connection $disk $peer_disk" changed_at=$uptime agreed=false sockets_unknown_since=
}

# Whether no question is to be expected.
is_idle() {
  if $agreed || [[ "$connection $disk $peer_disk" == Connected*Inconsistent* ]]; then
    has_passed $((changed_at + IDLE_AFTER_SECONDS))
  else
    [[ $connection != Connected && $verdict =~ ^(postponed|absent|unmanaged)$ ]]
  fi
}

# A comparison holds only for the connection that existed when it began. If that is unknown, it matches no later one.
remember_connection() {
  compared_port=$(replication_port)
  read_sockets "$compared_port"
  compared_sockets=$sockets
}

# Sets sockets, or fails. The port might have changed since the comparison, or have been unknown.
find_connection() {
  read_sockets "$compared_port" || read_sockets "$(replication_port)"
}

note_unknown_sockets() {
  [ -z "$sockets_unknown_since" ] || return 0
  sockets_unknown_since=$uptime
  echo 'The stamp is paused: "drbdsetup show" and "ss" do not show the TCP connections of DRBD.' >&2
}

compare_and_act() {
  next_comparison=$((uptime + COMPARE_SECONDS))
  [ "$verdict" != absent ] || ! peer_is_absent || return 0
  ! is_mirroring || remember_connection
  compare_copies
  read_uptime
  next_comparison=$((uptime + COMPARE_SECONDS))
  if [ "$verdict" = silent ]; then silent_since=${silent_since:-$uptime}; else silent_since=; fi
  case $verdict in
    ok)
      if lift_ban; then
        next_comparison=$((uptime + SLOW_COMPARE_SECONDS))
        ! is_mirroring || agreed=true
      fi
      allow_connection
      ;;
    older)
      act_on_rollback
      # A peer that has discarded its copy reconnects automatically.
      [ "$older_node $connection" != "$PEER Connecting" ] || next_comparison=$((uptime + SLOW_COMPARE_SECONDS))
      ;;
    conflict) act_on_rollback && lift_ban ;;
    absent) lift_ban ;;
  esac
}

# The write runs in the background, because it waits while DRBD is suspended or the file system is frozen.
collect_stamp_writer() {
  [ -n "$stamp_writer" ] && [ ! -e "/proc/$stamp_writer" ] || return 0
  if wait "$stamp_writer"; then failing_since=; else failing_since=${failing_since:-$uptime}; fi
  stamp_writer=
}

# An open file would delay the unmount that follows PostgreSQL's stop in a switchover.
unmount_is_expected() {
  if [ -e "$MOUNT/data/postmaster.pid" ]; then
    database_seen_at=$uptime
    return 1
  fi
  [ -n "$database_seen_at" ] && ! has_passed $((database_seen_at + UNMOUNT_SECONDS))
}

start_stamp_writer() {
  if [ "$role" != Primary ] || ! data_is_mounted; then
    failing_since='' sockets_unknown_since=''
  elif [ -n "$stamp_writer" ] || unmount_is_expected; then
    return 0
  elif ! find_connection; then
    note_unknown_sockets
  elif [ "$sockets" != "$compared_sockets" ]; then
    # DRBD can reconnect between two readings of its state. Two more writes would make a disk that has been rolled
    # back meanwhile look current.
    agreed=false next_comparison=0 sockets_unknown_since=
  else
    sockets_unknown_since=
    advance_stamp &
    stamp_writer=$!
  fi
}

# Argument: the uptime at which a problem began, or nothing.
has_lasted() {
  [ -n "$1" ] && has_passed $(($1 + REPORT_AFTER_SECONDS))
}

# For futago-health. A single write of a fixed size replaces the line, which needs no program.
publish_status() {
  local finding='ok - 0'
  if [ "$older_node" != - ]; then
    finding="$verdict $older_node $data_time"
  elif has_lasted "$silent_since"; then
    finding="silent $PEER 0"
  elif { [ "$verdict" = unreadable ] && is_attached; } || has_lasted "$failing_since" ||
    has_lasted "$sockets_unknown_since"; then
    finding="unprotected $NODE 0"
  fi
  printf '%-319s\n' "$uptime $finding" 1<>"$RUN_DIRECTORY/status"
}

watch() {
  local responder
  restore_rollback_record
  answer_questions &
  responder=$!
  while [ -e "/proc/$responder" ]; do
    read_uptime
    # In this order: a write is confirmed only if DRBD is still mirroring after it.
    collect_stamp_writer
    read_drbd_state
    note_state_change
    guard_against_restored_primary
    if $agreed; then
      start_stamp_writer
    elif has_passed "$next_comparison"; then
      compare_and_act
    fi
    ! is_idle || note_event idle
    publish_status
    pause 1
  done
}
