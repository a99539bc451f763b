# shellcheck shell=bash disable=SC2034
# A standby in a healthy cluster with a witness. A scenario changes these variables, and calls tick for a round.
NODE=bob PEER=alice
disk=UpToDate connection=Connected peer_disk=UpToDate
peer=member quorate=Yes vote=' (cast vote)' since=08:00:00 joins=1 peer_answers=true tool_status=0
cib_version=1 action_runs=false controller=S_IDLE fencing=success

# The scripts replace their subshell with "timeout -s KILL SECONDS PROGRAM ARGUMENTS".
exec() { "$@"; }
timeout() {
  case ${*:4} in
    corosync-qdevice-tool*)
      printf '%s\n' "Ring ID:  1.$joins$peer" "Quorate:  $quorate" '    0 Node ID = 2, State = member' \
        "    1 Node ID = 1, State = $peer" "Last poll call:  09:00:00$vote" "${since:+Connected since: $since}"
      return "$tool_status"
      ;;
    *runtime.members.) echo "runtime.members.1.join_count (u32) = $joins" ;;
    *cancel_wait_for_all*) echo resume ;;
    *--no-children) echo "$cib_version" ;;
    *call-id*) $action_runs || return 105 ;;
    *--dc_lookup) echo 'Designated Controller is: bob' ;;
    *'--status bob') echo "$controller" ;;
    *'--status alice') $peer_answers && echo S_NOT_DC ;;
    crm_mon*) echo "<fence_event action=\"reboot\" status=\"$fencing\"" ;;
    *futago/lrm_rsc_op) echo cancel ;;
  esac
}
log() { :; }
sync() { :; }
has_witness() { :; }
read_drbd_state() { :; }

lose_peer() { peer=dead connection=Connecting peer_disk=DUnknown; }
tick() {
  watch_witness
  confirm_lost_cancellation
  wait
}

tick
