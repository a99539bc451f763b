# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# The outages and moves that are over, from the histories of both nodes. "futago history" applies the same rules
# (Timeline.java, History.java), so that an outage has one duration. A record is "TIME NODE TYPE VALUES".

readonly SHARED_RECORDS=30
# A shorter outage is told only if the database has moved, or if its start was reported.
readonly LONG_OUTAGE_SECONDS=20
# The nodes notice a change up to a few seconds apart. A longer disagreement is a network fault.
readonly LONGEST_LAG_SECONDS=30
# A node logs possible causes in the background, when an outage begins and when it ends.
readonly CLUE_LEAD_SECONDS=3 CLUE_DELAY_SECONDS=20
# A peer that has vanished was alive this long before.
readonly LAST_SEEN_SECONDS=90
# PostgreSQL's agent leaves this file when it has started a copy that the owner has chosen.
readonly CHOSEN=/run/futago-forced.used

own_records() {
  tail -n "$SHARED_RECORDS" "$HEALTH_DIRECTORY/history" 2>/dev/null
}

# Sets peer_log to the peer's last known records, if the peer is not heard.
remember_peer_log() {
  local known='' last
  [ ! -s peer-log ] || known=$(<peer-log)
  last=${known##*$'\n'}
  if [ -n "$peer_delivery" ]; then
    peer_log=${peer_log%$'\n'}
  elif [[ -n $known && $last != *' off' ]]; then
    last=${last%% *}
    peer_log=$known$'\n'"$((last > now - LAST_SEEN_SECONDS ? last : now - LAST_SEEN_SECONDS)) off"
  else
    peer_log=$known
  fi
  [ "$peer_log" = "$known" ] || write_file peer-log "$peer_log"
}

# Arguments: the seconds for which the checks in "current" have held. Sets verdict, and is_disputed if only one node
# gets no answer. A node with a hanging disk reboots, and the standby's reads do not end that outage.
judge_period() {
  local first=${current[$NODE]} second=${current[$PEER]} states
  states="$first,$second" is_disputed=false
  verdict=$(judge_access "${first#off}" "${second#off}")
  if [ "$verdict" = partial ]; then
    [[ $first == 'ok '* ]] || first=$second
    is_disputed=true verdict=unknown
    (($1 >= LONGEST_LAG_SECONDS)) || verdict=$(judge_access "$first" '')
  fi
  if [[ $verdict =~ ^(stalled|read-only)$ ]]; then
    failed_writes=$verdict
  elif [[ $verdict != answering || $states != *off* ]]; then
    failed_writes=
  fi
  verdict=${failed_writes:-$verdict}
  [ "$states" != off,off ] || verdict='both-off'
  [[ $verdict != down || $states != *'ok true '* ]] || verdict='network-lost'
}

# Prints the node that answers clients; nothing in a split brain. A standby's success shows that its peer does.
serving_node() {
  case ${current[$NODE]},${current[$PEER]} in
    'ok true '*,'ok true '* | 'ok false '*,'ok false '*) ;;
    *,'ok true '*) echo "$PEER" ;;
    'ok true '* | *,'ok false '*) echo "$NODE" ;;
    *) echo "$PEER" ;;
  esac
}

# Reads sorted records without causes, and prints "START END SECONDS FROM TO SYMPTOMS" for each incident.
list_incidents() {
  local -A current=(["$NODE"]='' ["$PEER"]='')
  local changes index time node type check next verdict is_disputed failed_writes='' doubt='' start='' seconds=0 from='' to symptoms=
  mapfile -t changes
  for ((index = 0; index < ${#changes[@]}; index++)); do
    read -r time node type check <<<"${changes[index]}"
    next=${changes[index + 1]:-$((now + 1))} next=${next%% *}
    current[$node]=${check:-${type#unobserved}}
    # Only the peer knows what has happened while this node was off.
    [[ $type != off || -n $peer_log ]] || from=
    ((next > time)) || continue
    judge_period $((next - time))
    if [ "$verdict" = unknown ]; then
      doubt=
    elif [[ ! $verdict =~ ^(writable|answering)$ ]]; then
      [[ -n $start && $verdict =~ ^(rejecting|read-only|stalled)$ ]] || symptoms+=" $verdict"
      start=${start:-${doubt:-$time}} seconds=$((seconds + next - ${doubt:-$time})) doubt=
    elif $is_disputed; then
      doubt=${doubt:-$time}
    else
      to=$(serving_node) to=${to:-$from} time=${doubt:-$time}
      [[ -z $from || (-z $start && $to == "$from") ]] || echo "${start:-$time} $time $seconds $from $to$symptoms"
      from=$to start='' seconds=0 doubt='' symptoms=
    fi
  done
}

# Sets records, and updates the file "incidents" if they have changed.
read_incidents() {
  local valid='^(off|unobserved|cause [a-z-]+ [A-Za-z0-9._-]+|check '$CHECK_PATTERN')$' node time rest
  records=
  remember_peer_log
  while read -r node time rest; do
    [[ ! $time =~ ^[1-9][0-9]{0,10}$ || ! $rest =~ $valid ]] || records+="$time $node $rest"$'\n'
  done <<<"$NODE ${own_log//$'\n'/$'\n'$NODE }"$'\n'"$PEER ${peer_log//$'\n'/$'\n'$PEER }"
  [[ ! -e incidents || $records != "$(<incident-records)"$'\n' ]] || return 0
  write_file incident-records "$records"
  grep -v '^[0-9]* [^ ]* cause \|^$' <<<"$records" | sort -s -n -k 1,1 | list_incidents >incidents
}

# Arguments: start, end, the node that was active, symptoms. Prints the best explanation.
cause_of() {
  local time type cause subject candidates=" ${*:4} "
  while read -r time _ type cause subject; do
    if [[ $type == cause && ($subject == - || $subject == "$3") ]] &&
      ((time >= $1 - CLUE_LEAD_SECONDS && time <= $2 + CLUE_DELAY_SECONDS)); then
      candidates+="$cause "
    fi
  done <<<"$records"
  for cause in "${OUTAGE_CAUSES[@]}"; do
    [[ $candidates != *" ${cause% *} "* ]] || break
  done
  echo "$cause"
}

# Only a witness or fencing guarantees that the cluster chooses a complete copy.
was_lossless() {
  local start=$1 seconds=$2 cause=$3 chosen_at
  chosen_at=$(stat -c %Y "$CHOSEN" 2>/dev/null) || chosen_at=0
  $IS_PROTECTED && [[ $cause =~ ^(node-lost|disk-failed|network-lost|stalled)$ ]] &&
    ((seconds < AUTOMATIC_RECOVERY_SECONDS && chosen_at < start))
}

# Arguments: start, end, seconds, from, to, the cause and its text.
tell_incident() {
  local start=$1 end=$2 seconds=$3 from=$4 to=$5 cause=$6 line duration key="alerts.story.moved"
  duration=$(format_duration "$seconds")
  [ "$from" != "$to" ] || key="alerts.story.back"
  line=$(say "cluster.now.but" "$(say "$7" "$from")" "$(say "$key" "$to" "$(format_clock "$end")" "$duration")")
  [[ $cause != node-lost || $from == "$to" ]] || line=$(say "alerts.story.failover" "$from" "$(format_clock "$start")" "$to" "$duration")
  [ "$from" = "$to" ] || ! was_lossless "$start" "$seconds" "$cause" || line=$(say "cluster.now.but" "$line" "$(say "alerts.story.lossless")")
  echo "$line"
}

# Sets story_lines to what has not been told, story_end to when that was over, and story_is_long.
read_story() {
  local records told start end seconds from to symptoms cause is_long
  story_lines=() story_end=0 story_is_long=false
  read_incidents
  told=$(read_number told) || told=$((now + 1))
  # The clock might have been set back.
  ((told <= now)) || mark_story_told
  while read -r start end seconds from to symptoms; do
    ((end > told && end <= now)) || continue
    is_long=false
    ((seconds < LONG_OUTAGE_SECONDS)) && ! any_problem_is 'open|recovering' database: || is_long=true
    $is_long || { [ "$from" != "$to" ] && ! is_muted "$NEWS_PROBLEM"; } || continue
    cause=$(cause_of "$start" "$end" "$from" "$symptoms")
    [ "${cause% *}" != build-test ] || continue
    story_lines+=("$(tell_incident "$start" "$end" "$seconds" "$from" "$to" "${cause% *}" "${cause#* }")")
    story_end=$end
    ! $is_long || story_is_long=true
  done <incidents
}

has_untold_outage() {
  local told end seconds
  [ -s incidents ] && told=$(read_number told) || return 1
  while read -r _ end seconds _; do
    ((end <= told || end > now || seconds < LONG_OUTAGE_SECONDS)) || return 0
  done <incidents
  return 1
}

# The cause, or the peer's last records, might still arrive.
story_is_settling() {
  ((now - story_end < CLUE_DELAY_SECONDS))
}

mark_story_told() {
  write_file told "$now"
}
