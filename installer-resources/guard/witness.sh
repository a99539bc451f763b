# shellcheck shell=bash disable=SC2034,SC2154
# Written by Futago, the same on both nodes. To undo: futago remove.
# Keeps the confirmation on which DRBD's fence-peer handler decides, and ends a needless wait for all votes.

# Exists while the node with the only current copy waits for the witness. A watchdog can reboot it meanwhile.
readonly WAITING_SURVIVOR=/var/lib/futago/waiting-survivor
# After a longer absence, the owner might have chosen the other copy.
readonly REBOOT_MINUTES=10
# About 10 s, for a witness that is booting too.
readonly MISSING_WITNESS_ROUNDS=5

witness=none
last_confirmed=
rounds_without_quorum=0
has_only_copy=false
[ -z "$(find "$WAITING_SURVIVOR" -mmin "-$REBOOT_MINUTES" 2>/dev/null)" ] || has_only_copy=true

has_witness() {
  local configuration=
  { read -r -d '' configuration </etc/corosync/corosync.conf; } 2>/dev/null
  [[ $configuration != *'two_node: 1'* ]]
}

write_confirmation() {
  echo "$*" >"$CONFIRMATION.new" && mv "$CONFIRMATION.new" "$CONFIRMATION"
}

peer_is_outdated() {
  [[ $disk = UpToDate && $connection != Connected && $peer_disk =~ ^(Outdated|Inconsistent)$ ]]
}

# Such a disk looks current to DRBD whatever the peer has written.
is_cut_off() {
  [[ $disk = UpToDate && $connection != Connected ]]
}

# A peer that answers within one cluster has also delivered the constraint with which it would write alone.
has_missed_nothing() {
  peer_is_outdated || { ((members > 1)) && ! is_cut_off && shares_cib_with_peer; }
}

# The order matters: the proof must be newer than what it confirms.
confirm_connection() {
  read_quorum_loss
  local state="$ring $witness_connection $quorum_loss"
  [ "$state" != "$last_confirmed" ] || return 0
  read_join_counts && read_drbd_state && has_missed_nothing &&
    write_confirmation "$witness_connection" "$join_counts" "$quorum_loss" || return
  last_confirmed=$state
  ((members == 1)) || restore_witness_vote
}

# A node that is forced to serve without peer and witness is put into two_node mode. In that mode, SBD would reset it
# when its peer next leaves. SBD does not notice that a reload deletes the key.
restore_witness_vote() {
  [[ $(timeout -s KILL 5 corosync-cmapctl -g quorum.two_node 2>/dev/null) == *' = 1' ]] || return 0
  log "$PEER is back; counting the witness's vote again"
  timeout -s KILL 5 corosync-cmapctl -s quorum.two_node u8 0 && timeout -s KILL 10 corosync-cfgtool -R >/dev/null
}

# Pacemaker takes DRBD down without quorum, so its last state must be remembered.
track_only_copy() {
  if peer_is_outdated; then
    has_only_copy=true
  elif [ "$connection" = Connected ] || { ((members > 1)) && $has_quorum; }; then
    has_only_copy=false
  fi
  if $has_only_copy && ! $has_quorum; then
    [ -e "$WAITING_SURVIVOR" ] || { : >"$WAITING_SURVIVOR" && sync -d "$WAITING_SURVIVOR"; } &
  elif [ -e "$WAITING_SURVIVOR" ]; then
    { rm -f "$WAITING_SURVIVOR" && sync -d "${WAITING_SURVIVOR%/*}"; } &
  fi
}

cancel_wait_for_all() {
  log "$1"
  timeout -s KILL 5 corosync-cmapctl -s quorum.cancel_wait_for_all u8 1
}

# After a start, and after every loss of quorum, Corosync waits for all three votes.
regain_quorum() {
  if ((members > 1)); then
    ((++rounds_without_quorum < MISSING_WITNESS_ROUNDS)) ||
      cancel_wait_for_all "Both nodes are up; starting without the witness"
  elif $has_only_copy && $has_vote; then
    cancel_wait_for_all "The witness votes again, and only $NODE has the latest data; resuming without $PEER"
  fi
}

# Sets witness to none, unknown, confirmed or unconfirmed.
watch_witness() {
  if ! has_witness; then
    witness=none last_confirmed=
    [ ! -e "$CONFIRMATION" ] || rm -f "$CONFIRMATION" "$WAITING_SURVIVOR"
    return
  fi
  witness=unknown
  read_vote || return 0
  [ -e "$CONFIRMATION" ] || write_confirmation none
  # A Corosync that got its witness by a reload does not wait for all, and can regain its quorum without a join.
  $has_quorum || printf '%s\n' "$(</proc/uptime)" >"$QUORUM_LOSS"
  if confirm_connection; then witness=confirmed; else witness=unconfirmed; fi
  track_only_copy
  if $has_quorum; then rounds_without_quorum=0; else regain_quorum; fi
}
