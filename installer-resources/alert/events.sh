# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Faults that the nodes have dealt with, and that futago-health lists for a week. Each gets one message, and is never
# resolved. Its problem's name contains its time, and a closed record in either node's ledger shows that it was reported.

# A node that has just started might have an old ledger, so it waits this long for the records of its peer.
readonly EVENT_PEER_SECONDS=$((5 * MINUTE))
readonly EVENT_RECORD_SECONDS=$((4 * WEEK))

is_event() {
  [[ $1 == *:event-* ]]
}

# Arguments: the code, the time, the values.
report_event() {
  local subject=event-$1-$NODE-$2
  case $1 in
    rolled-back) report "replication:$subject" "$TODAY" "health.rollback.discarded" "${@:3}" ;;
    thawed) report "disk:$subject" "$TODAY" "health.thawed" "${@:3}" ;;
  esac
}

has_waited_for_peer() {
  local started
  [ -z "$peer_delivery" ] || return 0
  started=$(read_number started) || started=0
  ((uptime - started >= EVENT_PEER_SECONDS))
}

# Leaves only the events that are due among the findings.
# Busy nodes hear each other too late to agree on who reports their load, so the first one always does.
may_announce() {
  [[ $1 != "$LOAD_PROBLEM" || $NODE == "${NODES[0]}" ]] && has_waited_for_peer
}

track_events() {
  local name
  for name in "${!ledger[@]}"; do
    is_event "$name" || continue
    [ -z "${findings[$name]:-}" ] || continue
    select_problem "$name"
    ((now < remind_at)) || unset "ledger[$name]"
  done
  for name in "${!findings[@]}"; do
    is_event "$name" || continue
    if [ -z "${ledger[$name]:-}" ] && may_announce "$name"; then
      due+=("announce $name")
    else
      unset "findings[$name]"
    fi
  done
}

announce_event() {
  remind_at=$((now + EVENT_RECORD_SECONDS))
  add_paragraph "$found_severity" "$(say "$found_key" "${found_values[@]}")" "$(action_line)"
}
