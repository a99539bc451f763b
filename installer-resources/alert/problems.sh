# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Tracks each problem through the states of the ledger, and decides when a message about it is due.

# How long a problem must last before it is reported. A NAS that restarts, or a disk that is briefly fuller, is normal.
readonly DEFAULT_CONFIRM_SECONDS=$MINUTE
declare -grA CONFIRM_SECONDS=([database]=15 [backup]=$((10 * MINUTE)) [disk]=$((5 * MINUTE))
  [capacity]=$((5 * MINUTE)) [monitoring]=$((2 * MINUTE)))
readonly RESYNC_CONFIRM_SECONDS=$((30 * MINUTE))
# Nobody has to act while the cluster restarts or moves the database by itself.
readonly AUTOMATIC_RECOVERY_SECONDS=$((80 + TOLERATED_PAUSE_SECONDS))
readonly RECOVERY_SECONDS=20
# After an outage, the standby gets this long to catch up, so that one message can resolve everything.
readonly CATCH_UP_SECONDS=$MINUTE
# Whoever has installed the updates or rebooted needs no message about it.
readonly SILENTLY_RESOLVED_TOPICS='^(updates|reboot)$'
# Each occurrence makes a problem hotter for two hours. A flapping problem is resolved only after a quiet hour.
readonly HEAT_SECONDS=$((2 * HOUR)) FLAPPING_OCCURRENCES=5 QUIET_SECONDS=$HOUR

declare -gA findings=()
# Entries are "ACTION PROBLEM", where ACTION is raise, remind, resolve or announce.
due=()

is_muted() {
  [[ " $MUTED_TOPICS " == *" ${1%%:*} "* ]]
}

# Reads finding lines from standard input. The most severe finding of a problem counts.
load_findings() {
  local name severity rest known valid='^(0|[1-9][0-9]{0,11})('$TAB'[a-z.-]+('$TAB'|$)|$)'
  while IFS=$TAB read -r name severity rest; do
    [[ $name =~ $PROBLEM_PATTERN && $severity =~ ^(0|[2-4]0)$ && $rest =~ $valid ]] || continue
    ! is_muted "$name" || continue
    known=${findings[$name]:--1}
    ((severity <= ${known%%"$TAB"*})) || findings[$name]=$severity$TAB$rest
  done
}

# Sets found_severity, which is empty if no check knows, and found_since, found_key and found_values.
select_finding() {
  local fields=()
  IFS=$TAB read -r -a fields <<<"${findings[$1]:-}"
  found_severity=${fields[0]:-} found_since=${fields[1]:-0} found_key=${fields[2]:-} found_values=("${fields[@]:3}")
}

heat_up() {
  hot_until=$(((hot_until > now ? hot_until : now) + HEAT_SECONDS))
}

# Pacemaker passes through these states whenever a node joins or the database moves, so an occurrence counts toward
# flapping only once it is reported.
is_normal_if_brief() {
  [[ $problem =~ ^(cluster:(constraint|quorum|takeover)$|witness:standing-) || $found_key == *.drbd-syncing ]]
}

# Every outage of the database is reported, however frequent.
is_flapping() {
  [[ $problem != database:* ]] && ((hot_until - now > (FLAPPING_OCCURRENCES - 1) * HEAT_SECONDS))
}

# An outage that follows another at once shows that the cluster has not recovered.
might_recover_by_itself() {
  [[ $found_key =~ \.(down(\.(hung|load|recovery|isolated))?|stalled|record-awaited)$ ]] &&
    ! is_present cluster:management && ! has_untold_outage
}

# Argument: since when the finding has been present.
is_confirmed() {
  local seconds=${CONFIRM_SECONDS[${problem%%:*}]:-$DEFAULT_CONFIRM_SECONDS}
  [[ $found_key != *.drbd-syncing ]] || seconds=$RESYNC_CONFIRM_SECONDS
  ((found_severity < URGENT || seconds < DEFAULT_CONFIRM_SECONDS)) || seconds=$DEFAULT_CONFIRM_SECONDS
  # One node's check can time out under load, and the active node needs this long to see whether clients get through.
  [[ $found_key != *.partial ]] || seconds=$DEFAULT_CONFIRM_SECONDS
  ! might_recover_by_itself || seconds=$AUTOMATIC_RECOVERY_SECONDS
  ((now - $1 >= seconds))
}

differs_from_report() {
  ((found_severity > severity)) && return 0
  # A record that was migrated has no key.
  [ "$key" != - ] && ! is_flapping && [[ $found_key != "$key" || $found_severity != "$severity" ]]
}

# On a busy node, a check can take minutes. The peer might have reported the end of what it saw.
is_outdated() {
  [[ $state == closed && $problem == node:* ]] && ((found_since > 0 && found_since < changed))
}

track_present() {
  ! is_outdated || return 0
  if [ "$state" = recovering ] && is_flapping && is_normal_if_brief; then
    has_persisted "again-$problem" "$DEFAULT_CONFIRM_SECONDS" || return 0
  fi
  # The end of the last occurrence could not be reported, but this is a new one. With another key, it is raised again.
  if [ "$state" = recovering ] && ! is_flapping && ((now - changed > CATCH_UP_SECONDS + RECOVERY_SECONDS)); then
    if [[ $problem == database:* ]]; then state=closed; else key=again began=$now; fi
  fi
  case $state in
    closed)
      state=pending changed=0 began=$((found_since > 0 && found_since < now ? found_since : now))
      is_normal_if_brief || heat_up
      ;;
    recovering)
      state=open changed=0
      heat_up
      ;;
  esac
  if [ "$state" = pending ]; then
    changed=0 text=$(say "$found_key" "${found_values[@]}")
    if is_confirmed "$began" || { is_flapping && ! is_normal_if_brief; }; then due+=("raise $problem"); fi
  elif differs_from_report; then
    ((changed > 0)) || changed=$now
    ! is_confirmed "$changed" || due+=("raise $problem")
  else
    changed=0
    ((now < remind_at)) || due+=("remind $problem")
  fi
}

has_recovered() {
  local seconds=$RECOVERY_SECONDS
  ! is_flapping || seconds=$QUIET_SECONDS
  if ! $has_redundancy; then
    ! bears_on_redundancy "$problem" || return 1
    [[ $problem != database:* ]] || any_problem_is open node: || seconds=$CATCH_UP_SECONDS
  fi
  # A message that still waits on the peer might be the one that reports this problem.
  ((now - changed >= seconds)) && writes_are_confirmed && [[ ! $peer_delivery =~ ^(sending|fails)$ ]]
}

close_problem() {
  state=closed changed=0 began=0 severity=0 remind_at=0 key=- text=-
}

track_absent() {
  [ ! -e "again-${problem//:/-}" ] || rm -f "again-${problem//:/-}"
  case $state in
    pending)
      # A node that has left the cluster even briefly might have crashed.
      if [[ $problem == node:* ]]; then
        ((changed > 0)) || changed=$now
        ! has_recovered || due+=("resolve $problem")
      else
        close_problem
      fi
      ;;
    open) state=recovering changed=$now ;;
    recovering)
      if [[ ${problem%%:*} =~ $SILENTLY_RESOLVED_TOPICS ]]; then
        version=$((version + 1))
        close_problem
      elif has_recovered; then
        due+=("resolve $problem")
      fi
      ;;
  esac
}

track_problems() {
  local name
  for name in "${!ledger[@]}"; do
    [[ ${ledger[$name]} != pending* || -n ${findings[$name]:-} ]] && continue
    select_problem "$name"
    close_problem
    store_problem
  done
  for name in "${!findings[@]}"; do
    ! is_event "$name" || continue
    [[ ${findings[$name]} != 0* || ${ledger[$name]:-closed} != closed* ]] || continue
    select_problem "$name"
    select_finding "$name"
    if ((found_severity > 0)); then track_present; else track_absent; fi
    store_problem
  done
}

# Arguments: the states, as a pattern; the problems, as a pattern.
any_problem_is() {
  local name
  for name in "${!ledger[@]}"; do
    [[ ! ${ledger[$name]%%"$TAB"*} =~ ^($1)$ || ! $name =~ ^($2) ]] || return 0
  done
  return 1
}
