# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Why this node does not start the database although its peer is gone. SurvivorNotServing.java does the same.

# During a normal failover, the node briefly waits for the witness's vote.
readonly HELD_BACK_SECONDS=25

# Prints the key of the text, if there is an obstacle. Needs the state of DRBD and the constraints.
takeover_obstacle() {
  local record_standing record_holders record_agreement
  read_record_status
  if [[ $disk =~ ^(Diskless|Failed|Inconsistent)$ ]]; then
    echo "cluster.finding.left-broken"
  elif [ "$record_standing" = older ]; then
    echo "cluster.finding.left-older"
  elif [[ $record_agreement == promised && $record_standing != behind ]]; then
    echo "cluster.finding.left-promised"
  elif [[ $record_standing == behind || $disk == Outdated || $constraints == *drbd-fence*"value=\"$PEER\""* ]]; then
    echo "cluster.finding.left-old"
  elif [ "$record_standing" = unreachable ]; then
    echo "cluster.finding.left-unconfirmed"
  elif [ "$record_standing" = blank ]; then
    echo "cluster.finding.left-blank"
  elif [ "$record_standing" = holder ]; then
    $has_quorum || echo "cluster.finding.left-newest"
  elif [ "$disk" = Consistent ] || ! $has_quorum; then
    echo "cluster.finding.left-unknown"
  fi
}

check_survivor() {
  local key='' since
  [ -n "$active_node" ] || ! node_has "$PEER" online false || node_has "$PEER" unclean true || key=$(takeover_obstacle)
  if [ -z "$key" ]; then
    [ ! -e held-back ] || rm -f held-back
    report_ok cluster:survivor
  elif ! since=$(read_number held-back); then
    write_file held-back "$uptime"
  elif ((uptime - since >= HELD_BACK_SECONDS)); then
    report cluster:survivor "$URGENT" "$key" "$NODE" "$PEER"
  fi
}
