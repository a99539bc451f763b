# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# One round: gather the findings of both nodes, track the problems, and post a message if one is due.
# Both nodes do the same. The second reporter waits for the first, and steps in if that one stays silent.

readonly STEP_IN_SECONDS=$MINUTE SILENCE_SECONDS=$((2 * MINUTE))
# The checks whose findings are shared with the peer.
readonly OWN_CHECKS=(node data others system)

# A program that waits for a hanging disk cannot be ended, and its check never finishes.
readonly QUICK_CHECKS=(cluster data) STUCK_SECONDS=$((3 * MINUTE))

is_stuck() {
  local began
  [ -s "$1.running" ] && read -r began <"$1.running" && ((uptime - began > STUCK_SECONDS))
}

note_start() {
  rm -f ./*.running
  write_file started "$uptime"
  [ -e told ] || mark_story_told
}

own_findings() {
  local check
  for check in "${OWN_CHECKS[@]}"; do
    [ ! -s "$check.found" ] || printf '%s\n' "$(<"$check.found")"
  done
  for check in "${QUICK_CHECKS[@]}"; do
    if is_stuck "$check"; then
      report_timeout "monitoring:$check-$NODE" "alerts.stuck" "$NODE" "$check"
    else
      report_ok "monitoring:$check-$NODE"
    fi
  done
  health_findings
}

# Without any client check, Pacemaker's word is all there is.
judge_database() {
  server=unknown
  ! is_active "$peer_check" || server=${peer_server:-unknown}
  ! is_active "$own_check" || server=$own_server
  access=$(judge_access "$own_check" "$peer_check")
  standby_is_blocked=false
  [ "$access $server" != 'partial serving-others' ] || standby_is_blocked=true
  access=$(settle_access "$access" "$server")
  [ "$access $standing $pacemaker_active" != 'unknown member -' ] || access=down
}

# A node outside the cluster leaves the reporting to the node that serves the clients.
is_bystander() {
  [ "$standing" = outsider ] && [ -z "$peer_delivery" ] && { [[ $own_check == 'ok false '* ]] || is_cut_off; }
}

may_report() {
  local since
  ! is_first_reporter || return 0
  if since=$(read_number waiting-since); then
    ((uptime - since >= STEP_IN_SECONDS))
  else
    write_file waiting-since "$uptime"
    return 1
  fi
}

# Until it is clear whether an interruption is an outage, or what has ended it, no message could say how the database is.
is_too_early() {
  [[ " ${due[*]} " != *' raise database:access '* ]] && { [[ ${ledger[database:access]:-} == pending* ]] || story_is_settling; }
}

report_what_is_due() {
  if ((${#due[@]} == 0)) && ! news_is_due; then
    [ ! -e waiting-since ] || rm -f waiting-since
  elif ! is_too_early && may_report; then
    post_message
    rm -f waiting-since
  fi
}

run_round() {
  local own own_log standing=unknown pacemaker_active=- peer_online='' peer_unclean='' cluster=
  read_peer
  read_clock
  echo "$uptime" >last-round
  read_health
  [[ $own_check == *' silent' ]] || echo "$uptime" >last-heard
  load_ledger
  [ ! -s membership ] || read -r standing pacemaker_active peer_online peer_unclean <membership
  [ ! -s cluster.found ] || cluster=$(<cluster.found)
  own=$(own_findings) own_log=$(own_records)
  own_delivery=$(delivery_state)
  judge_database
  adopt_peer_records
  if is_bystander; then
    has_redundancy=false
    is_cut_off || load_findings <<<"$(report_access)"
    track_problems
    mark_story_told
  else
    load_findings <<<"$(database_findings)"$'\n'"$cluster"$'\n'"$own"$'\n'"$peer_findings"
    [ -z "${ledger[cluster:earlier]:-}" ] || load_findings <<<"$(earlier_service_finding)"
    judge_redundancy "$cluster"
    reduce_to_causes
    track_events
    track_problems
    read_story
    report_what_is_due
  fi
  save_ledger
  decide_keepalive
  publish_to_peer "$own"
}
