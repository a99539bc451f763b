# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# shellcheck disable=SC2154 # futago-backup.sh sets the paths.
# While the repository is away, waiting WAL is compressed into a directory of pg_wal. The newest segments stay with
# PostgreSQL, which therefore keeps calling the archive command.

readonly UNSPOOLED_SEGMENTS=3 RETRY_SECONDS=50
spool=${data:-}/pg_wal/futago-spool

# Prints how many segments PostgreSQL has yet to hand over.
ready_count() {
  local ready=("$data"/pg_wal/archive_status/????????????????????????.ready)
  echo "${#ready[@]}"
}

has_backlog() {
  (($(ready_count) > UNSPOOLED_SEGMENTS))
}

# takes_a_third BYTES: of the space that the data disk had free without them.
takes_a_third() {
  local free
  free=$(stat -f -c '%a*%S' "$data") && (($1 * 2 > free))
}

# A repository that hangs would otherwise cost two minutes for each segment.
has_just_failed() {
  local failed
  failed=$(stat -c %Y "$notes/trouble-archive" 2>/dev/null) && (($(now) - failed < RETRY_SECONDS && failed <= $(now)))
}

# spool_file PATH: PostgreSQL deletes the original as soon as this succeeds.
spool_file() {
  mkdir -p "$spool" && gzip -1 <"$1" >"$spool/new" && touch -r "$1" "$spool/new" && sync -d "$spool/new" &&
    mv "$spool/new" "$spool/${1##*/}.gz" && sync -d "$spool" "${spool%/*}" && return
  rm -f "$spool/new"
  return 1
}

# Discards the oldest segments before they fill the disk.
trim_spool() {
  local segment
  for segment in "$spool"/????????????????????????.gz; do
    takes_a_third "$(du -sb "$spool" | cut -f 1)" || return 0
    gap dropped
    rm "$segment"
  done
}

# unspool_file FILE COMMAND: discards only a file that is damaged. On a full disk, gzip fails too.
unspool_file() {
  local plain=$spool/plain/${1##*/}
  plain=${plain%.gz}
  if mkdir -p "$spool/plain" && gzip -dc <"$1" >"$plain"; then
    touch -r "$1" "$plain" && "$2" "$plain"
  else
    gzip -t "$1" 2>/dev/null && return 1
    gap missed
  fi
}

# unspool COMMAND: passes each file to the command, oldest first, until that fails.
unspool() {
  local file status
  for file in "$spool"/*.gz; do
    unspool_file "$file" "$1"
    status=$?
    rm -rf "$spool/plain"
    ((status == 0)) && rm "$file" || return
  done
  [ ! -d "$spool" ] || rm -rf "$spool"
}
