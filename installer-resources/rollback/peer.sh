# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Exchanges descriptions with the peer, through private Pacemaker attributes with the value ID/DESCRIPTION.
# An answer repeats its question's random ID, because a machine that was restored with its memory has old attributes.

readonly QUESTION=futago-rollback-question ANSWER=futago-rollback-answer
readonly NO_SUCH_OBJECT=105
readonly SHORTEST_ANSWER_WAIT=8 LONGEST_ANSWER_WAIT=32
readonly IDLE_POLL_ROUNDS=10 POLLS_PER_MEMBERSHIP_CHECK=4
readonly WATCHDOG_SECONDS=30

answer_wait=$SHORTEST_ANSWER_WAIT

# Any of Pacemaker's daemons might be frozen.
pacemaker() {
  timeout -s KILL 10 "$@" 2>/dev/null
}

# Succeeds only if that is certain.
pacemaker_is_stopped() {
  pgrep --exact pacemakerd >/dev/null
  (($? == 1))
}

# Succeeds only if that is certain.
peer_is_absent() {
  local members
  members=$(pacemaker crm_node --partition) && [[ " $members " == *" $NODE "* && " $members " != *" $PEER "* ]]
}

# Succeeds only if that is certain. Corosync can run without Pacemaker.
peer_runs_no_pacemaker() {
  pacemaker cibadmin --query --xpath "//node_state[@uname='$PEER' and @join='member']" >/dev/null
  (($? == NO_SUCH_OBJECT))
}

# Arguments: the attribute, the ID, the description.
send() {
  pacemaker attrd_updater --private --name "$1" --update "$2/$3" >/dev/null
}

# Sets received_id and peer_copy. Argument: the attribute.
receive() {
  [[ $(pacemaker attrd_updater --query --name "$1" --node "$PEER") =~ value=\"([0-9a-f-]+)/($COPY_PATTERN)\" ]] &&
    received_id=${BASH_REMATCH[1]} peer_copy=${BASH_REMATCH[2]}
}

# Pacemaker can drop an attribute while a node joins, so a question is soon given up. An overloaded peer gets more
# time with each further question.
ask_peer() {
  local id deadline polls=0
  read -r id </proc/sys/kernel/random/uuid
  send "$QUESTION" "$id" "$own_copy" || return 0
  read_uptime
  deadline=$((uptime + answer_wait))
  until receive "$ANSWER" && [ "$received_id" = "$id" ]; do
    if ((polls++ % POLLS_PER_MEMBERSHIP_CHECK == 0)) && peer_is_absent; then
      verdict=absent
      return
    elif has_passed "$deadline"; then
      ((answer_wait >= LONGEST_ANSWER_WAIT)) || answer_wait=$((2 * answer_wait))
      return
    fi
    pause 0.5
  done
  answer_wait=$SHORTEST_ANSWER_WAIT
  judge_copies "$own_copy" "$peer_copy" "$own_copy"
  # The stamp might have advanced while the question was on its way.
  [ "$verdict" = ok ] || judge_copies "$own_copy" "$peer_copy" "$(describe_copy)"
}

# Sets own_copy, and what judge_copies sets. Three more verdicts are possible:
#   unmanaged   Pacemaker does not run on this node
#   absent      the peer is not a cluster member
#   silent      no answer has arrived
compare_copies() {
  verdict=silent older_node=- data_time=0 own_copy=
  if pacemaker_is_stopped; then
    verdict=unmanaged
    return
  fi
  own_copy=$(describe_copy)
  # A node has only one question at a time.
  { ! flock --wait "$LONGEST_ANSWER_WAIT" 9 || ask_peer; } 9>"$RUN_DIRECTORY/question.lock"
}

# Sets own_copy, and what judge_copies sets. The question might be old, so that verdict never discards a copy.
judge_question() {
  own_copy=$(describe_copy)
  judge_copies "$own_copy" "$peer_copy" "$own_copy"
}

answer_question() {
  judge_question
  read_drbd_state
  # A connected active node keeps advancing the stamp after it has asked, as when the disk is enlarged.
  if [ "$verdict" = ok ] || [ "$verdict $older_node $peer_role" = "older $PEER Primary" ]; then
    note_event agreed
  else
    forget_event agreed
  fi
  send "$ANSWER" "$received_id" "$own_copy"
}

# Questions follow a change of DRBD's state, so they are seldom looked for while the service reports that it is idle.
answer_questions() {
  local round answered='' next_watchdog=0
  for ((round = 0; ; round++)); do
    if ((round % IDLE_POLL_ROUNDS == 0)) || ! happened_within idle 2; then
      if receive "$QUESTION" && [ "$received_id" != "$answered" ]; then
        ! answer_question || answered=$received_id
      fi
    fi
    if [ -n "${NOTIFY_SOCKET:-}" ] && has_passed "$next_watchdog"; then
      next_watchdog=$((uptime + WATCHDOG_SECONDS))
      systemd-notify WATCHDOG=1
    fi
    pause 1
  done
}
