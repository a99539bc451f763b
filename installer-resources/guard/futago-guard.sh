#!/bin/bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Handles the faults that Pacemaker cannot see or cannot resolve without a fence device:
# - the standby takes over if the active node has lost the client network or its disk;
# - the active node reboots if its data disk hangs, its system disk fails or a resource fails to stop;
# - the active node keeps the database while the data disk is full;
# - a file system that stays frozen is thawed;
# - a promotion score that Pacemaker has lost is written again, and a promotion that cannot succeed is ended;
# - a cancellation whose confirmation was lost is confirmed;
# - with a witness, Corosync counts its vote, and does not wait for all votes;
# - no failure expires while Pacemaker is still recovering from it.
# Durations are counted in rounds, so neither a clock jump nor a paused virtual machine can trigger anything.
# shellcheck source-path=SCRIPTDIR
readonly ROUND_SECONDS=2
# Pacemaker is queried in every fifth round.
readonly SLOW_ROUNDS=5
# What changes rarely is refreshed once a minute.
readonly RARE_ROUNDS=30
readonly WATCHDOG_SECONDS=20
readonly RUN_DIRECTORY=/run/futago-guard
export LC_ALL=C TMPDIR=$RUN_DIRECTORY

# shellcheck source=../library/cluster.sh
. "${0%/*}/cluster.sh"
# shellcheck source=../library/clock.sh
. "${0%/*}/clock.sh"
# shellcheck source=../library/drbd.sh
. "${0%/*}/drbd.sh"
. "${0%/*}/settings.sh"
. "${0%/*}/node.sh"
. "${0%/*}/pacemaker.sh"
. "${0%/*}/clients.sh"
. "${0%/*}/network.sh"
. "${0%/*}/storage.sh"
. "${0%/*}/freeze.sh"
. "${0%/*}/placement.sh"
. "${0%/*}/failures.sh"
. "${0%/*}/promotion.sh"
. "${0%/*}/transition.sh"
. "${0%/*}/quorum.sh"

# For "futago status". futago-alert looks at the cluster as soon as DRBD's state changes.
write_status() {
  read_uptime
  printf '%s\n' "uptime $uptime" "network $network" "interface $interface" "targets ${targets[*]}" \
    "pause $TOLERATED_PAUSE_SECONDS" \
    "drbd $role $disk $connection $peer_role $peer_disk" >"$RUN_DIRECTORY/status.new" && mv "$RUN_DIRECTORY/status.new" "$RUN_DIRECTORY/status"
}

trap lift_ban EXIT
trap 'exit 0' TERM INT
last_state=
published_state=
next_watchdog=0
for ((round = 0; ; round++)); do
  if fault_is_unconfirmed; then
    pause 0.5
  elif ((round > 0)); then
    pause "$ROUND_SECONDS"
  fi
  check_system_disk || continue
  keep_watching_freezes
  refresh_drbd_state
  if ((round % RARE_ROUNDS == 0)) || { ((round % SLOW_ROUNDS == 0)) && [ "$network" != reachable ]; }; then
    find_ping_targets
  fi
  check_network
  check_disk_responds
  decide_placement
  if ((round % SLOW_ROUNDS == 0)); then
    confirm_lost_cancellation
    correct_quorum_rules
  fi
  if ((round % SLOW_ROUNDS == 0)) || [ "$network $connection" != "$last_state" ]; then
    if ((round % RARE_ROUNDS == 0)) || [ "$network $connection" != "$published_state" ]; then
      published_state=
      ! publish_network || published_state="$network $connection"
    fi
    last_state="$network $connection"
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
    if [ -n "${NOTIFY_SOCKET:-}" ] && has_passed "$next_watchdog"; then
      next_watchdog=$((uptime + WATCHDOG_SECONDS))
      systemd-notify WATCHDOG=1
    fi
  fi
done
