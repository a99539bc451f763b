# Written by Futago. Beginning with backups, and ending.

# keep KIND: the key on the first line of standard input, then the repository's login, then a line with a dot. A key
# that is there is never replaced: the backups would be lost with it.
root_keep() {
  local key login file=$settings/conf.d/key.conf
  read -r key && login=$(cat) && [[ -n $key && $login == *$'\n.' ]] || fail "the key did not come whole"
  key=$'[global]\nrepo1-cipher-pass='$key login=${login%$'\n.'}
  [ ! -e "$file" ] || [ "$(<"$file")" = "$key" ] || fail "another key is in $file"
  secret "$file" "$key"
  case $1 in
  s3) secret "$settings/conf.d/login.conf" $'[global]\nrepo1-s3-key-secret='"$login" ;;
  sftp | host) secret "$settings/identity" "$login" ;;
  esac
  [ "$1" = s3 ] || rm -f "$settings/conf.d/login.conf"
  [[ $1 = sftp || $1 = host ]] || rm -f "$settings/identity"
}

secret() {
  printf '%s\n' "$2" >"$1.new" && chown root:postgres "$1.new" && chmod 0640 "$1.new" && sync -d "$1.new" && mv "$1.new" "$1" || exit
}

# meet HOST PORT: notes an SSH server's host keys.
root_meet() {
  local keys
  keys=$(ssh-keyscan -T 30 -p "$2" "$1" 2>/dev/null | grep -v '^#') || fail "unable to connect to $1"
  echo "$keys" >>"$settings/known_hosts" && chmod 0644 "$settings/known_hosts"
}

# The markers lead to backups that are gone. Without Pacemaker, a node has none.
root_lost() {
  local backups name
  backups=$("$self" pgbackrest repo-ls "backup/$stanza" 2>&1) || fail "$(gist "$backups")"
  [[ $backups != *[0-9]F* ]] || return 0
  for name in marker row damaged delegated; do tell "$name" none 2>/dev/null; done
  rm -f "$DELEGATED"
  HOME=$own setpriv --reuid postgres --regid postgres --init-groups "$self" lost
}

# Clears what this node knows about the backups of a repository that is now empty.
do_lost() {
  local count
  rm -f "$proof" || exit
  is_here && [ -s "$notes/list" ] || return 0
  count=$(grep -c '^backup ' "$notes/list") && result lost "$count"
  rm -f "$notes"/{made,holes,damaged,read,time-index.stored,gap-*,list}
}

root_notes() { need_database && install -d -o postgres -g postgres -m 0700 "$notes"; }

# pgBackRest itself refuses a repository that has another database's backups. A node that lacks this program, such as
# one that was replaced by hand, leaves a gap rather than a full disk.
do_begin() {
  local said
  # A read-only cluster may start writing to a new repository. One with backups has to be adopted.
  if is_read_only; then
    said=$("${backrest[@]}" repo-ls "backup/$stanza" 2>&1) || fail "$(gist "$said")"
    [ -z "$said" ] || fail_with read-only
    rm "$notes/read-only" || exit
  fi
  need_login
  said=$("${backrest[@]}" "--pg1-database=$PGDATABASE" stanza-create 2>&1) || fail "$(gist "$said")"
  cp --backup=numbered "$data/postgresql.auto.conf" "$notes/settings-before" &&
    sql "ALTER SYSTEM SET archive_mode = on; ALTER SYSTEM SET archive_command = :'command';
      SELECT 'ALTER SYSTEM SET archive_timeout = 300' WHERE current_setting('archive_timeout') = '0' \\gexec
      SELECT 'ALTER SYSTEM SET archive_library = ''''' WHERE current_setting('archive_library', true) <> '' \\gexec
      SELECT 'ALTER SYSTEM SET wal_level = replica' WHERE current_setting('wal_level') = 'minimal' \\gexec
      SELECT pg_reload_conf()" -v "command=test ! -x $self || $self to_pgbackrest %p" >/dev/null && rm -f "$notes/made" && do_list &&
    check_archive
}

# The backups stay. A database that does not run now needs no word: its command does nothing without this program.
do_end() {
  do_discard || exit
  is_here && pg_isready -q || return 0
  (do_flush) || :
  server_sql "SELECT 'ALTER SYSTEM SET archive_command = ''/bin/true''', 'ALTER SYSTEM RESET archive_timeout'
      WHERE current_setting('archive_command') LIKE '%futago-backup%' \\gexec
    SELECT pg_reload_conf()" >/dev/null
}
