# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Passes on what futago-rollback has found out about a data disk that has gone back in time.

readonly ROLLBACK_STALE_SECONDS=120
# For this long, futago-guard's status might still show DRBD as it was before the rollback was found.
readonly ROLLBACK_SETTLE_SECONDS=10

# The last valid status, and its uptime. Until there is one, the uptime is that of the first attempt to read it.
rollback_code=ok
rollback_node=-
rollback_data_time=0
rollback_heard=
# The history's latest record about a rollback: rolled-back, rollback-conflict or resynchronized.
rollback_phase=resynchronized
rollback_phase_since=0

# A resynchronization or a conflict can outlast this service.
restore_rollback_phase() {
  local type cause
  while read -r _ type cause _; do
    case "$type $cause" in
      'cause rolled-back' | 'cause rollback-conflict') rollback_phase=$cause ;;
      'resynchronized ') rollback_phase=$type ;;
    esac
  done <"$HISTORY"
  rollback_phase_since=$uptime
}

# The file is rewritten in place, so a read can be empty. The previous status then still counts.
read_rollback_status() {
  local written='' code='' node='' data_time=''
  { read -r written code node data_time _ <"$ROLLBACK_DIRECTORY/status"; } 2>/dev/null
  if are_numbers "$written" "$data_time" &&
    [[ $code =~ ^(ok|older|conflict|silent|unprotected)$ && $node =~ ^[A-Za-z0-9._-]+$ ]]; then
    rollback_heard=$written rollback_code=$code rollback_node=$node rollback_data_time=$data_time
  fi
  rollback_heard=${rollback_heard:-$uptime}
}

note_rollback_status() {
  local data_time='?'
  read_rollback_status
  if ((uptime - rollback_heard > ROLLBACK_STALE_SECONDS)); then
    note rollback-stopped "$NODE"
    return
  fi
  ((rollback_data_time == 0)) || printf -v data_time '%(%F %H:%M %Z)T' "$rollback_data_time"
  case $rollback_code in
    older) note rollback-older "$rollback_node" "$data_time" ;;
    silent | unprotected) note "rollback-$rollback_code" "$rollback_node" ;;
    conflict)
      add_notice warning rollback-conflict now "$rollback_node" "$data_time"
      [ "$rollback_phase" = rollback-conflict ] || record 0 cause "rollback-conflict $rollback_node"
      rollback_phase=rollback-conflict rollback_phase_since=$uptime
      ;;
  esac
}

# Without this record, the rollback would be given as the reason for every later resynchronization.
record_resynchronization() {
  local status='' in_sync='^uptime ([1-9][0-9]*).*drbd [A-Za-z]+ UpToDate Connected [A-Za-z]+ UpToDate'
  [ "$rollback_phase" != resynchronized ] || return 0
  { read -r -d '' status <"$GUARD_STATUS"; } 2>/dev/null
  if [[ $status =~ $in_sync ]] && ((BASH_REMATCH[1] >= rollback_phase_since + ROLLBACK_SETTLE_SECONDS)); then
    rollback_phase=resynchronized
    record 0 resynchronized
  fi
}

note_last_rollback() {
  local detected='' data_time=''
  { read -r detected data_time _ <"$ROLLBACK_DIRECTORY/last"; } 2>/dev/null
  are_numbers "$detected" "$data_time" || return 0
  if record_event rolled-back "$detected"; then
    rollback_phase=rolled-back rollback_phase_since=$uptime
  fi
  if [ "$rollback_phase" = rolled-back ]; then
    add_notice event rolled-back "$detected" "$NODE" "$data_time" pending
  elif event_is_recent rolled-back "$detected"; then
    add_notice event rolled-back "$detected" "$NODE" "$data_time" resynchronized
  fi
}

# Adds to notices. Older clusters do not have the service.
note_rollbacks() {
  [ -e "$ROLLBACK_UNIT" ] || return 0
  note_rollback_status
  note_last_rollback
  record_resynchronization
}
