# Written by Futago. The archive: each finished piece of PostgreSQL's log (WAL) goes to the repository.

# gap CAUSE: nothing after the last piece that was archived can be restored, until the next backup.
gap() {
  local from
  [ -s "$notes/archived" ] || return 0
  read -r _ from _ <"$notes/archived"
  [ "$1" = missed ] && [ -e "$notes/gap-$from" ] || note "$notes/gap-$from" gap "$from" "$(now)" "$1"
}

# Whether what waits uncompressed has taken a third of the free space. pgBackRest's own limit is a fixed size,
# tells nobody, and is not looked at while a repository hangs.
is_crowded() { has_backlog && takes_a_third $(($(ready_count) * size)); }

is_stopping() { [[ $(<"$data/postmaster.pid") == *stopping* ]]; }
is_of_earlier_timeline() { ((16#${1:0:8} < $(control "$data" "Latest checkpoint's TimeLineID"))); }
number() { echo $((16#${1:8:8} * (2 ** 32 / size) + 16#${1:16:8})); }

# push PATH: leaves pgBackRest's error in $said. A server that stops waits for the archive command, and a switchover for
# the server: so it exits then, with a status at which PostgreSQL does not try again.
push() {
  local name=${1##*/} written piece= last line pusher
  written=$(stat -c %Y "$1") || exit
  [ ${#name} != 24 ] || piece=yes
  ! is_stopping || exit 143
  # On a share that is silent nothing milder ends pgBackRest.
  exec 4< <(exec timeout -s KILL 120 sh -c '"$@" 2>&1 && echo sent' - "${backrest[@]}" archive-push "$1")
  pusher=$! said=
  while read -r -t 0.5 -d '' -u 4 line; (($? > 128)); do
    said+=$line
    ! is_stopping || { kill -KILL -- "-$pusher"; exit 143; }
    ! is_crowded || kill -KILL -- "-$pusher"
  done
  said+=$line
  # The abandoned copy has used this name. It stays in the archive, and the new timeline goes on.
  if [[ $said == *'different checksum'* ]] && is_of_earlier_timeline "$name"; then
    [ -z "$piece" ] || gap missed
    return
  fi
  [[ $said == *sent ]] || return
  untroubled archive
  [ -n "$piece" ] || return 0
  if [ -s "$notes/archived" ] && read -r _ _ last <"$notes/archived"; then
    (($(number "$name") <= $(number "$last") + 1)) || gap missed
  fi
  note "$notes/archived" archived "$written" "$name" || :
}

# PostgreSQL's archive_command. pgBackRest wants to find its own name in the command.
do_to_pgbackrest() {
  local name=${1##*/} size said=
  ! is_stopping || exit 143
  ! is_read_only || return 0
  size=$(stat -c %s "$data/$1") || exit
  [ ${#name} = 24 ] || size=$(control "$data" 'Bytes per WAL segment') || exit
  if ! is_crowded && ! { has_backlog && has_just_failed; }; then
    unspool push && push "$data/$1" && return
    trouble archive "$(gist "$said")"
    has_backlog || fail "$(gist "$said")"
  fi
  if spool_file "$data/$1"; then
    trim_spool
  elif [[ $name != *.history ]] && is_crowded; then
    gap dropped
  else
    fail "$name cannot be written to $spool"
  fi
  return 0
}

# Ends the piece that is being written, after a commit: recovery knows the time by commits alone.
next_piece() { sql 'SELECT txid_current() \g /dev/null
SELECT pg_walfile_name(pg_switch_wal())'; }

# Has all that was written until now archived. It waits as long as pieces get through.
do_flush() {
  local piece last= before= end=$((SECONDS + 150)) said=
  need_database
  ! is_read_only || return 0
  need_login
  piece=$(next_piece 2>&1) || fail "$(gist "$piece")"
  : >"$notes/.flush" || exit
  while is_here && ((SECONDS < end)); do
    [ ! -s "$notes/archived" ] || read -r _ _ last <"$notes/archived"
    [[ $last < $piece ]] || return 0
    [ "$last" = "$before" ] || before=$last end=$((SECONDS + 150))
    [ ! "$notes/trouble-archive" -nt "$notes/.flush" ] || end=$((end - 6))
    sleep 0.2
  done
  need_database
  [ ! -s "$notes/trouble-archive" ] || read -r _ _ _ said <"$notes/trouble-archive"
  fail "$(gist "$said")"
}
