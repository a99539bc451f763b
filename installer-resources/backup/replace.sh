# Written by Futago. Everything back: the copy is made on the replicated disk while the database serves, and is through
# its recovery before Pacemaker sees it, whose agent would delete its backup_label. Then the two change places.

control() { pg_controldata "$1" | sed -n "s/^$2: *//p" | grep .; }
identity() { control "$1" 'Database system identifier'; }

root_prepare() {
  # With archive_mode and no command, the start of the new timeline waits to be archived.
  with_sandbox "$notes/next" on prepare "$@"
}

# recover_next LABEL MOMENT: leaves a copy that is recovered, checked and shut down.
recover_next() {
  local spaces
  [ ! -s "$notes/archived" ] || do_catch_up
  restore_to "$1" "$2"
  [ "$(<"$into/data/PG_VERSION")" = "$(<"$data/PG_VERSION")" ] || fail_with before-upgrade "$(<"$into/data/PG_VERSION")"
  spaces=("$into"/data/pg_tblspc/*)
  [ ${#spaces[@]} = 0 ] || fail_with tablespaces
  PGHOST=$into server_sql "$READ_COLLATION_COPY" >"$into/collations" 2>/dev/null
  check_copy read_tables list_unlogged_tables && pg_ctl stop -s -m fast -t 3600 -D "$into/data" || exit
}

# hold_if_corrupt LABEL MOMENT ACCEPTED_TOKEN: a corrupt copy may be the only one, so it is kept until the owner has decided.
# The token stands for this backup, this target and these findings.
hold_if_corrupt() {
  local corruption token
  corruption=$(describe_corruption)
  [ -n "$corruption" ] || return 0
  token=corrupt-$({ echo "$label $2" && grep -a ^corrupt "$into/findings"; } | sha256sum | cut -c 1-8)
  note "$into/corrupt" "$token" "$1" "${2// /T}" "$corruption" && note "$into/ready" held || exit
  [ "$token" = "$3" ] || fail_with corrupt-copy "$token $corruption"
  mv "$into/corrupt" "$into/accepted" || exit
}

# accept TOKEN: the owner wants that corrupt copy. The next "prepare" for the same target continues with it.
do_accept() {
  lock_for_restore
  [ "$(cut -d ' ' -f 1 "$notes/next/corrupt" 2>/dev/null)" = "$1" ] || fail_with no-copy "$notes/next"
  mv "$notes/next/corrupt" "$notes/next/accepted"
}

# accepted_token LABEL MOMENT: prints nothing unless the owner has accepted the copy that is held for that target.
accepted_token() {
  local token label moment
  [ -s "$into/accepted" ] && [ "$(<"$into/ready")" = held ] && read -r token label moment _ <"$into/accepted" &&
    [ "$label $moment" = "$1 ${2// /T}" ] && echo "$token"
}

# is_copy_current MOMENT: a copy of the latest state is out of date as soon as the repository has received more.
is_copy_current() {
  [ "$1" = last ] || return 0
  [ ! -s "$notes/archived" ] || do_catch_up
  read_catalog && [ "$(<"$into/fingerprint")" = "$(repository_fingerprint)" ]
}

# If the indexes were rebuilt after the backup, the WAL can have them in either sort order. The record keeps only the
# lines that the recovered catalog confirms. The resource agent checks the indexes for the others; see agent/reindex.sh.
forget_outdated_collations() {
  local live=$data/$COLLATION_RECORD restored=$into/data/$COLLATION_RECORD confirmed
  [ "$(stat -c %Y "$live" 2>/dev/null)" = "$(stat -c %Y "$restored" 2>/dev/null)" ] && return
  confirmed=$(grep -sxF -f "$into/collations" "$restored")
  echo "$confirmed" >"$restored"
}

announce_index_check() {
  local record=$into/data/$COLLATION_RECORD
  [ ! -e "$record" ] || [ "$(<"$record")" = "$(collation_versions "${PATH%%:*}")" ] || result indexes-to-check
}

# prepare LABEL MOMENT
do_prepare() {
  need_database
  lock_for_restore
  [ -d "$data" ] || fail_with not-here
  # A switch that was interrupted before its first rename has left the copy here.
  [[ ! -d $notes/offered || ! -e $notes/next/ready || -e $notes/next/data ]] || mv -T "$notes/offered" "$notes/next/data"
  make_copy "$notes/next" prepare_next "$@"
}

# is_copy_reusable LABEL MOMENT: its new timeline must still be free.
is_copy_reusable() {
  (do_prepared "$@") 2>/dev/null && is_copy_current "$2" && read_catalog &&
    (($(control "$into/data" "Latest checkpoint's TimeLineID") > $(newest_timeline)))
}

prepare_next() {
  local old new time kind accepted
  accepted=$(accepted_token "$@")
  if { [ -n "$accepted" ] && is_copy_current "$2"; } || is_copy_reusable "$@"; then
    report_last_transaction
  else
    recover_next "$@"
    repository_fingerprint >"$into/fingerprint" || exit
    hold_if_corrupt "$1" "$2" "$accepted"
  fi
  [ ! -e "$into/accepted" ] || result corruption-kept "$(describe_corruption)"
  for kind in counted unlogged not-checked; do report_findings "$kind"; done
  old=$(identity "$data") && new=$(identity "$into/data") && put_back_owner_settings || exit
  # On new hosts, the backup's settings are all that there is.
  if [ "$old" = "$new" ]; then
    keep_live_configuration || exit
    do_catch_up
  else
    fit_memory || exit
  fi
  disable_unusable_settings && forget_outdated_collations || exit
  announce_index_check
  if [ "$old" != "$new" ] || is_read_only; then
    time=$(last_transaction_time)
    note "$into/origin" archived "$(date -d "${time:-@0}" +%s)" 000000000000000000000000 &&
      cp "$into/fingerprint" "$into/repository" || exit
  fi
  sync -f "$into" && note "$into/ready" "$@"
}

# prepared LABEL MOMENT
do_prepared() {
  [ "$(cat "$notes/next/ready")" = "$*" ] && [ "$(control "$notes/next/data" 'Database cluster state')" = 'shut down' ] ||
    fail_with no-copy "$notes/next"
}

# offer LABEL MOMENT: looks once more, and puts the copy where root finds it without following a link of postgres's.
# The database is stopped meanwhile, so it waits only as long as a drill takes to stop.
do_offer() {
  alone_within 20 restore stop_scratch "$own/drill" || fail_with restore-running
  do_prepared "$@"
  pg_ctl status -D "$data" >/dev/null
  [ $? = 3 ] || fail_with pacemaker stop
  if [ -e "$notes/next/repository" ]; then
    cp "$notes/next/repository" "$notes/read-only" && cp "$notes/next/origin" "$notes/archived" && sync -f "$notes" || exit
  fi
  [ ! -e "$notes/next/accepted" ] || : >"$notes/corruption-accepted" || exit
  { is_read_only || gap restored; } && rm -f "$notes/made" && remove_copy "$notes/offered" &&
    mv -T "$notes/next/data" "$notes/offered"
}

# exchange LABEL MOMENT: the database is moved, not deleted.
root_exchange() {
  local kept
  kept=$notes/replaced-$(date -u +%Y%m%dT%H%M%SZ) && "$self" offer "$@" && mv -T "$data" "$kept" && root_complete &&
    "$self" remove_next && result replaced "$kept"
}

do_remove_next() { remove_copy "$notes/next"; }

# The resource agent calls this after a power cut between the two moves.
# The copy is inspected after the move, when postgres can no longer replace it with a link.
root_complete() {
  [ ! -e "$data" ] || return 0
  mv -T "$notes/offered" "$data" || return
  if [ -L "$data" ] || [ ! -d "$data" ]; then
    rm -f "$data"
    fail_with no-copy "$notes/offered"
  fi
  sync -f "$mount"
}

# forget DIRECTORY...: deletes what was replaced, as long as another database serves.
do_forget() {
  local kept serving
  need_database
  serving=$(server_sql 'SHOW data_directory') && [ "$serving" -ef "$data" ] || fail_with not-here
  for kept; do
    [[ $kept =~ ^"$notes"/replaced-[0-9TZ]+$ && ! $kept -ef $data && ! -e $kept/postmaster.pid ]] ||
      fail "in use, or nothing that was replaced: $kept"
    rm -rf --one-file-system "$kept" || exit
  done
}
