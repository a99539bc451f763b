# shellcheck shell=bash disable=SC2154
# Written by Futago, the same on both nodes. To undo: futago remove.
# Ends Pacemaker's wait for the cancellation of a DRBD monitor. A node confirms that by deleting the monitor from the
# CIB. If a rejoining controller has just had the node's history erased, nothing is deleted, and Pacemaker recovers
# from no other fault for six minutes.

readonly NODE_IDS=(1 2)
readonly RUNNING_ACTIONS="//lrm_rsc_op[@call-id='-1']"
readonly DRBD_MONITORS='<lrm_rsc_op id="drbd_monitor_20000"/><lrm_rsc_op id="drbd_monitor_30000"/>'

seen_cib_version=
idle_cib_version=

# Succeeds if Pacemaker is busy although no agent runs, and nothing has happened since the last call.
transition_is_stalled() {
  local version previous=$seen_cib_version
  version=$(pacemaker cibadmin --query --no-children 2>/dev/null) || return
  seen_cib_version=$version
  [[ $version = "$previous" && $version != "$idle_cib_version" ]] && cib_lacks "$RUNNING_ACTIONS" && ask_dc || return
  [[ $dc_state != *S_IDLE* ]] || idle_cib_version=$version
  [[ $dc_state =~ S_(TRANSITION_ENGINE|POLICY_ENGINE|INTEGRATION|FINALIZE_JOIN) ]] && ! fencing_might_be_pending
}

fencing_might_be_pending() {
  local status
  ! status=$(pacemaker crm_mon --output-as=xml 2>/dev/null) || [[ $status == *'<fence_event '*' status="pending"'* ]]
}

# Deletes stand-ins for the monitors, which the scheduler ignores. If no cancellation is awaited, Pacemaker only
# recalculates its plan.
confirm_lost_cancellation() {
  local id holders=//node_state/futago
  transition_is_stalled || return 0
  log "Pacemaker is waiting although no action runs; confirming the cancellation of DRBD's monitor"
  for id in "${NODE_IDS[@]}"; do
    pacemaker cibadmin --modify --scope status --xml-text "<node_state id=\"$id\"><futago>$DRBD_MONITORS</futago></node_state>"
  done
  pacemaker cibadmin --delete-all --force --xpath "$holders/lrm_rsc_op"
  pacemaker cibadmin --delete-all --force --xpath "$holders"
}
