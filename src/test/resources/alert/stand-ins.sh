# shellcheck shell=bash disable=SC2034,SC2154,SC2317
# Stands in for the clock and for the programs that futago-alert runs. Their answers are files in the node's directory
# $here, and the attributes of both nodes are files next to it.

read_clock() {
  now=$(<"$here/../now")
  uptime=$((now - 1700000000))
}

# A file "NAME.hangs" makes that program time out.
timeout() {
  while [[ $1 =~ ^(-s|KILL|[0-9]+)$ ]]; do shift; done
  [ ! -e "$here/$1.hangs" ] || return 124
  "$@"
}

nice() { "$@"; }
data_is_mounted() { [ -e "$here/mounted" ]; }
port_is_open() { [ -e "$here/../port-open" ]; }
crm_mon() { printf '%s\n' "$(<"$here/crm_mon.xml")"; }
cibadmin() { printf '%s\n' "$(<"$here/constraints")"; }
drbdadm() { [ -s "$here/$1" ] && printf '%s\n' "$(<"$here/$1")"; }
systemctl() { echo active; }
dmesg() { cat "$here/kernel-log" 2>/dev/null; }
corosync-quorumtool() { cat "$here/quorum" 2>/dev/null; }
corosync-qdevice-tool() { [ -e "$here/../witness-off" ] || echo 'State: Connected'; }
hostname() { echo "$NODE"; }

# The files "cstate" and "dstate" hold the state in the words of drbdadm. They are empty while DRBD is down.
query_drbd() {
  local answer
  forget_drbd_state
  answer=$(timeout 1 drbdadm cstate) || return $(($? == 1 ? 0 : $?))
  role=Secondary shown_connection=$answer connection=${answer/WFConnection/Connecting}
  [[ ! $answer =~ Sync|Verify ]] || connection=Connected
  IFS=/ read -r disk peer_disk <"$here/dstate" || :
}

crm_simulate() {
  local standby=alice
  [ "${!#}" != alice ] || standby=bob
  echo 'Revised Cluster Status:'
  [ -e "$here/../banned" ] || echo "  * pgsql (ocf:heartbeat:pgsql): Started $standby"
}

attrd_updater() {
  local file
  case $1 in
    --private) echo "name=\"$3\" host=\"$NODE\" value=\"${5:-}\"" >"$here/attribute-$3" ;;
    --query)
      for file in "$here"/../*/"attribute-$4"; do
        [[ ! -e $file || (-e $here/../partitioned && ${file%/*} != */"$NODE") ]] || echo "$(<"$file")"
      done
      ;;
  esac
}

# Replaces curl. The file "offline" makes every request fail.
use_fake_channels() {
  probe_channel() {
    outcome=accepted
    [ ! -e "$here/offline" ] || outcome=failed cause=alerts.cause.away detail='curl 7, 000'
  }
  deliver() {
    probe_channel
    [ "$outcome" != accepted ] || printf '%s\0' "$(<"$1")" >>"$here/../delivered"
  }
  send_keepalive() {
    outcome=accepted
    echo "$now" >>"$here/../keepalives"
  }
  save_state() { :; }
}

# What futago-health writes. The file "client-check" holds the state and since when.
write_health() {
  local state since
  if [ -s "$here/client-check" ]; then
    IFS=, read -r state since <"$here/client-check"
    printf '%s\t' "uptime $uptime" "state $state" "since $since" "checked $uptime" "detail ${observed_detail:-test}" \
      "server ${server_observation:-unknown}" >"$HEALTH_DIRECTORY/status"
  else
    : >"$HEALTH_DIRECTORY/status"
  fi
}

# One pass of the service's loop. Arguments: further checks.
step() {
  local check queue
  write_health
  [ -e started ] || { migrate && note_start; }
  for check in cluster "$@"; do
    (run_check "$check")
  done
  (run_round)
  for queue in "${QUEUES[@]}"; do
    send_queue "$queue"
  done
}
