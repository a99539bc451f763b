# shellcheck shell=bash disable=SC2034,SC2154
# Written by Futago, the same on both nodes. To undo: futago remove.
# What the record means for this node's copy, and the two ways in which the record changes.

# The kernel discards the output of DRBD's handlers.
log() {
  timeout 2 logger --tag futago-record --priority local0.warning -- "$*"
}

# Any of Pacemaker's daemons might be frozen.
pacemaker() {
  timeout -s KILL 5 "$@" 2>/dev/null
}

# Needs the stamp and the record. Sets standing:
#   away     the witness has not answered
#   blank    the record says nothing about this data
#   older    this disk has gone back in time, or the owner has chosen the other copy
#   behind   the peer is the sole holder
#   holder   this node is a holder
judge_copy() {
  if [ -z "$epoch" ]; then
    standing=away
  elif [ "$recorded_data" != "$data" ]; then
    standing=blank
  elif ((stamp < recorded_stamp)); then
    standing=older
  elif [[ ,$holders, != *,"$NODE",* ]]; then
    standing=behind
  else
    standing=holder
  fi
}

# Makes this node the sole holder. It raises the epoch even if this node is that already, which voids every report that
# is still on its way. Argument: the standings that allow it, as a pattern.
claim() {
  read_record
  judge_copy
  while [[ $standing =~ ^($1)$ ]]; do
    ! change_record "$NODE" "$data" "$recorded_stamp" || return 0
    judge_copy
  done
  return 1
}

# The active node records the disks that its writes reach. The order matters. The write begins after the record was
# read, so it cannot be mirrored to a peer that had claimed the record by then. A later claim changes the epoch.
report() {
  local current=
  write_stamp $((stamp + 1)) || return
  read_drbd_state
  [ "$disk" != UpToDate ] || current=$NODE
  [ "$connection $peer_disk" != 'Connected UpToDate' ] || current+=${current:+,}$PEER
  [ "$role" = Primary ] && [ -n "$current" ] && change_record "$current" "$data" "$stamp"
}

# For a Primary. DRBD has made it one only with its peer, after a claim, or because the peer's disk is marked as
# outdated. That mark is on this node's own disk, and survives a rollback. So a copy that is alone needs the record's
# word once after each promotion.
may_serve() {
  case $standing in
    holder | behind) return 0 ;;
    older) return 1 ;;
    *) is_connected || has_happened admitted ;;
  esac
}

# Whatever only this node has must never be acknowledged. It returns as a copy of its peer. Argument: the reason.
reboot_now() {
  log "Rebooting: $1"
  read_drbd_state
  [ "$role" != Primary ] || is_connected || echo b >/proc/sysrq-trigger
}
