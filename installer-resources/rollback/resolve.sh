# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Carries out the decision about this node's copy.

# Both hold "DETECTED_TIME DATA_TIME". futago-health reads the first one.
readonly LAST_ROLLBACK=$RUN_DIRECTORY/last SAVED_ROLLBACK=$STATE_DIRECTORY/last

record_rollback() {
  printf '%(%s)T %s\n' -1 "$data_time" >"$LAST_ROLLBACK"
  mkdir -p "$STATE_DIRECTORY" && cp "$LAST_ROLLBACK" "$SAVED_ROLLBACK" && sync "$SAVED_ROLLBACK" "$STATE_DIRECTORY"
}

restore_rollback_record() {
  [ -e "$LAST_ROLLBACK" ] || [ ! -e "$SAVED_ROLLBACK" ] || cp "$SAVED_ROLLBACK" "$LAST_ROLLBACK"
}

# A full system disk only loses the record. Argument: the detached disk.
discard_older_copy() {
  log "$1 has gone back in time (this node: $own_copy, $PEER: $peer_copy). DRBD will copy the entire disk from $PEER."
  record_rollback
  mark_as_blank "$1"
}

# Calls a function with the detached disk as its argument. DRBD must be a disconnected Secondary.
while_detached() {
  local path
  read_drbd_state
  [ "$role $connection" = 'Secondary StandAlone' ] ||
    refuse "Not changing the disk: DRBD on $NODE is $role and $connection, not a disconnected Secondary." || return
  path=$(backing_disk) && drbdadm detach "$RESOURCE" || return
  if "$1" "$path"; then
    FUTAGO_COPY_IS_DECIDED=yes drbdadm attach "$RESOURCE"
  else
    drbdadm attach "$RESOURCE"
    return 1
  fi
}

# The owner has chosen this copy in a conflict.
keep_copy() {
  read_drbd_state
  [ "$disk" = Outdated ] || return 0
  disconnect && while_detached mark_as_promotable
}

# Without --force, DRBD would negotiate with the peer, and mark the Secondary's disk as outdated.
disconnect() {
  [ "$connection" = StandAlone ] || drbdadm disconnect --force "$RESOURCE"
}

# A failed command would print the shared secret. futago-reconnect tries again.
connect() {
  drbdadm connect "$RESOURCE" >/dev/null 2>&1
}
