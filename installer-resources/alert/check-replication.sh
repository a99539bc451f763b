# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# What each node knows best itself: its DRBD disk and its Corosync links.

# Sets DRBD's state. The connection is empty if DRBD does not answer, which does not mean that it is down.
observe_drbd() {
  if query_drbd timeout "$QUERY_SECONDS"; then
    [ "$role" != Unknown ] || connection=Unconfigured
  elif (($? == TIMED_OUT)) || [ -e /proc/drbd ]; then
    connection=
  else
    connection=Unconfigured
  fi
  ! is_mirroring || replicating=true
}

check_drbd_disk() {
  local problem=replication:$NODE
  case $connection/$disk in
    Unconfigured/*)
      # Pacemaker stops DRBD on a node in standby mode.
      node_has "$NODE" standby true || report "$problem" "$TODAY" "cluster.finding.drbd-down" "$NODE" "$DRBD_RESOURCE"
      ;;
    */Diskless | */Failed) report "$problem" "$TODAY" "storage.disk-failed" "$NODE" "$disk" "$DRBD_RESOURCE" ;;
    StandAlone/*) report "$problem" "$TODAY" "cluster.finding.drbd-stand-alone" "$NODE" "$DRBD_RESOURCE" ;;
    */UpToDate) report_ok "$problem" ;;
    Connected/Inconsistent) report "$problem" "$TODAY" "cluster.finding.drbd-syncing" "$NODE" ;;
    Connected/*) report "$problem" "$TODAY" "cluster.finding.drbd-disk" "$NODE" "$disk" ;;
  esac
}

# Only the kernel's log says why DRBD has refused its peer.
has_split_brain() {
  [[ $(timeout "$QUERY_SECONDS" dmesg 2>/dev/null | grep -E "drbd.*(Split-Brain detected but unresolved|Handshake)" | tail -n 1) == *Split-Brain* ]]
}

check_drbd_connection() {
  case $connection in
    Connected) report_ok replication:{link,rollback-conflict,split-brain} ;;
    StandAlone) ! has_split_brain || report replication:split-brain "$URGENT" "cluster.finding.split-brain" ;;
    Unconfigured) ;;
    *)
      # A missing node has its own finding.
      ! both_nodes_run_resources ||
        report replication:link "$TODAY" "cluster.finding.drbd-not-connected" "$NODE" "$shown_connection"
      ;;
  esac
}

check_links() {
  ((${#NETWORKS[@]} > 0)) || return 0
  case $(timeout "$QUERY_SECONDS" corosync-cfgtool -s 2>/dev/null) in
    *'ID 0'*disconnected*'ID 1'*disconnected*) ;;
    *'ID 0'*disconnected*'ID 1'*) report network:links "$TODAY" "cluster.finding.first-network-down" "${NETWORKS[0]}" ;;
    *'ID 1'*disconnected*) report network:links "$TODAY" "cluster.finding.second-network-down" "${NETWORKS[1]}" ;;
    *'ID 1'*) report_ok network:links ;;
  esac
}

# The conflict has its own finding, and the usual advice to reconnect DRBD would be wrong.
has_rollback_conflict() {
  local notices=$HEALTH_DIRECTORY/notices.warnings
  read_health
  [[ -n $own_check && -s $notices && $(<"$notices") == *"warning${TAB}rollback-conflict$TAB"* ]]
}

node_findings() {
  report_ok "monitoring:pacemaker-$NODE"
  if [ -n "$connection" ] && ! has_rollback_conflict; then
    check_drbd_disk
    check_drbd_connection
  fi
  check_witness
  check_links
}

# DRBD resources that the owner has added, for example for the WAL.
check_other_resources() {
  local resources resource state
  resources=$(timeout "$QUERY_SECONDS" drbdadm sh-resources 2>/dev/null) || return 0
  for resource in $resources; do
    [ "$resource" != "$DRBD_RESOURCE" ] || continue
    state=$(timeout "$QUERY_SECONDS" drbdadm dstate "$resource" 2>/dev/null) || continue
    if grep -qvx UpToDate/UpToDate <<<"$state"; then
      report "replication:other-$NODE" "$TODAY" "health.other-drbd" "$resource" "$NODE" "$state"
      return
    fi
  done
  report_ok "replication:other-$NODE"
}
