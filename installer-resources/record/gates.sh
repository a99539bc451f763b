# shellcheck shell=bash disable=SC2034,SC2154
# Written by Futago, the same on both nodes. To undo: futago remove.
# The two decisions that others wait for: DRBD before it writes alone, and Pacemaker before it starts PostgreSQL.

# What DRBD does after these exit statuses of its handler: it continues alone, it marks its own disk as outdated, or it
# keeps waiting.
readonly PEER_IS_OUTDATED=4 PEER_IS_NEWER=6 UNDECIDED=1
readonly ROLLBACK_PROGRAM=/usr/local/sbin/futago-rollback
# The witness or the peer might still be booting.
readonly ADMISSION_SECONDS=60
# After this many attempts to claim while its peer is a cluster member, the active node gives way, because the peer
# might reach the witness.
readonly CLAIM_ATTEMPTS=15

# Succeeds if this node has lost its quorum, or has waited long enough. Counts in attempts. A peer that has just
# returned gets the whole time to connect DRBD.
must_give_way() {
  local quorum
  quorum=$(exec timeout -s KILL 5 corosync-quorumtool -s 2>/dev/null)
  [[ $quorum =~ Nodes:\ *2 ]] || attempts=0
  [[ $quorum =~ Quorate:\ *No ]] || ((attempts++ >= CLAIM_ATTEMPTS))
}

# Succeeds if the active node, whose writes are suspended, may resume them. The witness is asked even if there is
# leave, because a machine that was restored with its memory has an old one.
active_node_may_continue() {
  local attempts=0
  if timeout -s KILL 5 "$ROLLBACK_PROGRAM" is-older; then
    reboot_now "this disk is older than that of $PEER."
    return 1
  fi
  until read_drbd_state; is_connected; do
    ! claim || return 0
    if [ "$standing" != older ] && has_leave; then
      return 0
    elif [[ $standing =~ ^(older|behind)$ ]]; then
      reboot_now "the witness records that $PEER has newer data."
    elif must_give_way; then
      # If the peer takes over, this node must not return with the virtual IP.
      reboot_now "$NODE reaches neither the disk of $PEER nor the record on the witness."
    fi
    pause 1
  done
  return 1
}

# DRBD 8.4 cannot connect while it waits for this answer, and Pacemaker repeats the promotion.
decide_takeover() {
  if is_forced; then
    return "$PEER_IS_OUTDATED"
  elif has_promised; then
    log "Not taking over: $NODE has promised not to, so $PEER might have written alone."
    return "$PEER_IS_NEWER"
  elif claim; then
    note_event granted
    return "$PEER_IS_OUTDATED"
  fi
  log "Not taking over: the witness has not granted the claim ($standing)."
  [[ $standing =~ ^(older|behind)$ ]] && return "$PEER_IS_NEWER"
  return "$UNDECIDED"
}

fence_peer() {
  read_drbd_state
  if [ "$role" != Primary ]; then
    decide_takeover
  elif active_node_may_continue; then
    return "$PEER_IS_OUTDATED"
  else
    return "$UNDECIDED"
  fi
}

# The service can raise both stamps at any moment. It writes the disk's first, so that one is read last.
judge_mounted_copy() {
  read_record
  read_mounted_stamp
  judge_copy
}

# The new stamp outranks the abandoned copy for good. If this report fails, the service makes the next one.
force_claim() {
  local highest
  judge_mounted_copy
  highest=$stamp
  [ "$standing" != older ] || highest=$recorded_stamp
  write_stamp $(((highest / FORCED_STEP + 1) * FORCED_STEP)) || return
  log "The owner has chosen the copy of $NODE."
  [ "$standing" = away ] || report
  return 0
}

await_admission() {
  local deadline
  read_uptime
  deadline=$((uptime + ADMISSION_SECONDS))
  standing=away
  while read_drbd_state; do
    # A start that does not depend on the witness does not wait for one that is known to be unreachable.
    ! has_happened away || ! may_serve || return 0
    judge_mounted_copy
    ! may_serve || return 0
    [ "$standing" != older ] && ! has_passed "$deadline" || return
    pause 2
  done
}

# Prints the reason for a refusal.
admit() {
  read_drbd_state
  if is_forced; then
    force_claim || { echo "Cannot write $MOUNT/$STAMP_FILE" && return 1; }
  elif ! happened_within granted "$ADMISSION_SECONDS" && ! await_admission; then
    case $standing in
      older) echo 'The witness records newer data than this disk has' ;;
      *) echo "Neither $PEER nor the witness confirms that this disk has the current data" ;;
    esac
    return 1
  fi
  note_event admitted
}
