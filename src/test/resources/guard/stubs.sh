# shellcheck shell=bash disable=SC2034,SC2317
# Stands in for the programs that futago-guard runs on the standby bob. A test sets these variables, runs rounds, and
# reads what the guard did from the output.
readonly NODE=bob PEER=alice ROUND_SECONDS=2 SLOW_ROUNDS=5
own_role=Secondary own_disk=UpToDate link=Connected other_role=Primary other_disk=UpToDate
own_network=reachable other_network=reachable virtual_ip_answers=true scheduler_agrees=true idle=true full=false
promoting=false peer_answers=true port_answers=false ready=true traffic=false
round=0 interface=eth0

# The library replaces its subshell with the query, and prefers the kernel's file.
exec() { "$@"; }
read_proc_drbd() { false; }

timeout() {
  while [[ $1 =~ ^(-s|KILL|[0-9]+)$ ]]; do shift; done
  "$@"
}

drbdsetup() {
  printf 'exists %s\n' "resource name:pgsql role:$own_role suspended:no" \
    "connection name:pgsql peer-node-id:0 conn-name:peer connection:$link role:$other_role" \
    "device name:pgsql volume:0 minor:0 disk:$own_disk" \
    "peer-device name:pgsql peer-node-id:0 conn-name:peer volume:0 replication:Established peer-disk:$other_disk" -
}

ping() { $virtual_ip_answers; }
clients_are_served() { false; }
database_port_answers() { $port_answers; }
database_traffic_flows() { $traffic; }
could_serve_database() { $ready; }
attrd_updater() { echo "name=\"futago-network\" host=\"alice\" value=\"$other_network\""; }
would_run_here_with() { $scheduler_agrees; }
cluster_is_idle() { $idle; }
data_disk_is_full() { $full; }
create_ban() { echo "ban in round $((round + 1))"; }
delete_ban() { echo "lift in round $((round + 1))"; }
pgrep() { $promoting; }
pkill() { echo "promotion ended"; }
crmadmin() { $peer_answers && echo "Controller on alice in state S_PENDING: ok"; }
log() { :; }

# Arguments: the node and the process whose switchover has left its constraints.
moved_by() {
  mover=$1.$2.1800000000
  flock() { :; }
  cib_has() { false; }
  crm_resource() { :; }
  crm_attribute() { if [[ $* == *--query* ]]; then echo "$mover"; else echo 'move cleared' >&3; fi; }
  command exec 3>&1
  query_drbd_with_timeout
}

rounds() {
  local last=$((round + $1))
  for (( ; round < last; round++)); do
    query_drbd_with_timeout
    network=$own_network
    decide_placement
  done
}
