# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# The channels as a whole: whether they deliver, the keepalive ping, and the commands that Futago runs.

readonly KEEPALIVE_SECONDS=$((2 * MINUTE))
readonly ROUND_STALE_SECONDS=$((3 * MINUTE))

# Prints how this node reaches people: works; sending, while a message waits on every queue that works; fails; or
# broken, if every queue has been failing for long. Without any channel for people, nothing can fail.
delivery_state() {
  local queue waiting best=
  for queue in "${QUEUES[@]}"; do
    select_queue "$queue"
    reaches_people || continue
    load_queue "$queue"
    waiting=("outbox/$queue".[0-9]*)
    if queue_has_failed_long; then
      best=${best:-broken}
    elif [ "$queue_state" = fails ]; then
      [ "$best" = sending ] || best=fails
    elif ((${#waiting[@]} > 0)); then
      best=sending
    else
      best=works
      break
    fi
  done
  echo "${best:-works}"
}

# The ping says that clients can write and that an alert would reach someone. The file holds when that was last so.
decide_keepalive() {
  if is_active "$own_check" && [ "$access" = writable ] &&
    [[ $own_delivery != broken || ${peer_delivery:-broken} != broken ]]; then
    echo "$uptime" >keepalive
  elif [ -e keepalive ]; then
    rm -f keepalive
  fi
}

keep_alive() {
  local confirmed sent
  if ! confirmed=$(read_number keepalive) || ((uptime - confirmed > MINUTE)); then
    # A node that sends no ping cannot know whether the failure persists.
    [ "$queue_state" != fails ] || rm -f "queues/$1"
    return 0
  fi
  if sent=$(read_number "$1.sent") && ((uptime - sent < KEEPALIVE_SECONDS)); then
    return 0
  fi
  echo "$uptime" >"$1.sent"
  send_keepalive
  record_outcome "$1"
}

# A mail channel fails if it fails for any recipient.
print_channel_state() {
  local wanted=$1 queue state=works
  for queue in "${QUEUES[@]}"; do
    select_queue "$queue"
    [ "$channel" = "$wanted" ] || continue
    load_queue "$queue"
    if [ "$queue_state" = fails ]; then
      [ "$recipient" = "$to" ] || failure_detail="$recipient: $failure_detail"
      state=fails$TAB$failing_since$TAB$failure_cause$TAB$failure_detail
      break
    fi
    [ "$queue_state" = works ] || state=untried
  done
  printf 'way\t%s\t%s\n' "$wanted" "$state"
}

print_state() {
  local name last_round
  for name in "${CHANNELS[@]}"; do
    print_channel_state "$name"
  done
  last_round=$(read_number last-round || read_number started)
  if [ -n "$last_round" ] && ((uptime - last_round <= ROUND_STALE_SECONDS)); then
    cat /dev/null ./*.found
  else
    report "monitoring:alerts-$NODE" "$TODAY" "alerts.silent" "$NODE"
  fi | awk -F "$TAB" '$4 ~ /^alerts\./ { print "found\t" $0 }'
  echo end
}

# A test message that is not accepted stays in the outbox, so that the queue's state follows the channel's.
test_queue() {
  local queue=$1 file=outbox/$1.test
  select_queue "$queue"
  flock 8
  load_queue "$queue"
  case $kind in
    watch) outcome=accepted ;;
    alive) send_keepalive ;;
    *)
      remove_message "$file"
      write_message "$file" "$NO_ACTION" "$(say "alerts.test" "$NODE")"$'\n'
      deliver "$file"
      case $outcome in
        accepted) remove_message "$file" && delivered_at=$now ;;
        refused | uncertain) load_retry "$file" && postpone_message "$file" ;;
      esac
      ;;
  esac
  record_outcome "$queue"
}

test_channels() {
  local queue status=0
  for queue in "${QUEUES[@]}"; do
    test_queue "$queue" 8>"$queue.lock" &
  done
  wait
  save_state
  for queue in "${QUEUES[@]}"; do
    select_queue "$queue"
    load_queue "$queue"
    [ "$queue_state" != works ] || continue
    say "alerts.unsent" "$NODE" "${recipient:-$shown}" "$(format_time "$failing_since")" "$failure_cause" \
      "$failure_detail" >&2
    [ -z "${WORDS[$failure_cause.cure]:-}" ] || say "$failure_cause.cure" >&2
    status=1
  done
  print_state
  return "$status"
}

forget_removed_channels() {
  local file name
  for file in "$SECRETS"/* queues/* outbox/* retries/* ways/*; do
    name=${file##*/}
    [[ " ${CHANNELS[*]} " == *" ${name%%[-.]*} "* ]] || rm -f "$file"
  done
}

require_secrets() {
  local queue
  for queue in "${QUEUES[@]}"; do
    select_queue "$queue"
    if [[ $kind != watch && ($kind != mail || -n $user) && ! -s $SECRETS/$channel ]]; then
      say "alerts.no-secret" "$NODE" "$shown" >&2
      return 1
    fi
  done
}

# Reads lines of "CHANNEL SECRET", and then "end MARK".
store_secrets() {
  local line name=
  while IFS= read -r line && name=${line%% *} && [ "$name" != end ]; do
    printf '%s\n' "${line#* }" >"$SECRETS/.new" && mv -f "$SECRETS/.new" "$SECRETS/$name" || return
    rm -f "queues/$name" "queues/$name"-* "ways/$name"
  done
  if [ "$name" != end ]; then
    echo "futago-alert: the list of secrets is incomplete" >&2
    return 1
  fi
  forget_removed_channels
  echo "${line#* }" >"$STATE_DIRECTORY/given" && sync -f "$SECRETS" || return
  save_state
  require_secrets
}
