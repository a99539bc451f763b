# shellcheck shell=bash
# shellcheck disable=SC2154 # The other parts of the agent set the variables.
# Written by Futago, the same on both nodes. To undo: futago remove.
# A copy that the owner has chosen continues on a new timeline, so that its WAL never meets that of the abandoned copy.
# This is an archive recovery in a private server. It is repeated at each start, on either node, until it is complete.

# One line: the mode, and then the plan of backup/replay.sh, once that is made. The modes are:
#   replay   replay the WAL archive first, and fail if it cannot be read
#   try      replay as much of it as can be read
#   keep     replay nothing
readonly TIMELINE_INTENT=$DATA/futago-timeline
readonly TIMELINE_LOG=$DATA/futago-timeline.log
readonly PLAN_PATTERN='^([0-9]+) ([0-9]+) [0-9A-F-]+ [0-9A-F-]+ [a-z]+$'
# For Futago: "failed REASON", or "started TIMELINE ARCHIVE_OUTCOME [TIME_OF_LAST_TRANSACTION]".
readonly TIMELINE_OUTCOME=$RUN_DIRECTORY/timeline
readonly BACKUP_PROGRAM=/usr/local/sbin/futago-backup
readonly LAST_TRANSACTION='.*last completed transaction was at log time \(.*\) \([0-9:]*\).*+00$'
readonly KEPT_SUFFIX=.futago-kept

# Argument: a label in the output of pg_controldata.
control_value() {
  as_postgres 60 "$PROGRAMS/pg_controldata" "$DATA" | sed -n "s/^$1: *//p" | grep .
}

current_timeline() {
  control_value "Latest checkpoint's TimeLineID" | grep -x '[0-9]*'
}

# Sets mode and plan.
read_intent() {
  mode='' plan=''
  read -r mode plan < <(as_postgres 60 cat "$TIMELINE_INTENT" 2>/dev/null)
  [[ $mode =~ ^(replay|keep)$ ]] || mode=try
  [[ $plan =~ $PLAN_PATTERN ]] || plan=
}

write_intent() {
  as_postgres 60 dd "of=$TIMELINE_INTENT.new" conv=fsync status=none <<<"$mode $plan" &&
    as_postgres 60 mv "$TIMELINE_INTENT.new" "$TIMELINE_INTENT" && sync -d "$DATA"
}

# A replay that has begun keeps its plan. Argument: the mode.
intend_new_timeline() {
  local mode plan
  read_intent
  mode=$1
  write_intent
}

# Recovery empties unlogged tables even after a clean shutdown. It replaces their files, so a second name keeps them.
keep_unlogged_tables() {
  [ "$(control_value 'Database cluster state')" = 'shut down' ] || return 0
  # shellcheck disable=SC2016 # The inner shell expands these.
  as_postgres 600 find -L "$DATA/base" "$DATA/pg_tblspc" -name '*_init' -exec bash -c 'shopt -s extglob nullglob
    for init; do for file in "${init%_init}"?(_fsm|_vm)?(.+([0-9])); do ln -f "$file" "$file$0" || exit; done; done' \
    "$KEPT_SUFFIX" '{}' + && sync -f "$DATA"
}

# The tables are out of date if WAL was replayed. Argument: the archive's outcome.
put_back_unlogged_tables() {
  # shellcheck disable=SC2016 # The inner shell expands these.
  local action=(-exec bash -c 'for file; do mv -f "$file" "${file%"$0"}" || exit; done' "$KEPT_SUFFIX" '{}' +)
  [[ ! $1 =~ ^(replayed|short)$ ]] || action=(-delete)
  as_postgres 600 find -L "$DATA/base" "$DATA/pg_tblspc" -name "*$KEPT_SUFFIX" "${action[@]}"
}

plan_timeline() {
  local timeline
  as_postgres 60 truncate -s 0 "$TIMELINE_LOG" && timeline=$(current_timeline) || return
  plan="$timeline $timeline - - none"
  [ ! -x "$BACKUP_PROGRAM" ] || plan=$("$BACKUP_PROGRAM" plan_replay "$mode" 2> >(log_timeline)) || return
  [[ $plan =~ $PLAN_PATTERN ]] && keep_unlogged_tables && write_intent
}

log_timeline() {
  as_postgres "$START_SECONDS" tee -a "$TIMELINE_LOG" >/dev/null
}

# The limits with which the WAL was written. Without hot standby, only prepared transactions depend on any.
recorded_limits() {
  echo "max_prepared_transactions=$(control_value 'max_prepared_xacts setting')" \
    "max_locks_per_transaction=$(control_value 'max_locks_per_xact setting')"
}

# In an archive recovery, only "always" keeps the segments that are waiting to be archived. It would also keep every
# replayed one, but an archive that continues the local WAL has already received those.
recovery_archive_mode() {
  local configured
  configured=$(as_postgres 60 "$PROGRAMS/postgres" -D "$DATA" -C archive_mode)
  if [ "$configured" = off ]; then echo off; elif [[ $plan == *continues ]]; then echo on; else echo always; fi
}

# Nothing is archived meanwhile, because the new timeline's history file is not complete. Argument: the limits.
recover_once() {
  local options restore=false
  [ ! -x "$BACKUP_PROGRAM" ] || restore="$BACKUP_PROGRAM replay %f %p $mode $plan"
  # shellcheck disable=SC2086 # Each limit is a word.
  options=$(private_server_options "$(<"$DATA/PG_VERSION")" "$REINDEX_DIRECTORY" "$PRIVATE_PORT" $1 ssl=off \
    hot_standby=off timezone=UTC log_min_messages=warning archive_command= recovery_end_command= \
    "archive_mode=$(recovery_archive_mode)" archive_cleanup_command= \
    recovery_target{,_lsn,_name,_time,_xid}= "recovery_target_timeline=${plan%% *}")
  as_postgres 60 install -d -m 700 "$REINDEX_DIRECTORY" && as_postgres 60 touch "$DATA/recovery.signal" &&
    server_options="$options -c 'restore_command=$restore'" launch "$TIMELINE_LOG" "${WITHOUT_PAM[@]}" || return
  # pg_ctl returns as soon as the recovery has begun.
  until find_postmaster; [[ ${pid_file[7]:-} == ready* ]]; do
    postmaster_is_alive || return
    pause 0.2
  done
}

recover_to_new_timeline() {
  local taken limits
  read -r _ taken _ <<<"$plan"
  (($(current_timeline) <= 10#$taken)) || { stop_private_server; return; }
  while limits=$(recorded_limits); ! recover_once "$limits"; do
    stop_private_server && [ "$(recorded_limits)" != "$limits" ] || return
  done
  stop_private_server
}

complete_timeline() {
  local timeline archive=none time
  timeline=$(current_timeline) || return
  # shellcheck disable=SC2086 # Each field is a word.
  [ ! -x "$BACKUP_PROGRAM" ] || archive=$("$BACKUP_PROGRAM" end_replay $plan 2> >(log_timeline)) || return
  time=$(as_postgres 60 sed -n "s/$LAST_TRANSACTION/\1T\2Z/p" "$TIMELINE_LOG" | tail -n 1)
  put_back_unlogged_tables "$archive" && as_postgres 60 rm -f "$DATA/recovery.signal" && sync -f "$DATA" &&
    rm "$TIMELINE_INTENT" && sync -d "$DATA" || return
  echo "started $timeline $archive $time" >"$TIMELINE_OUTCOME"
}

# Ends the agent if that fails.
start_intended_timeline() {
  local mode plan reason
  [ -e "$TIMELINE_INTENT" ] || return 0
  # PostgreSQL refuses an archive recovery of such WAL, and nothing can archive it.
  if [ "$(control_value 'wal_level setting')" = minimal ]; then
    rm "$TIMELINE_INTENT" && echo "started $(current_timeline) minimal" >"$TIMELINE_OUTCOME"
    return
  fi
  publish busy-recovery
  read_intent
  { [ -n "$plan" ] || plan_timeline; } && recover_to_new_timeline && complete_timeline && return
  reason=$(as_postgres 60 tail -n 20 "$TIMELINE_LOG" | grep -E -m 1 '^(futago-backup|FATAL|PANIC):')
  echo "failed ${reason:-See $TIMELINE_LOG}" >"$TIMELINE_OUTCOME"
  fail "$OCF_ERR_GENERIC" "PostgreSQL cannot start its new timeline. ${reason:-See $TIMELINE_LOG}"
}

# The action "new-timeline", for a running server. Under a hold, Pacemaker's configuration does not change, and the
# recurring monitor starts the server again, also if this is interrupted; see upgrade.sh.
restart_on_new_timeline() {
  postmaster_is_alive || fail "$OCF_NOT_RUNNING" "PostgreSQL is not running on this node"
  ! is_held || fail "$OCF_ERR_GENERIC" "futago upgrade is running"
  rm -f "$TIMELINE_OUTCOME"
  intend_new_timeline keep || fail "$OCF_ERR_GENERIC" "Cannot write $TIMELINE_INTENT"
  checkpoint
  # shellcheck disable=SC2016 # The inner shell expands these.
  exec setsid --wait flock --close "$HOLD" bash -c 'echo "$PPID" >"$1" && exec "$0" new-timeline-held' "$0" "$HOLD"
}

switch_timeline_under_hold() {
  stop_private_server || fail "$OCF_ERR_GENERIC" "PostgreSQL's processes survived SIGKILL"
  admit_copy
  start_intended_timeline
}
