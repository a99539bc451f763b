# Written by Futago. Everything back: the copy is made on the replicated disk while the database serves, and is through
# its recovery before Pacemaker sees it, whose agent would delete its backup_label. Then the two change places.

control() { pg_controldata "$1" | sed -n "s/^$2: *//p" | grep .; }
identity() { control "$1" 'Database system identifier'; }

# prepare LABEL MOMENT
do_prepare() {
  local next=$notes/next spaces file old new
  need_database
  alone restore
  [ -d "$data" ] || fail "the database does not answer"
  [ ! -s "$notes/archived" ] || (do_flush) || :
  # With archive_mode and no command, the beginning of its new timeline waits to be archived.
  restore_to "$next" "$1" on "$2"
  spaces=("$next"/data/pg_tblspc/*)
  [ ${#spaces[@]} = 0 ] || fail "the database has tablespaces"
  sql "SELECT 'ALTER SYSTEM RESET ' || name FROM pg_settings WHERE name ~ '^(recovery_target|restore_command)' \\gexec" -h "$next" &&
    pg_ctl stop -s -m fast -t 3600 -D "$next/data" && old=$(identity "$data") && new=$(identity "$next/data") || exit
  # The data go back, not the settings and who may connect. On new hosts the backup's are all that there is.
  if [ "$old" = "$new" ]; then
    for file in "$data"/*.conf "$data"/server.*; do cp -a "$file" "$next/data/" || exit; done
    (do_flush) || :
  else
    file=$(sed -n 's/.*last completed transaction was at log time //p' "$next/log")
    note "$notes/archived" archived "$(date -d "${file:-@0}" +%s)" 000000000000000000000000
  fi
  sync -f "$next" && note "$next/ready" "$@"
}

# prepared LABEL MOMENT
do_prepared() {
  [ "$(cat "$notes/next/ready")" = "$*" ] && [ "$(control "$notes/next/data" 'Database cluster state')" = 'shut down' ] ||
    fail "no whole copy is in $notes/next"
}

# offer LABEL MOMENT: looks once more, and puts the copy where root finds it without following a link of postgres's.
do_offer() {
  alone restore
  do_prepared "$@"
  pg_ctl status -D "$data" >/dev/null
  [ $? = 3 ] || fail "Pacemaker does not stop the database"
  gap restored && rm -f "$notes/made" "$notes/taken" && take_away "$notes/offered" &&
    mv -T "$notes/next/data" "$notes/offered" && take_away "$notes/next"
}

# exchange LABEL MOMENT: the database is moved, not deleted.
root_exchange() {
  local kept
  kept=$notes/replaced-$(date -u +%Y%m%dT%H%M%SZ) && "$self" offer "$@" && mv -T "$data" "$kept" && root_complete &&
    echo "what was replaced is in $kept"
}

# Also after a power cut between the two moves.
root_complete() { [ -e "$data" ] || { mv -T "$notes/offered" "$data" && sync -f "$mount"; }; }

# forget DIRECTORY...: deletes what was replaced, as long as another database serves.
do_forget() {
  local kept serving
  need_database
  serving=$(sql 'SHOW data_directory') && [ "$serving" -ef "$data" ] || fail "the database does not answer"
  for kept; do
    [[ $kept =~ ^"$notes"/replaced-[0-9TZ]+$ && ! $kept -ef $data && ! -e $kept/postmaster.pid ]] ||
      fail "in use, or nothing that was replaced: $kept"
    rm -rf --one-file-system "$kept" || exit
  done
}
