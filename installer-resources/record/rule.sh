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

# Makes a holder the sole holder. It raises the epoch even if this node is that already, which voids every report that
# is still on its way. Otherwise it sets standing, which can also be "unreadable".
claim() {
  read_record
  while standing=unreadable && read_stamp_on_disk && judge_copy && [ "$standing" = holder ]; do
    ! change_record "$NODE" "$data" "$recorded_stamp" || return 0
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

# For a Primary. Without a claim, DRBD makes it one in two cases that prove nothing about its data. The peer's disk is
# marked as outdated, but that mark survives a rollback. Or DRBD is connected, but has had only one disk to compare.
may_serve() {
  if [ "$standing" = older ]; then
    return 1
  elif has_happened admitted; then
    return 0
  elif ! is_connected; then
    [[ $standing =~ ^(holder|behind)$ ]]
  elif is_attached && [[ $peer_disk =~ ^(UpToDate|Consistent|Outdated|Inconsistent)$ ]]; then
    return 0
  else
    has_happened mirrored || { [ "$standing" = holder ] && is_attached && ! has_promised; }
  fi
}

# Whatever only this node has must never be acknowledged. It returns as a copy of its peer. Argument: the reason.
reboot_now() {
  log "Rebooting: $1"
  read_drbd_state
  [ "$role" != Primary ] || is_connected || echo b >/proc/sysrq-trigger
}
