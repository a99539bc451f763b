# Written by Futago. What takes Pacemaker, and so root.

# The nodes tell each other a word by private attributes, which Pacemaker does not act upon (attrd_updater(8)).
tell() { attrd_updater --private --name "futago-backup-$1" --update "$2"; }
told() {
  attrd_updater --query --all --name "futago-backup-$1" 2>/dev/null |
    sed -n 's/.* value="\([0-9][0-9A-Z._-]*\)".*/\1/p' | grep -v '^$' | sort | tail -n 1
}

# The attribute is not "row", because the drill of an earlier release would look for the marker in a table.
mark() {
  local marker
  marker=$("$self" row) || return
  [[ $marker =~ $MARKER_PATTERN ]] || fail "the marker is not valid"
  tell marker "$marker"
}

newest_marker() { { told marker; told row || :; } | sort | tail -n 1 | grep .; }

# Before a drill. A backup checks the archive itself.
root_mark() { "$self" check_archive && mark; }

# backup [full]
root_backup() { "$self" make "$(told damaged)" "$@" && mark; }

# Exists on both nodes while the standby lacks the room for a drill, so that the active node runs it on the data disk.
readonly DELEGATED=/run/futago-backup.delegated

root_prove() {
  local row
  row=$(newest_marker) || fail_with no-backup last
  is_here || rm -f "$DELEGATED"
  "$self" drill "$row"
  case $? in
    0) return ;;
    "$NO_ROOM_STATUS") touch "$DELEGATED" && tell delegated "$row" && result drill-delegated; return ;;
  esac
  [[ $("$self" state) != *"[damaged]"* ]] || tell damaged "${row##*.}"
  return 1
}

# A drill is a job, so that no backup waits for it.
start_drill_if_due() {
  local marker job=/run/futago-backup.drill
  marker=$(newest_marker) || return 0
  if [ "$(told delegated)" = "$marker" ]; then
    touch "$DELEGATED" && is_here || return 0
  else
    rm -f "$DELEGATED" && ! is_here || return 0
  fi
  is_job_running "$job" || ! "$self" unproven "$marker" || start_job "$job" "$self" prove </dev/null
}

# What the timer calls. A node tries a backup once in half an hour at most, and makes up for a damaged one only at the
# next appointment: where every drill fails, full backups would fill the repository.
root_tick() {
  local tried=/run/futago-backup.tried
  "$self" ask_vault
  "$self" ask_offsite
  start_drill_if_due
  if ! is_here; then
    rm -f "$tried"
    return
  fi
  [ ! -e "$stopped" ] || flock /run/futago-backup.lock "$self" resume || exit
  [ ! -e "$notes/loading" ] || timeout 3600 "$self" drop_abandoned
  # The node that switched the version might have lost power before it could do this.
  ! cmp -s "$mount/futago-upgrade/unfinished" "$data/PG_VERSION" || "$self" follow_upgrade
  if "$self" due && [ -z "$(find "$tried" -mmin -30 ! -newermt now 2>/dev/null)" ]; then
    touch "$tried" && root_backup && rm "$tried"
  fi
}

# While this file is there the database is stopped by us, and whichever node has the disk starts it again.
stopped=$mount/futago-backup.stopped

# await WORDS SECONDS STATUS: until Pacemaker says that, and pg_isready ends so.
await() {
  local end=$((SECONDS + $2))
  until pg_isready -q; [ $? = "$3" ] && [[ $(crm_resource --resource pgsql --locate 2>&1) == *"$1"* ]]; do
    ((SECONDS < end)) || return
    sleep 0.5
  done
}

root_resume() {
  [ -e "$stopped" ] || return 0
  "$self" complete && crm_resource --resource pgsql --meta --delete-parameter target-role >/dev/null && rm "$stopped" &&
    await 'is running on' 600 0 || fail_with pacemaker start
}

do_checkpoint() { server_sql CHECKPOINT; }

# stopped [VERB WORD...]: does that while Pacemaker has PostgreSQL stopped; disk and address stay.
root_stopped() {
  local status=0 seen
  need_database
  seen=$(crm_mon -1 -r --output-as=xml) && [[ $seen =~ '<resource id="pgsql" '[^\>]*' managed="true"' ]] ||
    fail_with pacemaker stop
  "$self" checkpoint
  touch "$stopped" && sync -f "$stopped" || exit
  if crm_resource --resource pgsql --meta --set-parameter target-role --parameter-value Stopped >/dev/null &&
    await 'is NOT running' 300 2; then
    [ $# = 0 ] || "$self" "$@" || status=1
  else
    (fail_with pacemaker stop) || status=1
  fi
  root_resume && return $status
}

# As a job, which finishes even if the connection is lost.
root_restart() {
  local job=/run/futago-backup.restart
  await_job "$job" && start_job "$job" flock /run/futago-backup.lock "$self" stopped "$@" </dev/null && await_job "$job" || exit
  has_job_succeeded "$job" || { cat "$job/log" >&2; return 1; }
  cat "$job/log"
}

# replace LABEL MOMENT
root_replace() { "$self" prepared "$@" && root_restart exchange "$@"; }
