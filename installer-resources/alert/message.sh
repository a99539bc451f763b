# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Combines everything that is due in a round into one message. Its first line is its title.

declare -grA DEADLINES=([$THIS_WEEK]="alerts.week" [$TODAY]="alerts.today" [$URGENT]="alerts.now")

# Arguments: severity, lines. Paragraphs are sorted by severity, and the database comes before anything else.
add_paragraph() {
  local rank=$1 IFS=$'\n'
  ((rank <= message_severity)) || message_severity=$rank
  [[ $problem != database:* ]] || ((rank == NO_ACTION)) || rank=$((URGENT + 1))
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

raise_problem() {
  if [ "$state" = pending ] && is_normal_if_brief; then heat_up; fi
  state=open changed=0 severity=$found_severity key=$found_key remind_at=$((now + DAY))
  text=$(say "$key" "${found_values[@]}")
  ((severity > THIS_WEEK)) || remind_at=$((now + WEEK))
  add_paragraph "$severity" "$text" "$(action_line)"
}

remind_of_problem() {
  remind_at=$((now + WEEK))
  add_paragraph "$severity" \
    "$(say "alerts.still" "$(say "$found_key" "${found_values[@]}")" "$(format_time "$began")")" "$(action_line)"
}

# Argument: the key of the text.
resolve_problem() {
  local title
  title=$(say "$1" "$text")
  [[ $problem != database:* ]] || title=$(say "alerts.restored")
  add_paragraph "$NO_ACTION" "$title" "$(say "alerts.lasted" "$(format_time "$began")" "$(format_time "$changed")")"
  close_problem
}

apply_due_actions() {
  local entry
  for entry in "${due[@]}"; do
    select_problem "${entry#* }"
    select_finding "$problem"
    case ${entry% *} in
      raise) raise_problem ;;
      remind) remind_of_problem ;;
      resolve) resolve_problem "alerts.mended" ;;
      mention) resolve_problem "alerts.passed" ;;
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
    line=$(say "$found_key" "${found_values[@]}")
    if [[ $problem == database:* ]]; then
      add_paragraph "$URGENT" "$line" "$(action_line)"
    else
      other_lines+=("$(say "alerts.open" "$line")")
    fi
  done
}

database_line() {
  local active=$NODE
  is_active "$own_check" || active=$PEER
  case $access in
    writable) say "cluster.now.serves" "$active" ;;
    answering) say "alerts.answers" "$VIRTUAL_IP" ;;
    unknown) say "health.unknown" ;;
  esac
}

post_message() {
  local paragraphs=() message_severity=$NO_ACTION body='' rank line footer
  local -A mentioned=()
  apply_due_actions
  list_other_problems
  take_news
  for rank in "${!paragraphs[@]}"; do
    body=${paragraphs[rank]}$body
  done
  [ -n "$body" ] || ((${#other_lines[@]} > 0)) || news_lines+=("$(say "alerts.nothing")")
  footer=$(database_line)
  for line in "${news_lines[@]}" ${footer:+"$footer"} "${other_lines[@]}"; do
    body+=$line$'\n'
  done
  post_to_people "$message_severity" "$body"
}
