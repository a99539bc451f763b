# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# The checks that DRBD must pass before it uses or overwrites a disk. Each fails to forbid that.

# Pacemaker tries to attach twice within its start timeout of 240 s.
readonly GATE_SECONDS=45

refuse() {
  log "$1"
  echo "futago-rollback: $1" >&2
  return 1
}

# An older disk that is already attached could be promoted as soon as DRBD connects. Its own node discards it shortly.
must_wait_to_attach() {
  [[ $verdict =~ ^(silent|unreadable)$ ]] || [[ "$verdict $older_node" == "older $PEER" && $peer_copy == *:attached ]]
}

# A copy that has run alone is the only one that could serve, and before_resync still protects the peer's.
can_attach_without_answer() {
  ! has_stamp "$own_copy" || [[ $own_copy == changed:* ]] || peer_runs_no_pacemaker
}

# A node that has booted cannot serve before it has attached its disk. If the peer is absent, the witness's record
# guards a lone start; without a witness, Corosync waits for the peer. The peer compares the copies when it returns.
# Argument: the disk.
before_attach() {
  local attaching_disk=$1 deadline
  [ -z "${FUTAGO_COPY_IS_DECIDED:-}" ] && ! is_blank "$1" || return 0
  read_uptime
  deadline=$((uptime + GATE_SECONDS))
  while compare_copies; must_wait_to_attach && ! has_passed "$deadline"; do
    pause 1
  done
  case "$verdict $older_node" in
    "older $NODE") discard_older_copy "$1" ;;
    "older $PEER")
      ! must_wait_to_attach ||
        refuse "Not attaching $1: the disk of $PEER has gone back in time, and is still in use. Reboot $PEER."
      ;;
    "conflict $NODE") mark_as_outdated "$1" && mark_as_diverged "$1" ;;
    "conflict $PEER") mark_as_diverged "$1" ;;
    'unreadable -') refuse "Not attaching $1: debugfs cannot read /$STAMP_FILE on it. Check or replace the disk." ;;
    'silent -')
      ! can_attach_without_answer || return 0
      ban_unchecked_peer
      refuse "Not attaching $1: futago-rollback on $PEER does not answer. Start it there, or run \"futago apply\"."
      ;;
  esac
}

# A new node is synchronized before it joins the cluster, and an incomplete copy has nothing to lose.
can_resync_without_answer() {
  [ "$disk" = Inconsistent ] || [ "$peer_disk" = Inconsistent ] || ! has_stamp "$own_copy"
}

# A machine that was restored with its memory never attaches its disk. After a refusal, DRBD disconnects, and
# futago-reconnect tries again. DRBD can connect a few seconds before Corosync does.
before_resync() {
  local deadline
  read_uptime
  deadline=$((uptime + GATE_SECONDS))
  while compare_copies; [[ $verdict =~ ^(absent|silent)$ ]]; do
    read_drbd_state
    ! can_resync_without_answer || return 0
    # DRBD cannot handle a lost connection until this handler has ended. There is nothing left to forbid then.
    [[ $connection =~ ^(Connected|Unknown)$ ]] || return 0
    ! has_passed "$deadline" || break
    pause 0.5
  done
  case $verdict in
    ok | unmanaged) ;;
    older | conflict) refuse "Not resynchronizing: the disk of $older_node has gone back in time." ;;
    *) refuse "Not resynchronizing: the disk cannot be compared with that of $PEER ($verdict)." ;;
  esac
}

# Commits wait for the target's handler, so it does not repeat a comparison that has just passed.
peer_has_just_compared() {
  read_drbd_state
  [ "$disk" = Inconsistent ] || happened_within agreed "$GATE_SECONDS"
}

# For an active node that might have been restored with its memory. Commits are waiting, so this uses the question
# that the peer has been asking since it lost the connection. An old question only understates the peer's stamp.
is_older_than_last_question() {
  receive "$QUESTION" && judge_question && [ "$verdict $older_node" = "older $NODE" ]
}
