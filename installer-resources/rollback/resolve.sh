# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Carries out the decisions about the copies.

# Both hold "DETECTED_TIME DATA_TIME". futago-health reads the first one.
readonly LAST_ROLLBACK=$RUN_DIRECTORY/last SAVED_ROLLBACK=$STATE_DIRECTORY/last
readonly BAN=futago-rollback-unchecked
# Longer than "futago repair" needs to move the database.
readonly KEPT_SECONDS=600

record_rollback() {
  printf '%(%s)T %s\n' -1 "$data_time" >"$LAST_ROLLBACK"
  mkdir -p "$STATE_DIRECTORY" && cp "$LAST_ROLLBACK" "$SAVED_ROLLBACK" && sync -d "$SAVED_ROLLBACK" "$STATE_DIRECTORY"
}

restore_rollback_record() {
  [ -e "$LAST_ROLLBACK" ] || [ ! -e "$SAVED_ROLLBACK" ] || cp "$SAVED_ROLLBACK" "$LAST_ROLLBACK"
}

# A full system disk only loses the record. Argument: the detached disk.
discard_older_copy() {
  log "$1 has gone back in time (this node: $own_copy, $PEER: $peer_copy). DRBD will copy the entire disk from $PEER."
  mark_as_blank "$1" || return
  record_rollback || true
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

# A peer that was restored from an image without this program checks nothing, and would start to serve.
ban_unchecked_peer() {
  local resources
  resources=$(pacemaker crm_mon --output-as=xml --include=none,resources) || return
  [[ $resources =~ \ role=\"(Promoted|Master)\" ]] ||
    pacemaker cibadmin --modify --allow-create --scope constraints --xml-text \
      "<rsc_location id='$BAN' rsc='ms_drbd' role='Promoted' node='$PEER' score='-INFINITY'/>"
}

# Succeeds only if it is certain that there is no ban.
lift_ban() {
  pacemaker cibadmin --query --xpath "//rsc_location[@id='$BAN']" >/dev/null
  (($? == NO_SUCH_OBJECT)) || pacemaker cibadmin --delete --xml-text "<rsc_location id='$BAN'/>"
}

# For an older copy that was already attached when the conflict was found.
outdate_unless_kept() {
  [[ ! $disk =~ ^(UpToDate|Consistent)$ ]] || happened_within kept "$KEPT_SECONDS" || drbdadm outdate "$RESOURCE"
}

# The owner has chosen this copy in a conflict.
keep_copy() {
  note_event kept
  read_drbd_state
  [ "$disk" = Outdated ] || return 0
  disconnect && while_detached mark_as_promotable
}

# Without --force, DRBD would negotiate with the peer, and mark the Secondary's disk as outdated.
disconnect() {
  [ "$connection" = StandAlone ] || drbdadm disconnect --force "$RESOURCE"
}

# A failed command would print the shared secret. It also fails if another process has just connected DRBD.
connect() {
  drbdadm connect "$RESOURCE" >/dev/null 2>&1
  read_drbd_state
  [[ ! $connection =~ ^(StandAlone|Unknown)$ ]] || refuse "DRBD on $NODE has not connected. See \"journalctl -k\"."
}
