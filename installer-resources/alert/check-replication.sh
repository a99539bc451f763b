# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# What each node knows best itself: its DRBD disk and its Corosync links.

readonly DRBDADM_FAILED=20

# Sets connection and disks. Both stay empty if DRBD does not answer in time, which does not mean that it is down.
read_drbd_state() {
  disks=
  connection=$(timeout "$QUERY_SECONDS" drbdadm cstate "$DRBD_RESOURCE" 2>/dev/null)
  case $? in
    0) disks=$(timeout "$QUERY_SECONDS" drbdadm dstate "$DRBD_RESOURCE" 2>/dev/null) || connection= ;;
    "$TIMED_OUT") connection= ;;
    # drbdadm has a timeout of its own, and uses the same status if the kernel module is missing.
    "$DRBDADM_FAILED") if [ -e /proc/drbd ]; then connection=; else connection=Unconfigured; fi ;;
    *) connection=Unconfigured ;;
  esac
  [[ ! $connection/$disks =~ ^(Connected|Verify.)/UpToDate/UpToDate$ ]] || replicating=true
}

check_drbd_disk() {
  local problem=replication:$NODE disk=${disks%/*}
  case $connection/$disk in
    Unconfigured/*)
      # Pacemaker stops DRBD on a node in standby mode.
      node_has "$NODE" standby true || report "$problem" "$TODAY" "cluster.finding.drbd-down" "$NODE" "$DRBD_RESOURCE"
      ;;
    */Diskless | */Failed) report "$problem" "$TODAY" "storage.disk-failed" "$NODE" "$disk" "$DRBD_RESOURCE" ;;
    StandAlone/*) report "$problem" "$TODAY" "cluster.finding.drbd-stand-alone" "$NODE" "$DRBD_RESOURCE" ;;
    */UpToDate) report_ok "$problem" ;;
    SyncTarget/* | Connected/Inconsistent) report "$problem" "$TODAY" "cluster.finding.drbd-syncing" "$NODE" ;;
    Connected/* | PausedSync?/*) report "$problem" "$TODAY" "cluster.finding.drbd-disk" "$NODE" "$disk" ;;
  esac
}

check_drbd_connection() {
  case $connection in
    Connected | Sync* | PausedSync? | Verify?) report_ok replication:{link,rollback-conflict} ;;
    Unconfigured | StandAlone) ;;
    *)
      # A missing node has its own finding.
      ! both_nodes_run_resources ||
        report replication:link "$TODAY" "cluster.finding.drbd-not-connected" "$NODE" "$connection"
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
