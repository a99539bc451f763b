# Written by Futago. A backup restored beside the database: a server without a network, on a socket of its own.

# Takes a copy away, once it is certain that no server runs in it.
take_away() {
  [ -d "$1" ] || return 0
  if [ -e "$1/data/postmaster.pid" ]; then
    # After a boot that number may be another program's.
    [ ! "/proc/$(head -n 1 "$1/data/postmaster.pid")/cwd" -ef "$1/data" ] ||
      pg_ctl stop -s -m immediate -D "$1/data" || fail "the server in $1 does not stop"
  fi
  rm -f "$1/ready" && rm -rf --one-file-system "$1"
}

# PostgreSQL's restore_command: fetch DATA NAME PATH. It takes each status up to 125 for the end of the archive, so a
# repository that is away for a moment would pass for that.
do_fetch() {
  "${backrest[@]}" "--pg1-path=$1" archive-get "$2" "$1/$3" && return
  [ $? = 1 ] || exit 255
  return 1
}

# restore_into DIRECTORY LABEL ARCHIVE_MODE OPTION...: LABEL may be "last". Whatever ends it early leaves nothing.
restore_into() {
  local began size free said options
  into=$1
  list=$(listing) || fail "$list"
  read -r _ label began _ size _ < <(grep "^backup ${2/#last/.*} " <<<"$list" | awk -v "before=${before:-9e18}" '$4 < before + 0' | tail -n 1) ||
    fail "there is no backup from before that moment"
  # Beyond a split brain's gap recovery would not fail, but go on with the side that was given up.
  [ -z "${before:-}" ] || awk -v "began=$began" -v "before=$before" '$1 == "gap" && $3 > began && $2 < before { exit 1 }' <<<"$list" ||
    fail "that moment is in a gap"
  take_away "$into" && mkdir "$into" && free=$(stat -f -c '%a*%S' "$into") || exit
  trap '[ -e "$into/ready" ] || take_away "$into"' EXIT
  size=$((size * 11 / 10 + 2 ** 28))
  ((free > size)) || fail "no room for the copy in $into: $((size >> 20)) MiB needed, $((free >> 20)) MiB free"
  with_progress restore "--set=$label" "--pg1-path=$into/data" "--tablespace-map-all=$into/tablespaces" \
    "--recovery-option=restore_command=$self fetch $into/data %f %p" --target-timeline=current "${@:4}" ||
    fail "$label cannot be read back: $(gist "$said")"
  echo 'local all postgres peer' >"$into/hba"
  # Nothing of it may reach the archive, a client, or a server that the database subscribes to.
  printf -v options -- '-c %s ' "data_directory=$into/data" "hba_file=$into/hba" "unix_socket_directories=$into" \
    "port=$port" listen_addresses= external_pid_file= ssl=off "archive_mode=$3" archive_command= hot_standby=off \
    max_logical_replication_workers=0 synchronous_standby_names= shared_buffers=64MB huge_pages=off max_wal_size=128MB \
    log_destination=stderr logging_collector=off lc_messages=C default_transaction_read_only=on
  pg_ctl start -s -w -t 600 -D "$into/data" -l "$into/log" -o "$options" 9>&- </dev/null &>/dev/null
  until [[ $(cat "$into/data/postmaster.pid" 2>&1) == *$'\nready'* ]]; do
    pg_ctl status -D "$into/data" >/dev/null ||
      fail "$label cannot be read back: $(gist "$(grep -E -m 3 'ERROR|FATAL|PANIC' "$into/log")")"
    free=$(stat -f -c '%a*%S' "$into") && ((free > 2 ** 26)) || fail "no room for the copy in $into"
    ((SECONDS < 86400)) || fail "no answer in time from the server in $into"
    sleep 1
  done
  sed -n 's/.*\(last completed transaction\)/\1/p' "$into/log"
}

# restore_to DIRECTORY LABEL ARCHIVE_MODE MOMENT: MOMENT may be "last".
restore_to() {
  local before= newest target=(--type=time "--target=$4" --target-action=promote)
  if [ "$4" = last ]; then target=(); else before=$(date -d "$4" +%s) || exit; fi
  restore_into "$1" "$2" "$3" "${target[@]}"
  newest=$(sed -n 's/^newest //p' <<<"$list")
  [ "$4" != last ] || grep -q "restored log file \"$newest" "$1/log" || echo "the archive breaks off before $newest"
}

# copy LABEL MOMENT. One that is there for the same moment stays.
do_copy() {
  alone restore
  if [ "$2" != last ] && [ "$(cat "$own/copy/ready" 2>&1)" = "$*" ] && pg_isready -q -h "$own/copy"; then return; fi
  # A repository that takes nothing more may still have that moment.
  (do_flush) || :
  restore_to "$own/copy" "$1" off "$2" && note "$own/copy/ready" "$@"
}

do_discard() {
  alone restore
  take_away "$own/copy" && take_away "$own/drill" && take_away "$notes/next"
}

drill() {
  local found
  restore_into "$own/drill" "${1##*.}" off --type=name "--target=$1" --target-action=promote
  found=$(sql 'TABLE public.futago_backup' -h "$into" 2>&1)
  [ "$found" = "$1" ] || fail "$label cannot be read back: its newest row is $(gist "$found"), the cluster's $1"
  found=$(pg_dumpall -h "$into" 2>&1 >/dev/null) || fail "$label cannot be read back: $(gist "$found")"
  echo "the newest row is the cluster's: $1"
}

# drill ROW: restores the backup that the row names and the archive up to that row, and reads every table.
do_drill() {
  local said
  alone restore
  if { said=$(drill "$1" 2>&1 >&3); } 3>&1; then
    note "$proof" proven "$(now)" "${1##*.}"
  else
    said=${said/recovery ended before configured recovery target was reached/the archive lacks the newest row}
    said=$(gist "${said#*futago-backup: }")
    note "$proof" "$(grep -s ^proven "$proof")"$'\n'unproven "$(now)" "${1##*.}" "$said"
    fail "$said"
  fi
}

# unproven ROW: whether a drill is due: each month, and after one that failed with each new backup.
do_unproven() {
  local kind time name
  [ -s "$proof" ] && read -r kind time name _ < <(tail -n 1 "$proof") || return 0
  if [ "$kind" = proven ]; then ((time < $(now) - 30 * 86400 || time > $(now))); else [ "$name" != "${1##*.}" ]; fi
}
