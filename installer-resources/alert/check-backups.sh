# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Backups, WAL archiving and test restores. The user postgres can write their state, so only digits count as a number.

readonly TIME_PATTERN='([0-9]{1,11})' LINE_START=$'\n' REST_OF_LINE=$'([^\n]*)'
readonly REPOSITORY_TIMEOUT_SECONDS=40 LOCK_HELD_STATUS=100
# Exists while the active node runs the test restores; see backup/cluster.sh.
readonly DRILL_DELEGATED=/run/futago-backup.delegated
declare -grA BACKUP_FAILURES=([archive]="backups.fails.archive" [list]="backups.fails.list"
  [backup]="backups.fails.backup")

# The directory belongs to postgres, who could make the lock a link to any file, or a pipe that never opens.
test_restore_is_running() {
  local lock=$BACKUP_STATE_DIRECTORY/restore.lock
  [ -e "$lock" ] || return
  setpriv --reuid=postgres --regid=postgres --init-groups timeout -k 1 5 \
    flock --nonblock --shared --conflict-exit-code "$LOCK_HELD_STATUS" "$lock" true 2>/dev/null
  [ $? = "$LOCK_HELD_STATUS" ]
}

# Arguments: problem, a text's key, start time, the error.
report_backup_failure() {
  local entry cause="backups.cause.other" text
  for entry in "${BACKUP_CAUSES[@]}"; do
    if grep -qP -- "${entry#* }" <<<"$4"; then
      cause=${entry%% *}
      break
    fi
  done
  text=$(say "$2" "$NODE" "$(format_time "$3")" "$(say "$cause" "${4:0:300}")" "$(format_time "$archived")")
  report_since "$1" "$TODAY" "$3" "alerts.said" "$text" "$(say "$cause.cure")"
}

check_test_restore() {
  if [[ $1 =~ ${LINE_START}unproven\ $TIME_PATTERN\ [^\ ]*\ $REST_OF_LINE ]]; then
    report_backup_failure backup:drill "backups.fails.drill" $((10#${BASH_REMATCH[1]})) "${BASH_REMATCH[2]}"
  else
    report_ok backup:drill
  fi
}

check_archive() {
  local state=$1 work since unanswered
  unanswered=$(read_number repository-asked) || unanswered=$now
  if [[ $state == *"${LINE_START}read-only"* ]]; then
    report backup:repository "$TODAY" "backups.read-only"
    return
  fi
  for work in archive list backup; do
    if [[ $state =~ ${LINE_START}trouble\ $work\ $TIME_PATTERN\ $REST_OF_LINE ]]; then
      since=$((10#${BASH_REMATCH[1]}))
      ((since < unanswered)) || since=$unanswered
      report_backup_failure backup:repository "${BACKUP_FAILURES[$work]}" "$since" "${BASH_REMATCH[2]}"
      return
    fi
  done
  if ((now - unanswered > REPOSITORY_TIMEOUT_SECONDS)) && ! has_own_load; then
    report_backup_failure backup:repository "backups.fails.list" "$unanswered" "no answer in time"
  elif [[ $state =~ ${LINE_START}waiting\ [0-9]+\ $TIME_PATTERN ]] &&
    since=$((10#${BASH_REMATCH[1]})) && ((now - since > ARCHIVE_LAG_SECONDS)); then
    report backup:repository "$TODAY" "backups.lagging" "$(format_time "$since")" "$(format_time "$archived")"
  elif [[ $state =~ .*${LINE_START}backup\ [^\ ]+\ [0-9]+\ $TIME_PATTERN ]] &&
    ((now - 10#${BASH_REMATCH[1]} <= BACKUP_OVERDUE_SECONDS)); then
    report_ok backup:repository
  else
    report backup:repository "$TODAY" "backups.overdue" $((BACKUP_OVERDUE_SECONDS / HOUR))
  fi
}

check_backup_contents() {
  local label='([0-9FDI_-]{1,40})'
  if [[ $1 =~ .*${LINE_START}backup\ $label && $1 == *"${LINE_START}corrupt ${BASH_REMATCH[1]}$LINE_START"* ]]; then
    report backup:contents "$TODAY" "backups.corrupt" "${BASH_REMATCH[1]}"
  elif [[ $1 =~ .*${LINE_START}foreign\ $label ]]; then
    report backup:contents "$TODAY" "backups.foreign" "${BASH_REMATCH[1]}"
  else
    report_ok backup:contents
  fi
}

# The cluster has taken, or will take, the backup that ends the damage. Its cause needs a person all the same.
check_repository_damage() {
  local kind first _ cause
  while read -r kind first _ cause; do
    if [[ $kind == damaged && $first =~ ^[0-9FDI_-]{16,40}$ ]]; then
      report "backup:event-damaged-${first:0:16}" "$TODAY" "backups.damaged" "$first"
    elif [[ $kind == gap && $cause == missed && $first =~ ^$TIME_PATTERN$ ]]; then
      report "backup:event-hole-$first" "$TODAY" "backups.hole" "$(format_time $((10#$first)))"
    fi
  done <<<"$1"
}

check_restore_room() {
  if [[ $1 =~ ${LINE_START}copy-size\ ([0-9]{1,18})${LINE_START}tight\ ([0-9]{1,18}) ]]; then
    report backup:room "$THIS_WEEK" "backups.tight" "$((10#${BASH_REMATCH[1]} >> 20)) MiB" "$((10#${BASH_REMATCH[2]} >> 20)) MiB"
  elif [[ $1 == *"${LINE_START}ample"* ]]; then
    report_ok backup:room
  fi
}

# Either node's report counts, because an intruder might control the other.
check_vault() {
  if [[ $1 =~ ${LINE_START}vault-attempt\ $TIME_PATTERN ]]; then
    report backup:attempt "$URGENT" "backups.vault.attempt" "$(format_time $((10#${BASH_REMATCH[1]})))"
  else
    report_ok backup:attempt
  fi
  if [[ $1 =~ ${LINE_START}vault-stopped\ $TIME_PATTERN ]]; then
    report backup:vault "$TODAY" "backups.vault.stopped" "$(format_time $((10#${BASH_REMATCH[1]})))"
  elif [[ $1 =~ ${LINE_START}vault-tight\ ([0-9]{1,18})\ ([0-9]{1,18}) ]]; then
    report backup:vault "$THIS_WEEK" "backups.vault.tight" "$((10#${BASH_REMATCH[1]} >> 20)) MiB" \
      "$((10#${BASH_REMATCH[2]} >> 20)) MiB"
  else
    report_ok backup:vault
  fi
}

check_offsite() {
  local error=-
  [[ ! $1 =~ ${LINE_START}offsite-error\ $REST_OF_LINE ]] || error=${BASH_REMATCH[1]}
  if [[ $1 == *"${LINE_START}offsite-overdue "* && $error == '[no-disk] '* ]]; then
    report backup:offsite "$TODAY" "backups.offsite.no-disk" "${error#* }"
  elif [[ $1 =~ ${LINE_START}offsite-overdue\ $TIME_PATTERN ]]; then
    report backup:offsite "$TODAY" "backups.offsite.overdue" "$(format_time $((10#${BASH_REMATCH[1]})))" "$error"
  elif [[ $1 == *"${LINE_START}offsite-unrotated "* ]]; then
    report backup:offsite "$THIS_WEEK" "backups.offsite.unrotated"
  else
    report_ok backup:offsite
  fi
}

# The active node has the state of the archive, and the standby that of the test restore.
check_backups() {
  local state archived=0
  [ -x "$BACKUP_PROGRAM" ] && state=$("$BACKUP_PROGRAM" state) || return 0
  [[ ! $state =~ ${LINE_START}archived\ $TIME_PATTERN ]] || archived=$((10#${BASH_REMATCH[1]}))
  check_vault "$state"
  if [[ $state == *"${LINE_START}waiting "* ]]; then
    check_archive "$state"
    check_backup_contents "$state"
    check_repository_damage "$state"
    check_restore_room "$state"
    [ ! -e "$DRILL_DELEGATED" ] || check_test_restore "$state"
  elif [ ! -e "$DRILL_DELEGATED" ]; then
    check_test_restore "$state"
  fi
  check_offsite "$state"
}

# An idle database would not notice that its repository is gone.
check_repository() {
  if [ -x "$BACKUP_PROGRAM" ] && data_is_mounted; then
    [ -s repository-asked ] || write_file repository-asked "$now"
    "$BACKUP_PROGRAM" list >/dev/null 2>&1 || return 0
  fi
  rm -f repository-asked
}
