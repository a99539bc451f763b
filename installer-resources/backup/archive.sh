# Written by Futago. The archive: each finished piece of PostgreSQL's log (WAL) goes to the repository.

# gap CAUSE: nothing after the last piece that was archived can be restored, until the next backup.
gap() {
  local from
  [ -s "$notes/archived" ] || return 0
  read -r _ from _ <"$notes/archived"
  [ "$1" = missed ] && [ -e "$notes/gap-$from" ] || note "$notes/gap-$from" gap "$from" "$(now)" "$1"
}

# Whether what waits has taken a third of the room that there was. pgBackRest's own limit is a fixed size,
# tells nobody, and is not looked at while a repository hangs.
is_crowded() {
  local waiting=("$data"/pg_wal/archive_status/????????????????????????.ready) free
  ((${#waiting[@]} > 3)) && free=$(stat -f -c '%a*%S' "$data") && ((${#waiting[@]} * size * 2 > free))
}

is_stopping() { [[ $(<"$data/postmaster.pid") == *stopping* ]]; }
is_of_earlier_timeline() { ((16#${1:0:8} < $(control "$data" "Latest checkpoint's TimeLineID"))); }
number() { echo $((16#${1:8:8} * (2 ** 32 / size) + 16#${1:16:8})); }

# PostgreSQL's archive_command. A server that stops waits for it, and a switchover for the server: so it gives up
# then, with a status at which PostgreSQL does not try again. The piece is sent after the next start.
# pgBackRest wants to find its own name in the command.
do_to_pgbackrest() {
  local name=${1##*/} size written piece= last said= line pusher
  ! is_stopping || exit 143
  ! is_read_only || return 0
  read -r size written < <(stat -c '%s %Y' "$data/$1") || exit
  [ ${#name} != 24 ] || piece=yes
  [ -n "$piece" ] || size=$((2 ** 24))
  if [[ $name != *.history ]] && is_crowded; then
    gap dropped
    return 0
  fi
  # On a share that is silent nothing milder ends pgBackRest.
  exec 4< <(exec timeout -s KILL 120 sh -c '"$@" 2>&1 && echo sent' - "${backrest[@]}" archive-push "$data/$1")
  pusher=$!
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
  if [[ $said != *sent ]]; then
    trouble archive "$(gist "$said")"
    fail "$(gist "$said")"
  fi
  untroubled archive
  [ -n "$piece" ] || return 0
  if [ -s "$notes/archived" ] && read -r _ _ last <"$notes/archived"; then
    (($(number "$name") <= $(number "$last") + 1)) || gap missed
  fi
  note "$notes/archived" archived "$written" "$name" || :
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
    [ ! "$notes/trouble-archive" -nt "$notes/.flush" ] || end=$((end - 15))
    sleep 0.5
  done
  need_database
  [ ! -s "$notes/trouble-archive" ] || read -r _ _ _ said <"$notes/trouble-archive"
  fail "$(gist "$said")"
}
