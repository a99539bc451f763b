# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# When the checks and the rounds run. Each starts dozens of processes, so they run less often while nothing is happening.

# How many rounds pass between two runs of a check: while something is happening, and otherwise. Pacemaker forgets a
# failure after a minute, so "cluster" must run more often than that.
declare -grA ROUNDS_WHILE_EVENTFUL=([cluster]=1 [data]=3 [repository]=9 [others]=6 [system]=360)
declare -grA ROUNDS_WHILE_QUIET=([cluster]=4 [data]=8 [repository]=32 [others]=8 [system]=360)
# After a change, Pacemaker needs some time to react.
readonly EVENTFUL_ROUNDS=12
readonly GUARD_STATUS=/run/futago-guard/status

# The first check of the system waits for half an hour, because it downloads the package lists.
declare -gA last_run=([system]=-180)
last_signs=
eventful_until=0
due_checks=()

# Sets signs to the state of the client check, of DRBD, of the network and of what the peer reports.
read_signs() {
  local guard=
  read_clock
  read_health
  [ ! -e "$GUARD_STATUS" ] || read -r -d '' guard <"$GUARD_STATUS"
  signs="$own_check $check_since ${guard#*$'\n'} $(query_attribute "$SHARED_ATTRIBUTE")"
}

has_problem() {
  load_ledger
  [ -s news ] || any_problem_is 'pending|recovering' '' ||
    any_problem_is open 'database|node|cluster|replication|network|disk|backup'
}

# Argument: the number of the round, as for the other functions.
notice_events() {
  local signs
  read_signs
  if [ "$signs" != "$last_signs" ] || has_problem; then
    last_signs=$signs eventful_until=$(($1 + EVENTFUL_ROUNDS))
  fi
}

# A quiet round is needed only if the last one has started a check.
round_is_due() {
  (($1 < eventful_until || ${#due_checks[@]} > 0))
}

# Sets due_checks.
select_due_checks() {
  local round=$1 check interval
  due_checks=()
  for check in cluster data repository others system; do
    interval=${ROUNDS_WHILE_QUIET[$check]}
    ((round >= eventful_until)) || interval=${ROUNDS_WHILE_EVENTFUL[$check]}
    if [ -z "${last_run[$check]:-}" ] || ((round - last_run[$check] >= interval)); then
      last_run[$check]=$round
      due_checks+=("$check")
    fi
  done
}
