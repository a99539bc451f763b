# Written by Futago. Making backups, and saying which there are.

# What the repository has, oldest first: backup LABEL BEGAN ENDED BYTES STORED, and the gaps that the last one
# knew of. "info" ends with 0 whatever it finds.
listing() {
  local said
  said=$(timeout -k 1 100 "${backrest[@]}" --output=json info 2>&1)
  [[ $said == *'"status":{"code":'[02]',"lock"'* ]] || {
    said=${said#*'"message":"'}
    said=${said%%'"}'*}
    gist "${said//\\n/ }"
    return 1
  }
  tr -d '"' <<<"$said" | tr ',{}' '\n' | awk -F: '
    { seen[$1] = $2 }
    $1 == "max" && $2 != "null" { print "newest", $2 }
    $1 == "type" { print "backup", seen["label"], seen["start"], seen["stop"], seen["size"], seen["delta"] }
    END {
      count = split(seen["gaps"], gaps, "+")
      for (n = 1; n <= count; n++) if (gaps[n] ~ /^[0-9]+ [0-9]+ (dropped|missed|parted|restored)$/) print "gap", gaps[n]
    }'
}

do_list() {
  local list kind from rest
  need_database
  list=$(listing) || { trouble list "$list"; fail "$list"; }
  while read -r kind from rest; do
    [ "$kind" != gap ] || [ -e "$notes/gap-$from" ] || note "$notes/gap-$from" gap "$from" "$rest" || return
  done <<<"$list"
  note "$notes/list" "$(grep -v '^gap ' <<<"$list")" && untroubled list
}

# The gaps since the oldest backup, on one line. Each backup takes them along: the notes are lost with the hosts.
known_gaps() {
  awk '$1 == "backup" && !first { first = $3 }
    $1 == "gap" && first && $3 > first { printf "%s%s %s %s", count++ ? "+" : "", $2, $3, $4 }' "$notes/list" "$notes"/gap-*
}

# All that is known, without a word to the repository.
do_state() {
  local file files=("$proof") waiting
  printf 'now %(%s)T\n' -1
  if is_here; then
    waiting=("$data"/pg_wal/archive_status/*.ready)
    echo "waiting ${#waiting[@]} ${waiting:+$(stat -c %Y "$waiting" 2>/dev/null)}"
    files+=("$notes"/{list,archived,gap-*,trouble-*})
    [ ! -s "$notes/made" ] || echo "made $(<"$notes/made")"
    [ ! -d "$notes/next" ] || echo "copy $notes/next"
    for file in "$notes"/replaced-*; do echo "replaced $file"; done
  fi
  [ ! -d "$own/copy" ] || echo "copy $own/copy"
  for file in "${files[@]}"; do [ ! -s "$file" ] || echo "$(<"$file")"; done
  echo end
}

# Sets $label and $began of the last backup, $full_began of the last full one, and $to_keep: the full ones that
# reach back far enough. A clock that runs ahead makes all look old, so they are never fewer than one a week.
read_list() {
  local kind name time young=0 oldest=$(($(now) - keep_days * 86400))
  label= began=0 full_began=0 to_keep=$(((keep_days + 6) / 7 + 1))
  while read -r kind name time ended _; do
    [ "$kind" = backup ] || continue
    label=$name began=$time
    [[ $name != *F ]] || full_began=$time young=$((young + (ended > oldest)))
  done <"$notes/list"
  ((young < to_keep)) || to_keep=$((young + 1))
}

# Whether the last backup is one to build on: made by this side, and not found damaged.
is_sound() { [ -s "$notes/made" ] && [ "$(<"$notes/made")" = "$label" ] && [ "${label%_*}" != "${1%_*}" ]; }

# due DRBD: whether the last appointment is still open, or a gap is. While the nodes are apart nobody knows
# which side will be given up.
do_due() {
  local appointment file to
  do_list && read_list || exit
  if is_parted; then [ "$1" = Connected ]; return; fi
  appointment=$(date -d "$(date +%F)" +%s) || exit
  appointment=$((appointment + 10#${at%:*} * 3600 + 10#${at#*:} * 60))
  ((appointment <= $(now))) || appointment=$((appointment - 86400))
  for file in "$notes"/gap-*; do
    read -r _ _ to _ <"$file"
    ((to <= began)) || return 0
  done
  ((began < appointment)) || [ -e "$notes/trouble-backup" ] || ! is_sound ''
}

not_made() { ! is_here || trouble backup "$1"; fail "$1"; }

# make DAMAGED [full]: a full one each week, else what differs from that.
do_make() {
  local type=${2:-diff} said gaps
  need_database
  alone backup
  (do_flush) || { is_parted && step_over && do_flush; } || exit
  do_list && read_list || exit
  ((began <= $(now))) || not_made "the clock is behind the last backup, $label"
  is_sound "$1" && ((full_began > $(now) - 7 * 86400 + 43200)) || type=full
  renice -n 10 $$ >/dev/null
  gaps=$(known_gaps) || exit
  with_progress backup "--type=$type" ${gaps:+"--annotation=gaps=$gaps"} || not_made "$(gist "$said")"
  do_flush && do_list && read_list && note "$notes/made" "$label" || exit
  said=$(do_pgbackrest expire "--repo1-retention-full=$to_keep" 2>&1) || not_made "$(gist "$said")"
  untroubled backup
  do_list && echo "made $label"
}

# Writes the row by which the other node proves the last backup, and prints it.
do_row() {
  local row
  do_list && read_list || exit
  [ -n "$label" ] || fail "there is no backup"
  row=$(now).$RANDOM.$label
  sql "CREATE TABLE IF NOT EXISTS public.futago_backup (mark text);
    BEGIN; DELETE FROM public.futago_backup; INSERT INTO public.futago_backup VALUES (:'row'); COMMIT;
    SELECT pg_create_restore_point(:'row')" -v "row=$row" >/dev/null && do_flush && echo "$row"
}
