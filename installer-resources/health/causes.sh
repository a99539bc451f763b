# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Records what might explain an outage, while Pacemaker still shows it. "futago history" picks the cause.

# The low priority leaves the CPU to the failover.
ask_cluster() {
  nice -n 19 timeout -s KILL 20 "$@" 2>/dev/null
}

pacemaker_causes() {
  local line
  while read -r line; do
    case $line in
      '<node '*' online="false"'*' expected_up="true"'*) echo "node-lost $(xml_attribute "$line" name)" ;;
      '<node '*' online="false"'* | '<node '*' shutdown="true"'*) echo "node-stopped $(xml_attribute "$line" name)" ;;
      '<node '*' standby="true"'*) echo "standby $(xml_attribute "$line" name)" ;;
      '<resource id="pgsql"'*' target_role="Stopped"'*) echo 'stopped -' ;;
      '<failure op_key="fence_'*) ;;
      '<failure op_key="pgsql_'*) echo "database-failed $(xml_attribute "$line" node)" ;;
      '<failure '*) echo "resource-failed $(xml_attribute "$line" node)" ;;
    esac
  done < <(ask_cluster crm_mon --inactive --output-as=xml)
}

xml_attribute() {
  [[ $1 =~ \ $2=\"([A-Za-z0-9._-]+)\" ]] && echo "${BASH_REMATCH[1]}"
}

list_causes() {
  local available
  [[ $(ask_cluster cibadmin --query --scope constraints) != *' id="cli-'* ]] || echo 'switchover -'
  pacemaker_causes
  [[ ! $(ask_cluster drbdadm dstate "$DRBD_RESOURCE") =~ ^(Diskless|Failed)/ ]] || echo "disk-failed $NODE"
  if $active && available=$(ask_cluster stat -f -c '%a * %S' "$MOUNT") && ((available < FULL_BYTES)); then
    echo "disk-full $NODE"
  fi
}

record_causes() {
  local cause
  {
    flock --wait 20 9 || exit 0
    while read -r cause; do
      record 0 cause "$cause"
    done < <(list_causes | awk '!seen[$0]++')
    save_history
  } 9>"$RUN_DIRECTORY/causes.lock" &
}
