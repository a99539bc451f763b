# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Messages wait in outbox/QUEUE.NUMBER until their queue has delivered them. queues/QUEUE holds the state of a queue,
# and retries/QUEUE.NUMBER that of a message that was not accepted.

readonly MAX_WAITING=100
readonly RETRY_SECONDS=$MINUTE
# After this long a failing queue is a problem, and a refused login is retried rarely to avoid locking the account.
readonly LONG_FAILURE_SECONDS=$((10 * MINUTE))
readonly PROBE_SECONDS=$DAY
# Only a real message tests a channel completely. It also keeps a Teams workflow from being switched off as unused.
readonly TEST_MESSAGE_SECONDS=$((5 * WEEK))
declare -grA FIRST_BACKOFF=([refused]=$MINUTE [uncertain]=$((10 * MINUTE)))
declare -grA MAX_BACKOFF=([refused]=$HOUR [uncertain]=$DAY)

reaches_people() {
  [[ $kind != alive && $kind != watch ]]
}

# queue_state is untried, works or fails.
load_queue() {
  queue_state=untried failing_since=0 delivered_at=$now next_attempt=0 failure_cause=- failure_detail=-
  [ ! -s "queues/$1" ] ||
    IFS=$TAB read -r queue_state failing_since delivered_at next_attempt failure_cause failure_detail <"queues/$1"
  # The clock might have been set back.
  ((next_attempt <= now + PROBE_SECONDS)) || next_attempt=$now
  [ "$queue_state" != fails ] || ((next_attempt <= now + LONG_FAILURE_SECONDS)) || next_attempt=$now
}

store_queue() {
  local line
  printf -v line '%s\t' "$queue_state" "$failing_since" "$delivered_at" "$next_attempt" "$failure_cause"
  write_file "queues/$1" "$line$failure_detail"
}

queue_has_failed_long() {
  [ "$queue_state" = fails ] && ((now - failing_since >= LONG_FAILURE_SECONDS))
}

# Argument: the queue. Records the outcome of the last request.
record_outcome() {
  if [ "$outcome" = accepted ]; then
    queue_state=works failing_since=0 next_attempt=$((now + PROBE_SECONDS)) failure_cause=- failure_detail=-
  else
    [ "$queue_state" = fails ] || failing_since=$now
    queue_state=fails next_attempt=$((now + RETRY_SECONDS)) failure_cause=$cause failure_detail=$detail
    [ "$outcome" = failed ] || next_attempt=$now
    [[ $cause != *.login && $cause != *password ]] || ! queue_has_failed_long || next_attempt=$((now + LONG_FAILURE_SECONDS))
  fi
  store_queue "$1"
}

# Arguments: file, severity, text.
write_message() {
  local footer
  footer=$(say "alerts.sent" "$CLUSTER" "$NODE" "$(format_time "$now")")
  write_file "$1" "$(printf '%s\n' "$2" "$now" "$3" "$footer" | iconv -c -f UTF-8 -t UTF-8)"
}

# Arguments: severity, text.
post_to_people() {
  local queue waiting last file
  for queue in "${QUEUES[@]}"; do
    select_queue "$queue"
    reaches_people || continue
    waiting=("outbox/$queue".[0-9]*)
    last=0
    ((${#waiting[@]} == 0)) || last=$((10#${waiting[-1]##*.}))
    printf -v file 'outbox/%s.%09d' "$queue" $((last + 1))
    rm -f "retries/${file##*/}"
    write_message "$file" "$1" "$2"
    ((${#waiting[@]} < MAX_WAITING)) || remove_message "${waiting[0]}"
  done
  save_state
}

remove_message() {
  rm -f "$1" "retries/${1##*/}"
}

# last_outcome is new, refused, uncertain or overtaken: not accepted, although a later message was.
load_retry() {
  last_outcome=new backoff=0 retry_at=0
  [ ! -s "retries/${1##*/}" ] || read -r last_outcome backoff retry_at <"retries/${1##*/}"
}

postpone_message() {
  local severity first=${FIRST_BACKOFF[$outcome]}
  read -r severity <"$1"
  ((severity < URGENT)) || first=$RETRY_SECONDS
  backoff=$((backoff == 0 ? first : backoff * 2))
  ((backoff <= MAX_BACKOFF[$outcome])) || backoff=${MAX_BACKOFF[$outcome]}
  write_file "retries/${1##*/}" "$outcome $backoff $((now + backoff))"
}

# The channel works, so the earlier messages are at fault. Each gets a last attempt.
overtake_messages() {
  local file
  for file; do
    write_file "retries/${file##*/}" 'overtaken 0 0'
  done
}

# Arguments: the queue, its messages. A new message is sent at once, after the refused ones to keep the order.
send_messages() {
  local queue=$1 file retry_refused=false skipped=()
  shift
  load_retry "${!#}"
  [ "$last_outcome" != new ] || retry_refused=true
  for file; do
    load_retry "$file"
    if ((now < retry_at)) && [ "$last_outcome $retry_refused" != 'refused true' ]; then
      skipped+=("$file")
      continue
    fi
    deliver "$file"
    case $last_outcome/$outcome in
      */accepted)
        delivered_at=$now retry_refused=true
        remove_message "$file"
        overtake_messages "${skipped[@]}"
        skipped=()
        ;;
      overtaken/refused | overtaken/uncertain)
        echo "Discarded a message that ${recipient:-$shown} keeps refusing: $detail" >&2
        remove_message "$file"
        continue
        ;;
      */refused | */uncertain)
        postpone_message "$file"
        skipped+=("$file")
        ;;
    esac
    record_outcome "$queue"
    save_state
    [ "$outcome" != failed ] || break
  done
}

test_idle_queue() {
  if [ "$queue_state" = works ] && ((now - delivered_at >= TEST_MESSAGE_SECONDS)); then
    write_message "outbox/$1.test" "$NO_ACTION" "$(say "alerts.routine-test" "$NODE")"$'\n'
  else
    probe_channel
    record_outcome "$1"
    save_state
  fi
}

queue_has_work() {
  local queue=$1 waiting
  select_queue "$queue"
  [ "$kind" != watch ] || return 1
  read_clock
  load_queue "$queue"
  waiting=("outbox/$queue".*)
  ((now >= next_attempt)) || [[ $kind == alive || ($queue_state != fails && ${#waiting[@]} != 0) ]]
}

send_queue() {
  local queue=$1 waiting
  queue_has_work "$queue" || return 0
  {
    flock --nonblock 8 || return 0
    load_queue "$queue"
    waiting=("outbox/$queue".*)
    if [ "$kind" = alive ]; then
      keep_alive "$queue"
    elif ((${#waiting[@]} > 0)); then
      send_messages "$queue" "${waiting[@]}"
    elif [ "$queue_state" != untried ]; then
      test_idle_queue "$queue"
    fi
  } 8>"$queue.lock"
}
