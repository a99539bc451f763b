# Written by Futago. Making backups, and saying which there are.

do_list() {
  local kind from rest
  need_database
  read_catalog || { trouble list "$catalog"; fail "$catalog"; }
  while read -r kind from rest; do
    [ "$kind" != gap ] || [ -e "$notes/gap-$from" ] || note "$notes/gap-$from" gap "$from" "$rest" || return
  done <<<"$catalog"
  backup_ages >/dev/null
  note "$notes/list" "$(grep -E '^(backup|foreign|corrupt|newest) ' <<<"$catalog")" && untroubled list
}

# The gaps since the oldest backup, on one line. Each backup takes them along: the notes are lost with the hosts.
known_gaps() {
  awk '$1 == "backup" && !first { first = $3 }
    $1 == "gap" && first && $3 > first { printf "%s%s %s %s", count++ ? "+" : "", $2, $3, $4 }' "$notes/list" "$notes"/gap-*
}

# state: all that is known, without contacting the repository.
do_state() {
  local file files=("$proof") waiting
  printf 'now %(%s)T\n' -1
  if is_here; then
    waiting=("$spool"/*.gz "$data"/pg_wal/archive_status/*.ready)
    echo "waiting ${#waiting[@]} ${waiting:+$(stat -c %Y "$waiting" 2>/dev/null)}"
    if is_read_only; then echo read-only; else files+=("$notes"/{list,archived,gap-*,holes,damaged,unlogged,trouble-*}); fi
    is_read_only || time_index=$notes/time-index print_stretches
    print_interruption
    [ ! -s "$notes/made" ] || echo "made $(<"$notes/made")"
    [ ! -d "$notes/next" ] || echo "copy $notes/next"
    [ ! -s "$notes/next/corrupt" ] || echo "corrupt-copy $(<"$notes/next/corrupt")"
    for file in "$notes"/replaced-*; do echo "replaced $file"; done
  fi
  [ ! -d "$own/copy" ] || echo "copy $own/copy"
  for file in "${files[@]}"; do [ ! -s "$file" ] || echo "$(<"$file")"; done
  print_room
  print_vault
  print_offsite
  echo end
}

# Sets $label and $began of the last backup, and $full_began of the last full one.
read_list() {
  local kind name time
  label= began=0 full_began=0
  while read -r kind name time _; do
    [ "$kind" = backup ] || continue
    label=$name began=$time
    [[ $name != *F ]] || full_began=$time
  done <"$notes/list"
}

# Whether the last backup is one to build on: made by this side, and not found damaged.
is_sound() {
  [ -s "$notes/made" ] && [ "$(<"$notes/made")" = "$label" ] && [ "${label%_*}" != "${1%_*}" ] &&
    ! grep -qsx "damaged $label" "$notes/damaged"
}

# Whether the last appointment is still open, or a gap is.
do_due() {
  local appointment to
  ! is_read_only || return 1
  do_list && read_list || exit
  # Counted from noon: where daylight saving time begins at midnight, that day has none.
  appointment=$(date -d "$(printf '%(%F)T' "$(now)") 12:00" +%s) || exit
  appointment=$((appointment + (10#${at%:*} - 12) * 3600 + 10#${at#*:} * 60))
  ((appointment <= $(now))) || appointment=$((appointment - 86400))
  for to in $(cut -d ' ' -f 3 "$notes"/{gap-*,holes} 2>/dev/null); do
    ((to <= began)) || return 0
  done
  ((began < appointment || began > $(now))) || [ -e "$notes/trouble-backup" ] || { ! is_sound '' && ! keeps_damaging; }
}

# Whether the last three backups are all damaged. Further ones would only fill the repository.
keeps_damaging() {
  [ "$(awk '$1 == "backup" { print "damaged", $2 }' "$notes/list" | tail -n 3 | grep -csxF -f "$notes/damaged")" = 3 ]
}

# recording_failure COMMAND...: its failure stays in the state, and makes a backup due, until a backup succeeds.
recording_failure() {
  local error
  { error=$("$@" 2>&1 >&3); } 3>&1 && return
  if [[ $error == *'futago-backup: '* ]]; then error=${error##*futago-backup: }; else error=$(gist "$error"); fi
  error=${error%%$'\n'*}
  # A problem with the repository is already on record, and clears as soon as the repository works again.
  if is_here && ! grep -qsF -- "$error" "$notes"/trouble-{archive,list}; then
    trouble backup "$error"
  fi
  fail "$error"
}

# pgBackRest would report success, but could never read that backup's manifest again.
refuse_multiline_names() {
  local names
  names=$(sql "SELECT to_json(datname) FROM pg_database WHERE strpos(datname, chr(10)) > 0") || exit
  [ -z "$names" ] || fail_with database-name "$(comma_separated <<<"$names")"
}

# take_backup DAMAGED [full|diff [scheduled]]: a full one each week, else what differs from that.
take_backup() {
  local type=${2:-diff} said gaps exclusions blocks=
  need_login
  refuse_multiline_names
  # Expiry comes first as well, because a full repository accepts nothing.
  if read_catalog; then expire_backups || :; fi
  do_flush || exit
  do_list && read_list || exit
  ((began <= $(now))) || is_clock_confirmed || fail_with clock "the last backup is $label"
  do_note_clock 2>/dev/null
  end_future_gaps
  is_sound "$1" && ((full_began > $(now) - 7 * 86400 + 43200 && full_began <= $(now))) || type=full
  # A differential backup would build on the other cluster's full one.
  [[ ! $(catalog_field foreign '' 2 | tail -n 1) > ${label%_*} ]] || type=full
  # On a busy node, a low priority makes a backup many times slower, so it is only for one that nobody waits for.
  [ "${3-}" != scheduled ] || renice -n 10 "$BASHPID" >/dev/null
  gaps=$(known_gaps) || exit
  exclude_unusable_files
  ! uses_block_increments || blocks=--repo1-block
  transfer_backup "--type=$type" "--process-max=$(process_count)" $blocks \
    "--pg1-database=$PGDATABASE" ${gaps:+"--annotation=gaps=$gaps"} "${exclusions[@]}" ||
    fail_backup "$said"
  do_flush && do_list && read_list && note "$notes/made" "$label" || exit
  expire_backups || fail "$(gist "$said")"
  do_list && check_archive || exit
  note_unlogged_tables
  do_store_spec || exit
  untroubled backup
}

# make DAMAGED [full|diff [scheduled]]
do_make() {
  need_database
  need_write_access
  alone backup
  recording_failure take_backup "$@"
  read_list
  if grep -qx "corrupt $label" "$notes/list"; then
    # The first backup after a restore has the corruption that the owner has just accepted.
    [ -e "$notes/corruption-accepted" ] || fail_with corrupt "$label"
    result from-corrupt "$label"
  fi
  rm -f "$notes/corruption-accepted"
  result made "$label"
}

print_unlogged_tables() {
  sql "SELECT regexp_replace(format('unlogged %I.%s', current_database(), oid::regclass), '[[:cntrl:]]', '?', 'g')
    FROM pg_class WHERE relpersistence = 'u' AND relkind = 'r' ORDER BY relname" || :
}

# No backup has the rows of an unlogged table. The state names the first twenty.
note_unlogged_tables() {
  local tables
  # A database that cannot be entered is backed up all the same.
  tables=$(for_each_database datallowconn print_unlogged_tables 2>/dev/null)
  note "$notes/unlogged" "$(head -n 20 <<<"$tables")"
}

do_check_archive() {
  need_write_access
  do_list && check_archive && repair_stored_time_index
}
