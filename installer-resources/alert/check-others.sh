# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# The peer's alert program and clock, this node's guard and channels, and the other clusters that this one watches.

readonly CLOCK_ATTRIBUTE=futago-alert-clock
# Pacemaker logs every change of an attribute, so a node publishes its time rarely.
readonly CLOCK_SECONDS=$((10 * MINUTE)) PEER_SILENT_SECONDS=$((25 * MINUTE))
readonly CLOCK_TOLERANCE_SECONDS=150 KILLED_STATUS=137
# On average, a new time is noticed half a check interval late. After a longer wait, its age is unknown.
readonly CLOCK_LATENCY_SECONDS=30 LONGEST_CLOCK_LATENCY_SECONDS=$((2 * MINUTE))

publish_clock() {
  local published
  published=$(read_attribute_of "$NODE" "$CLOCK_ATTRIBUTE")
  read_clock
  if [[ ! $published =~ ^[0-9]+$ ]] || ((now - published >= CLOCK_SECONDS || now < published)); then
    write_attribute "$CLOCK_ATTRIBUTE" "$now"
  fi
}

# The file "peer-clock" holds the peer's last time, the uptime at which it was new, the difference of the clocks, and
# the uptime of the last query.
check_peer_clock() {
  local answer value time previous=- changed=$uptime difference=0 asked=$uptime last_asked=$uptime peer_online=false
  [ ! -s membership ] || read -r _ _ peer_online _ <membership
  if ! $peer_online; then
    rm -f peer-clock
    return
  fi
  answer=$(query_attribute "$CLOCK_ATTRIBUTE")
  (($? != KILLED_STATUS)) || return 0
  read_value_of "$PEER" "$answer"
  time=$value
  read_clock
  [[ $time =~ ^[1-9][0-9]*$ ]] || time=-
  [ ! -s peer-clock ] || read -r previous changed difference last_asked <peer-clock
  if [ "$time" != "$previous" ]; then
    changed=$uptime
    if [[ $time != - && $previous != - ]] && ((uptime - last_asked <= LONGEST_CLOCK_LATENCY_SECONDS)); then
      difference=$((now - time - CLOCK_LATENCY_SECONDS))
    fi
  fi
  write_file peer-clock "$time $changed $difference $asked"
  if ((uptime - changed > PEER_SILENT_SECONDS)); then
    report_cluster_timeout "monitoring:alerts-$PEER" "alerts.silent" "$PEER"
  else
    report_ok "monitoring:alerts-$PEER"
  fi
  if ((${difference#-} > CLOCK_TOLERANCE_SECONDS)); then
    report clock:difference "$THIS_WEEK" "alerts.clocks" "${NODES[@]}" $(((${difference#-} + 30) / MINUTE))
  else
    report_ok clock:difference
  fi
}

check_guard() {
  case $(timeout "$QUERY_SECONDS" systemctl is-active futago-guard.service 2>/dev/null) in
    active) report_ok "monitoring:guard-$NODE" ;;
    inactive | failed | activating) report "monitoring:guard-$NODE" "$TODAY" "cluster.finding.guard-stopped" "$NODE" ;;
  esac
}

port_is_open() {
  # shellcheck disable=SC2016
  timeout 5 bash -c ': <"/dev/tcp/$0/$1"' "$1" "$2" 2>/dev/null
}

check_queue() {
  local queue=$1
  select_queue "$queue"
  if [ "$kind" = watch ]; then
    if port_is_open "${to%:*}" "${to##*:}"; then
      report_ok "watch:$queue"
    else
      report "watch:$queue" "$URGENT" "alerts.watched" "$shown" "$NODE"
    fi
  elif load_queue "$queue" && queue_has_failed_long; then
    report_since "channel:$queue-$NODE" "$TODAY" "$failing_since" "alerts.unsent" "$NODE" "${recipient:-$shown}" \
      "$(format_time "$failing_since")" "$failure_cause" "$failure_detail"
  else
    report_ok "channel:$queue-$NODE"
  fi
}

check_others() {
  local queue
  publish_clock
  check_peer_clock
  check_guard
  [ ! -s peer-clock ] || check_other_resources
  for queue in "${QUEUES[@]}"; do
    check_queue "$queue"
  done
}
