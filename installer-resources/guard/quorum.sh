# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# In a cluster with a witness, the running Corosync can have quorum rules that its configuration lacks.

has_witness() {
  local configuration=
  { read -r -d '' configuration </etc/corosync/corosync.conf; } 2>/dev/null
  [[ $configuration != *'two_node: 1'* ]]
}

# A node that is forced to serve without peer and witness is put into two_node mode. In that mode, SBD would reset it
# when its peer next leaves. SBD does not notice that a reload deletes the key.
restore_witness_vote() {
  log "$PEER is back; counting the witness's vote again"
  timeout -s KILL 5 corosync-cmapctl -s quorum.two_node u8 0 && timeout -s KILL 10 corosync-cfgtool -R >/dev/null
}

correct_quorum_rules() {
  local quorum
  has_witness || return 0
  quorum=$(exec timeout -s KILL 5 corosync-quorumtool -s 2>/dev/null)
  if [[ $quorum == *2Node* ]]; then
    [[ ! $quorum =~ Nodes:\ +2 ]] || restore_witness_vote
  elif [[ $quorum == *WaitForAll* && $quorum =~ Quorate:\ +No ]]; then
    # No reload ends this mode. It would keep a node that has lost its quorum from regaining it with the witness.
    timeout -s KILL 5 corosync-cmapctl -s quorum.cancel_wait_for_all u8 1
  fi
}
