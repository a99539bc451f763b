# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Events that are already over: a node was fenced, or a resource was restarted. Each waits as a line in the file "news".
# The ledger's record for them, and for the story of an outage, only counts the messages.

readonly NEWS_PROBLEM=failover:news
# Events that belong together arrive within this time.
readonly NEWS_SETTLE_SECONDS=20
# A problem that comes with them is confirmed within this time.
readonly NEWS_WAIT_SECONDS=90
readonly NEWS_LINES=5

add_news() {
  is_muted "$NEWS_PROBLEM" || printf '%s\t%s\n' "$now" "${1//[[:cntrl:]]/ }" >>news
}

# A wait for the watchdog is not reported as a fencing. futago-health tells the two apart. Argument: the time.
device_has_confirmed() {
  [ ! -e /var/lib/futago/watchdog-timeout ] || grep -qsxF "$1 cause fenced $PEER" "$HEALTH_DIRECTORY/history"
}

# Prints when this node last fenced its peer; Pacemaker lists the latest event first. After a reboot, the node gets
# older events back from its peer, and they are no news.
last_fencing() {
  local tag value completed
  for tag in "${fence_events[@]}"; do
    if has "$tag" target "$PEER" && has "$tag" status success && ! has "$tag" action on; then
      read_attribute "$tag" completed
      completed=$(date -d "$value" +%s 2>/dev/null) && ((completed > now - uptime)) &&
        device_has_confirmed "$completed" && echo "$completed"
      return
    fi
  done
}

# The first run only notes what is there.
collect_fencing() {
  local latest known previous='' key="alerts.fenced"
  latest=$(last_fencing)
  if [ -e known-fencing ]; then
    read -r known <known-fencing
    [[ -n $latest && $latest != "$known" ]] || return 0
    [ ! -s last-active ] || read -r previous <last-active
    [ "$previous $active_node" != "$NODE $NODE" ] || key="alerts.fenced-standby"
    add_news "$(say "$key" "$NODE" "$PEER")"
    : >news.fenced
  fi
  write_file known-fencing "$latest"
}

# Arguments: the resource, the operation, the node, the agent's reason. FailureText.java does the same.
describe_failure() {
  local subject key="cluster.failure.monitor"
  case $4 in
    '[hung] '*) say "cluster.failure.hung" "$3" && return ;;
    '[crashed] '*) say "cluster.failure.crashed" "$3" && return ;;
    '[stopped] '*) say "cluster.failure.stopped" "$3" && return ;;
    '[shared-memory] '*) say "cluster.failure.shared-memory" "$3" && return ;;
  esac
  case $1 in
    pgsql) subject=$(say "cluster.subject.database") ;;
    ipaddr) subject=$(say "cluster.subject.address") ;;
    filesystem) subject=$(say "cluster.subject.file-system") ;;
    drbd) subject=$(say "cluster.subject.drbd") ;;
    *) subject=$(say "cluster.subject.other" "$1") ;;
  esac
  case $2 in
    start | promote) key="cluster.failure.start" ;;
    stop | demote) key="cluster.failure.stop" ;;
  esac
  if [ -z "$4" ]; then
    say "$key" "$subject" "$3"
  else
    say "cluster.finding.failed-action-reason" "$1" "$(say "$key" "$subject" "$3")" "$3" "${4//&quot;/\"}"
  fi
}

# The first run only notes what is there: the peer has reported that.
collect_failures() {
  local tag value operation node task identity listed='' known=
  [ ! -e known-failures ] || known=$(<known-failures)
  for tag in "${failures[@]}"; do
    read_attribute "$tag" op_key && operation=$value
    read_attribute "$tag" node && node=$value
    read_attribute "$tag" task && task=$value
    read_attribute "$tag" call
    identity="<$operation $node $value>"
    [[ $listed != *"$identity"* ]] || continue
    listed+=$identity
    [[ -e known-failures && $operation != fence_* && $known != *"$identity"* ]] || continue
    read_attribute "$tag" exitreason
    add_news "$(describe_failure "${operation%_"$task"_*}" "$task" "$node" "$value")"
  done
  [[ -e known-failures && $listed == "$known" ]] || write_file known-failures "$listed"
}

collect_news() {
  collect_fencing
  [ -z "$active_node" ] || write_file last-active "$active_node"
  collect_failures
}

# News on its own waits until it is clear whether a problem comes with it. Frequent news is sent once an hour,
# unless it has a fencing or a long outage.
news_is_due() {
  local latest=0
  [ ! -s news ] || read -r latest _ < <(tail -n 1 news)
  ((latest > story_end)) || latest=$story_end
  ((latest > 0 && (now - latest >= NEWS_SETTLE_SECONDS || now < latest))) && writes_are_confirmed &&
    ! any_problem_is 'open|recovering' database: || return 1
  ((now - latest >= NEWS_WAIT_SECONDS)) || ! any_problem_is pending 'node:|network:|replication:' || return 1
  select_problem "$NEWS_PROBLEM"
  $story_is_long || [ -e news.fenced ] || ! is_flapping || ((now >= remind_at))
}

# Sets news_lines, and records that they and the story have been reported.
take_news() {
  news_lines=()
  rm -f news.fenced
  if [ -s news ] && mv news news.taken; then
    mapfile -t news_lines < <(tail -n "$NEWS_LINES" news.taken | cut -f 2-)
  fi
  ((${#news_lines[@]} + ${#story_lines[@]} > 0)) || return 0
  mark_story_told
  select_problem "$NEWS_PROBLEM"
  version=$((version + 1)) remind_at=$((now + HOUR))
  heat_up
  store_problem
}
