# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Completes the recovery from failures that Pacemaker has recorded.

readonly FAILURES="//transient_attributes//nvpair[starts-with(@name, 'fail-count-')]"
readonly EXPIRY_HOLD="//rsc_defaults/meta_attributes[@id='futago-recovering']"
readonly RESOURCES=(pgsql ipaddr filesystem drbd)
# About 10 s, well before the failure-timeout of 60 s.
readonly HOLD_AFTER_ROUNDS=5
# About a minute.
readonly STOP_RETRY_ROUNDS=30

recovering_since=
next_stop_retry=0

# Prints the first of the database's resources that has failed to stop on this node.
unstoppable_resource() {
  local resource
  cib_has "//node_state[@uname='$NODE']${FAILURES}[contains(@name, '#stop_')]" || return 0
  for resource in "${RESOURCES[@]}"; do
    if cib_has "//node_state[@uname='$NODE']//nvpair[@name='fail-count-$resource#stop_0']"; then
      echo "$resource"
      return
    fi
  done
}

# With a fence device, Pacemaker resets the node itself. While the peer is offline, nothing could take over, and
# without a witness's confirmation this node would not start again after a reboot.
handle_failed_stop() {
  property_is_off stonith-enabled && property_is_off maintenance-mode || return 0
  if [ "$role" = Primary ] && peer_is_member; then
    reboot_for_failover "resource $1 failed to stop"
  elif ((round >= next_stop_retry)) && cluster_is_idle; then
    next_stop_retry=$((round + STOP_RETRY_ROUNDS))
    log "Resource $1 failed to stop; probing it again"
    pacemaker crm_resource --cleanup --resource "$1" --node "$NODE" >/dev/null
  fi
}

# If a failure expires during its own recovery, or a failed stop expires, Pacemaker 2.1.5 reports the resource as
# started and stops monitoring it. This overrides failure-timeout until the recovery is over.
hold_expiry() {
  cib_lacks "$EXPIRY_HOLD" || return 0
  log "Recovery is still in progress; failures do not expire until it has finished"
  pacemaker cibadmin --modify --allow-create --scope rsc_defaults --xml-text '
    <meta_attributes id="futago-recovering" score="INFINITY">
      <nvpair id="futago-recovering-timeout" name="failure-timeout" value="0"/>
    </meta_attributes>'
}

release_expiry() {
  ! cib_has "$EXPIRY_HOLD" || pacemaker cibadmin --delete --xpath "$EXPIRY_HOLD"
}

forget_failures() {
  recovering_since=
}

handle_failures() {
  local resource
  resource=$(unstoppable_resource)
  [ -z "$resource" ] || handle_failed_stop "$resource"
  if cib_lacks "$FAILURES" || { cib_lacks "${FAILURES}[contains(@name, '#stop_')]" && cluster_is_idle; }; then
    forget_failures
    release_expiry
  elif ((round - ${recovering_since:=$round} >= HOLD_AFTER_ROUNDS)); then
    hold_expiry
  fi
}
