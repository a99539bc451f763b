# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# shellcheck disable=SC2154 # futago-backup.sh sets the paths.
# Stops the database on purpose. Pacemaker's configuration does not change: the job locks the resource agent's hold,
# and the agent starts the server as soon as that is free, or on the other node. See agent/upgrade.sh.

readonly AGENT_HOLD=/run/futago-pgsql/hold STOPPING_JOB=/run/futago-backup.restart
readonly STOP_PATIENCE_SECONDS=300 START_PATIENCE_SECONDS=600 REINDEX_PATIENCE_SECONDS=3600

do_checkpoint() {
  server_sql CHECKPOINT
}

do_stop_server() {
  [ ! -e "$data/postmaster.pid" ] || pg_ctl stop -s -m fast -t "$STOP_PATIENCE_SECONDS" -D "$data" || ! pg_ctl status -D "$data" >/dev/null
}

require_managed_server() {
  local resources pattern='<resource id="pgsql" resource_agent="ocf::?futago:pgsql"[^>]* managed="true"'
  resources=$(crm_mon -1 -r --output-as=xml)
  [[ $resources =~ $pattern ]] || fail_with pacemaker stop
}

# The owner might have stopped a server that was beyond repair.
await_server() {
  local deadline=$((SECONDS + START_PATIENCE_SECONDS))
  crm_resource --resource pgsql --meta --delete-parameter target-role >/dev/null
  until [ ! -e "$AGENT_HOLD" ] && pg_isready -q; do
    # A private server can be rebuilding indexes.
    [ ! -e "$data/postmaster.pid" ] || ((SECONDS > REINDEX_PATIENCE_SECONDS)) || deadline=$((SECONDS + START_PATIENCE_SECONDS))
    is_here && ((SECONDS < deadline)) || return
    sleep 0.5
  done
}

# stopped [VERB WORD...]: does that while PostgreSQL is stopped. The disk and the address stay.
root_stopped() {
  local status=0
  need_database
  require_managed_server
  "$self" checkpoint
  mkdir -p "${AGENT_HOLD%/*}" && exec 8>"$AGENT_HOLD.new" && flock 8 && echo $$ >&8 && mv "$AGENT_HOLD.new" "$AGENT_HOLD" || exit
  if "$self" stop_server 8>&-; then
    (($# == 0)) || "$self" "$@" 8>&- || status=1
  else
    (fail_with pacemaker stop) || status=1
  fi
  exec 8>&-
  await_server || fail_with pacemaker start
  return "$status"
}

# as_job VERB [WORD...]: finishes even if the connection is lost.
as_job() {
  await_job "$STOPPING_JOB" && start_job "$STOPPING_JOB" "$self" "$@" </dev/null && await_job "$STOPPING_JOB" || exit
  has_job_succeeded "$STOPPING_JOB" || { cat "$STOPPING_JOB/log" >&2; return 1; }
  cat "$STOPPING_JOB/log"
}

root_restart() {
  as_job stopped
}

# replace LABEL MOMENT
root_replace() {
  "$self" prepared "$@" && require_managed_server && as_job switch "$@"
}

root_switch() {
  "$self" begin_switch $$ "$2" && (root_stopped exchange "$@") && "$self" end_switch
}

# begin_switch PID MOMENT: the note outlives a job that is killed.
do_begin_switch() {
  note "$notes/switching" "$(</proc/sys/kernel/random/boot_id)" "$1" "${2// /T}" && sync -f "$notes"
}

do_end_switch() {
  rm -f "$notes/switching"
}

# Prints "interrupted finished|undone MOMENT" if a switch has not reached its end. One that is finished all the same is
# reported for a day.
print_interruption() {
  local boot job moment outcome=finished
  { read -r boot job moment <"$notes/switching"; } 2>/dev/null || return 0
  [[ $boot != "$(</proc/sys/kernel/random/boot_id)" || ! -d /proc/$job ]] || return 0
  [[ ! -d $notes/next/data && ! -d $notes/offered ]] || outcome=undone
  [[ $outcome == undone || -n $(find "$notes/switching" -mtime 0) ]] || return 0
  echo "interrupted $outcome $moment"
}
