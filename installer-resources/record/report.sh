# shellcheck shell=bash disable=SC2034,SC2154
# Written by Futago, the same on both nodes. To undo: futago remove.
# The service's exchange with the witness. It is a process of its own, because it waits while the data disk does.

readonly REPORT_SECONDS=5
# For a standby that is in sync, and while the witness is unreachable: sshd penalizes frequent failed logins.
readonly SLOW_REPORT_SECONDS=10
# A node that has booted first gives its peer this much time to connect.
readonly PEER_WAIT_SECONDS=10
readonly PROMOTION_SCORE=master-drbd

# An open file would delay the unmount that follows PostgreSQL's stop. A forced claim writes the stamp itself, and a
# crashed copy has a PID file by then.
database_is_running() {
  [ "$role" = Primary ] && data_is_mounted && [ -e "$MOUNT/data/postmaster.pid" ] &&
    { has_happened admitted || ! is_forced; }
}

# The answer to the previous report serves as the reading for this one.
report_as_active_node() {
  [ -n "$epoch" ] || read_record
  read_mounted_stamp
  judge_copy
  read_drbd_state
  [ "$standing" != away ] || return 0
  if may_serve; then
    note_event admitted
  elif ! has_happened admitted; then
    epoch=
    return
  elif is_connected; then
    log "Both disks are older than the witness records. The database was started while the witness was unreachable."
  else
    reboot_now "the witness records that $PEER has newer data."
  fi
  outcome=
  report
  judge_copy
}

# DRBD cannot know that the peer has written alone, and Pacemaker might stop the database in order to move it here.
outdate_stale_copy() {
  [[ $standing == older || ($standing == behind && $peer_disk == *Unknown) ]] && ! is_forced || return 0
  log "The witness records newer data than $NODE has. Marking its disk as outdated."
  drbdadm outdate "$RESOURCE" && pacemaker attrd_updater --name "$PROMOTION_SCORE" --delete
}

# DRBD's agent gives no score to a disk that has not met its peer since it was attached. The promotion claims the record.
offer_lone_start() {
  [ "$disk $standing" = 'Consistent holder' ] && ! has_promised && ! happened_within changed "$PEER_WAIT_SECONDS" &&
    pacemaker attrd_updater --name "$PROMOTION_SCORE" --update 5
}

# The command did not finish, and the peer runs the database. The choice would let this node take over without a claim
# later. If both disks are older than the record, it is still needed, because the peer cannot serve either.
withdraw_overtaken_choice() {
  [[ "$role $peer_role" == 'Secondary Primary' && $standing != older ]] && is_forced || return 0
  log "$PEER is active, so the owner's choice of the copy of $NODE no longer applies."
  rm -f "$FORCED"
}

check_as_standby() {
  local state="$role $connection $disk"
  if ! read_record; then
    standing=away
  elif [[ ! $disk =~ ^(UpToDate|Consistent|Outdated)$ ]]; then
    standing=incomplete
  elif ! read_stamp_on_disk; then
    standing=unreadable
  else
    judge_copy
    read_drbd_state
    if [[ $state == "$role $connection $disk" && $role == Secondary && $disk != Outdated ]] && ! is_connected; then
      outdate_stale_copy
      offer_lone_start
    fi
  fi
  withdraw_overtaken_choice
  epoch=
}

exchange_with_witness() {
  local began
  read_uptime
  began=$uptime
  if database_is_running; then
    report_as_active_node
    # A claim has changed the record since the previous report.
    [ -z "$epoch" ] || [ "$outcome" != unchanged ] || report_as_active_node
  else
    check_as_standby
  fi
  if [ "$standing" != away ]; then
    ! has_happened away || log "The record on the witness answers again."
    forget_event away
  elif ! has_happened away; then
    echo "$began" >"$RUN_DIRECTORY/away"
    log "The record on the witness does not answer. $(tail -n 1 "$WITNESS_ERROR")"
  fi
  # Corosync's heuristic reads this, so that a stale node cannot keep the witness's vote in a network partition.
  if [[ $holders == "$NODE" && $standing =~ ^(holder|incomplete)$ ]]; then note_event sole; else forget_event sole; fi
  printf '%-299s\n' "$standing $holders" 1<>"$RUN_DIRECTORY/standing"
}

# Sets next_exchange. One request that fails does not yet mean that the witness is down, and the active node
# reports the end of a resynchronization within moments.
schedule_exchange() {
  local seconds=$REPORT_SECONDS
  if happened_within away "$AWAY_SECONDS" || { [ "$standing" = behind ] && happened_within changed "$REPORT_SECONDS"; }; then
    seconds=1
  elif has_happened away || { [ "$role $standing" = 'Secondary holder' ] && is_mirroring; }; then
    seconds=$SLOW_REPORT_SECONDS
  fi
  read_uptime
  next_exchange=$((uptime + seconds))
}

keep_exchanging() {
  local next_exchange=0 state last_state=
  while read_drbd_state; do
    state="$role $connection $disk $peer_disk"
    ! database_is_running || state+=' running'
    if [ "$state" != "$last_state" ] || has_passed "$next_exchange"; then
      [ "$state" = "$last_state" ] || note_event changed
      last_state=$state
      exchange_with_witness
      schedule_exchange
    fi
    pause 1
  done
}
