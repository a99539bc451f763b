#!/bin/bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Handles the faults that Pacemaker cannot see or cannot resolve without a fence device:
# - the standby takes over if the active node has lost the client network or its disk;
# - the active node reboots if its data disk hangs, its system disk fails or a resource fails to stop;
# - the active node keeps the database while the data disk is full;
# - a promotion score that Pacemaker has lost is written again, and a promotion that cannot succeed is ended;
# - no failure expires while Pacemaker is still recovering from it.
# Durations are counted in rounds, so neither a clock jump nor a paused virtual machine can trigger anything.
# shellcheck source-path=SCRIPTDIR
. "${0%/*}/settings.sh"
. "${0%/*}/node.sh"
. "${0%/*}/pacemaker.sh"
. "${0%/*}/network.sh"
. "${0%/*}/storage.sh"
. "${0%/*}/placement.sh"
. "${0%/*}/failures.sh"
. "${0%/*}/promotion.sh"

readonly ROUND_SECONDS=2
# Pacemaker is queried in every fifth round.
readonly SLOW_ROUNDS=5
readonly RUN_DIRECTORY=/run/futago-guard
export LC_ALL=C TMPDIR=$RUN_DIRECTORY

if [ "$(uname -n)" = "$FIRST_NODE" ]; then
  readonly NODE=$FIRST_NODE PEER=$SECOND_NODE
else
  readonly NODE=$SECOND_NODE PEER=$FIRST_NODE
fi

# For "futago status".
write_status() {
  local uptime
  IFS=. read -r uptime _ </proc/uptime
  printf '%s\n' "uptime $uptime" "network $network" "interface $interface" "targets ${targets[*]}" \
    >"$RUN_DIRECTORY/status.new" && mv "$RUN_DIRECTORY/status.new" "$RUN_DIRECTORY/status"
}

trap lift_ban EXIT
trap 'exit 0' TERM INT
last_state=
for ((round = 0; ; round++)); do
  if fault_is_unconfirmed; then
    pause 0.5
  elif ((round > 0)); then
    pause "$ROUND_SECONDS"
  fi
  check_system_disk || continue
  read_drbd_state
  ((round % SLOW_ROUNDS != 0)) || find_ping_targets
  check_network
  check_disk_responds
  decide_placement
  if ((round % SLOW_ROUNDS == 0)) || [ "$network $connection" != "$last_state" ]; then
    last_state="$network $connection"
    publish_network
    write_status
    end_futile_promotion
    # One query is enough for a healthy cluster.
    if [ -n "$ban_reason" ] || cib_has "$FAILURES | $BANS | $EXPIRY_HOLD | $(missing_score)"; then
      restore_promotion_score
      reconcile_bans
      handle_failures
    else
      forget_failures
    fi
    [ -z "${NOTIFY_SOCKET:-}" ] || systemd-notify WATCHDOG=1
  fi
done
