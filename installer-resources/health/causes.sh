# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Records what might explain an outage, while Pacemaker still shows it. "futago history" picks the cause.

readonly FENCING_CHECK_SECONDS=30
# The low priority leaves the CPU to the failover.
readonly IN_BACKGROUND=(nice -n 19 timeout -s KILL 20)

next_fencing_check=0

ask_cluster() {
  "${IN_BACKGROUND[@]}" "$@" 2>/dev/null
}

pacemaker_causes() {
  local line
  while read -r line; do
    case $line in
      '<node '*' online="false"'*' expected_up="true"'*) echo "node-lost $(xml_attribute "$line" name)" ;;
      # After a boot, Pacemaker does not know how the peer has left.
      '<node '*' online="false"'* | '<node '*' shutdown="true"'*)
        ! $has_succeeded || echo "node-stopped $(xml_attribute "$line" name)"
        ;;
      '<node '*' standby="true"'*) echo "standby $(xml_attribute "$line" name)" ;;
      '<resource id="pgsql"'*' target_role="Stopped"'*) echo 'stopped -' ;;
      '<failure op_key="fence_'*) ;;
      '<failure op_key="pgsql_'*) echo "database-failed $(xml_attribute "$line" node)" ;;
      '<failure '*) echo "resource-failed $(xml_attribute "$line" node)" ;;
    esac
  done < <(ask_cluster crm_mon --inactive --output-as=xml)
}

# Pacemaker records a wait for the watchdog as a success too, although nobody has seen a reset. Only its log tells
# the two apart. Arguments: the fenced node, the time.
device_has_confirmed() {
  [ -e /var/lib/futago/watchdog-timeout ] || return 0
  # At a low priority, a busy node would never finish the search.
  [[ $(timeout -s KILL 20 journalctl --identifier pacemaker-fenced --since "@$(($2 - 10))" --until "@$(($2 + 10))") == *"using fence_$1 returned 0"* ]]
}

# Fencing can pass without an outage, and Pacemaker forgets it when both nodes restart. Only the survivor records it.
# Without --verbose, stonith_admin prints a single event.
record_fencing() {
  local line target completed entry
  while read -r line; do
    [[ $line == '<fence_event '*' status="success"'* && $line =~ \ action=\"(reboot|off)\" ]] || continue
    target=$(xml_attribute "$line" target) || continue
    [[ $target != "$NODE" && $line =~ \ completed=\"([^\"]+)\" ]] || continue
    completed=$(date -d "${BASH_REMATCH[1]}" +%s 2>/dev/null) || continue
    entry="$completed cause fenced $target"
    grep -qsxF "$entry" "$HISTORY" || ! device_has_confirmed "$target" "$completed" || echo "$entry" >>"$HISTORY"
  done < <(ask_cluster stonith_admin --history '*' --verbose --output-as=xml)
}

record_fencing_if_due() {
  ((uptime >= next_fencing_check)) || return 0
  next_fencing_check=$((uptime + FENCING_CHECK_SECONDS))
  { flock --nonblock 9 && record_fencing; } 9>"$RUN_DIRECTORY/fencing.lock" &
}

xml_attribute() {
  [[ $1 =~ \ $2=\"([A-Za-z0-9._-]+)\" ]] && echo "${BASH_REMATCH[1]}"
}

# The build creates the first file for its test client, and the second one when its tests have passed.
is_being_verified() {
  [ -e /run/futago.pgpass ] && [ ! -e /var/lib/futago/verified ]
}

list_causes() {
  local available
  if [[ $(ask_cluster cibadmin --query --scope constraints) == *' id="cli-'* ]]; then
    if is_being_verified; then echo 'build-test -'; else echo 'switchover -'; fi
  fi
  pacemaker_causes
  query_drbd "${IN_BACKGROUND[@]}"
  [[ ! $disk =~ ^(Diskless|Failed)$ ]] || echo "disk-failed $NODE"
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
