# Written by Futago. What takes Pacemaker, and so root.

# The nodes tell each other a word by private attributes, which Pacemaker does not act upon (attrd_updater(8)).
tell() { attrd_updater --private --name "futago-backup-$1" --update "$2"; }
told() {
  attrd_updater --query --all --name "futago-backup-$1" 2>/dev/null |
    sed -n 's/.* value="\([0-9][0-9A-Z._-]*\)".*/\1/p' | grep -v '^$' | newest
}

# A marker's backup orders it better than its time, which can be wrong.
newest() { sort -t . -k 3,3 -k 1,1 | tail -n 1; }

# The attribute is not "row", because the drill of an earlier release would look for the marker in a table.
mark() {
  local marker
  marker=$("$self" row) || return
  [[ $marker =~ $MARKER_PATTERN ]] || fail "the marker is not valid"
  tell marker "$marker"
}

newest_marker() { { told marker; told row || :; } | newest | grep .; }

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
  root_inspect
  start_drill_if_due
  if ! is_here; then
    rm -f "$tried"
    return
  fi
  [ -e "$data" ] || [ ! -d "$notes/offered" ] || is_job_running "$STOPPING_JOB" || root_complete
  "$self" note_clock
  [ ! -e "$notes/loading" ] || timeout 3600 "$self" drop_abandoned
  # The node that switched the version might have lost power before it could do this.
  ! cmp -s "$mount/futago-upgrade/unfinished" "$data/PG_VERSION" || "$self" follow_upgrade
  inspect_if_due
  if "$self" due && [ -z "$(find "$tried" -mmin -30 ! -newermt now 2>/dev/null)" ]; then
    touch "$tried" && root_backup diff scheduled && rm "$tried"
  fi
}
