# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Combines everything that is due in a round into one message. Its first line is its title.

declare -grA DEADLINES=([$THIS_WEEK]="alerts.week" [$TODAY]="alerts.today" [$URGENT]="alerts.now")
readonly DATABASE_RANK=$((URGENT + 1))

# Arguments: severity, lines. Paragraphs are sorted by severity, and the database comes before anything else.
add_paragraph() {
  local rank=$1 IFS=$'\n'
  ((rank <= message_severity)) || message_severity=$rank
  [[ $problem != database:* ]] || rank=$DATABASE_RANK
  paragraphs[rank]+="${*:2}"$'\n\n'
  mentioned[$problem]=true
}

# If a cause among the values has a remedy of its own, it replaces that of the finding.
action_line() {
  local remedy=$found_key.cure value
  for value in "${found_values[@]}"; do
    [[ $value != alerts.cause.* || -z ${WORDS[$value.cure]:-} ]] || remedy=$value.cure
  done
  say "${DEADLINES[$found_severity]}" "$(say "$remedy" "${found_values[@]}")"
}

# An outage that has taken over the words of its cause still says first what it means for clients.
finding_line() {
  local line outage="cluster.now.down"
  line=$(say "$found_key" "${found_values[@]}")
  if [[ $problem == database:* && $found_key =~ \.(left-[a-z]+|full)$ ]]; then
    [ "$access" = down ] || outage="cluster.now.client-blocked"
    [[ $found_key == *.full ]] || { $IS_PROTECTED && ! is_isolated; } || outage="alerts.down-unless"
    line=$(say "cluster.now.but" "$(say "$outage" "$NODE")" "$line")
  fi
  echo "$line"
}

raise_problem() {
  if [ "$state" = pending ] && is_normal_if_brief; then heat_up; fi
  state=open changed=0 severity=$found_severity key=$found_key remind_at=$((now + DAY))
  text=$(finding_line)
  ((severity > THIS_WEEK)) || remind_at=$((now + WEEK))
  add_paragraph "$severity" "$text" "$(action_line)${details[$problem]:-}"
}

remind_of_problem() {
  remind_at=$((now + WEEK))
  add_paragraph "$severity" \
    "$(say "alerts.still" "$(finding_line)" "$(format_time "$began")")" "$(action_line)${details[$problem]:-}"
}

# The story gives the duration of an outage. Nothing that bears on a failover is resolved before all of it is.
resolve_problem() {
  local lasted
  lasted=$(say "alerts.lasted" "$(format_time "$began")" "$(format_time "$changed")")
  if [[ $problem == database:* ]]; then
    if $has_redundancy; then add_paragraph "$NO_ACTION" "$(say "alerts.restored")"; else add_paragraph "$NO_ACTION" "$(say "alerts.writable")"; fi
  elif bears_on_redundancy "$problem"; then
    [ -n "$is_redundancy_told" ] || add_paragraph "$NO_ACTION" "$(say "alerts.redundant" "$(active_name)" "$(standby_name)")"
    is_redundancy_told=true
    add_paragraph "$NO_ACTION" "$(say "alerts.over" "$text")" "$lasted"
  else
    add_paragraph "$NO_ACTION" "$(say "alerts.mended" "$text")" "$lasted"
  fi
  close_problem
}

active_name() {
  if is_active "$own_check"; then echo "$NODE"; else echo "$PEER"; fi
}

standby_name() {
  if is_active "$own_check"; then echo "$PEER"; else echo "$NODE"; fi
}

# After an outage, whatever still prevents a failover is reported at once, so that its end is reported too.
add_missing_redundancy() {
  local name
  [[ " ${due[*]} " == *' resolve database:access '* ]] && ! $has_redundancy || return 0
  for name in "${!findings[@]}"; do
    if is_present "$name" && bears_on_redundancy "$name" && [[ ${ledger[$name]:-} == pending* && " ${due[*]} " != *" $name "* ]]; then
      due+=("raise $name")
    fi
  done
}

apply_due_actions() {
  local entry
  for entry in "${due[@]}"; do
    select_problem "${entry#* }"
    select_finding "$problem"
    case ${entry% *} in
      raise) raise_problem ;;
      remind) remind_of_problem ;;
      resolve) resolve_problem ;;
      announce) announce_event ;;
    esac
    version=$((version + 1))
    store_problem
  done
}

# Sets other_lines to the problems that are present but not in the message. An outage leads every message.
list_other_problems() {
  local line
  other_lines=()
  for problem in "${!findings[@]}"; do
    [[ ${findings[$problem]} != 0* && -z ${mentioned[$problem]:-} ]] || continue
    select_finding "$problem"
    line=$(finding_line)
    if [[ $problem == database:* ]]; then
      add_paragraph "$URGENT" "$line" "$(action_line)"
    else
      other_lines+=("$(say "alerts.open" "$line")")
    fi
  done
}

database_line() {
  [ -z "$is_redundancy_told" ] || return 0
  case $access in
    writable) say "cluster.now.serves" "$(active_name)" ;;
    answering) say "alerts.answers" "$VIRTUAL_IP" ;;
    unknown) say "health.unknown" ;;
  esac
}

# Adds the story to the body. It leads, together with the problem that remains, unless the database has newer news.
add_story() {
  ((${#story_lines[@]} > 0)) || return 0
  ((${#story_lines[@]} <= NEWS_LINES)) || story_lines=("${story_lines[@]: -NEWS_LINES}")
  if [[ -n ${paragraphs[DATABASE_RANK]:-} || -z $body ]] || ((message_severity == NO_ACTION)); then
    news_lines=("${story_lines[@]}" "${news_lines[@]}")
  else
    body=$(say "cluster.now.but" "${story_lines[-1]}" "${body%%$'\n'*}")$'\n'${body#*$'\n'}
    news_lines=("${story_lines[@]:0:${#story_lines[@]}-1}" "${news_lines[@]}")
  fi
}

post_message() {
  local paragraphs=() message_severity=$NO_ACTION body='' is_redundancy_told='' rank line footer
  local -A mentioned=()
  add_missing_redundancy
  apply_due_actions
  list_other_problems
  take_news
  for rank in "${!paragraphs[@]}"; do
    body=${paragraphs[rank]}$body
  done
  add_story
  [ -n "$body" ] || ! $has_redundancy || ((${#other_lines[@]} > 0)) || news_lines+=("$(say "alerts.nothing")")
  footer=$(database_line)
  if is_active "$own_check" && peer_might_be_active && ! (query_drbd timeout 5 && is_connected); then
    other_lines+=("$(say "alerts.peer-unknown" "$NODE" "$PEER")")
  fi
  ((message_severity == NO_ACTION)) || other_lines+=("$(say "alerts.where")")
  for line in "${news_lines[@]}" ${footer:+"$footer"} "${other_lines[@]}"; do
    body+=$line$'\n'
  done
  post_to_people "$message_severity" "$body"
}
