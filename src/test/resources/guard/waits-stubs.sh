# shellcheck shell=bash disable=SC2034
# A standby in a healthy cluster with a witness. A scenario changes these variables, and calls tick for a round.
NODE=bob PEER=alice
nodes=2 quorate=Yes flags='Quorate Qdevice' tool_hangs=false peer_answers=true
cib_version=1 action_runs=false controller=S_IDLE fencing=success

# The scripts replace their subshell with "timeout -s KILL SECONDS PROGRAM ARGUMENTS".
exec() { "$@"; }
timeout() {
  case ${*:4} in
    corosync-quorumtool*) $tool_hangs || printf '%-18s%s\n' Nodes: "$nodes" Quorate: "$quorate" Flags: "$flags" ;;
    *'quorum.cancel_wait_for_all u8 1') echo resume ;;
    *'quorum.two_node u8 0') echo 'count the witness' ;;
    'corosync-cfgtool -R') touch reloaded ;;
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

tick() {
  confirm_lost_cancellation
  correct_quorum_rules
}

echo 'device {' >corosync.conf
tick
