# shellcheck shell=sh disable=SC2154
# Dumps and drops the database cluster VERSION/NAME, which the user has confirmed. Without an argument, it does so for
# every empty cluster that is in the way, and fails if another one is left there. Needs debian-clusters.sh.
confirmed=${1:-}
backups=/var/lib/futago/backup
umask 077

control() {
  runuser -u "$owner" -- "$programs/pg_ctl" -s -w -t 3600 -D "$data" "$@" </dev/null
}

# Restarts the server on a private socket and without background workers, so that nothing writes after the dump.
isolate() {
  private=$(mktemp -d /tmp/futago-drop.XXXXXX) || return
  echo 'local all all peer' >"$private/hba" && chown "$owner" "$private/hba" "$private" || return
  set -- "config_file=/etc/postgresql/$version/$name/postgresql.conf" "hba_file=$private/hba"
  case $status in
    *recovery*)
      # A standby needs as many workers as its primary.
      workers=$(LC_ALL=C "$programs/pg_controldata" "$data" | sed -n 's/.*max_worker_processes setting: *//p')
      [ -z "$workers" ] || set -- "$@" "max_worker_processes=$workers"
      ;;
  esac
  case $status in online*) pg_ctlcluster "$version" "$name" stop -m fast </dev/null || return ;; esac
  start_private_server "$programs" "$data" "$version" "$private" "$port" "$@" ||
    { runuser -u "$owner" -- tail -n 5 "$private/log" >&2; return 1; }
}

end_isolation() {
  ! control status >/dev/null 2>&1 || control stop -m fast || return
  [ -z "$private" ] || rm -rf "$private"
  private=
}

# Leaves the cluster as it was found. Argument: the reason.
keep() {
  trap '' HUP INT TERM PIPE
  end_isolation
  rm -f "$dump.part"
  case $status in
    online*) control status >/dev/null 2>&1 || pg_ctlcluster "$version" "$name" start </dev/null ;;
  esac
  printf '%s\n' "$version/$name was not dropped: $1" >&2
  exit 1
}

dump_all() {
  closed=$(as_owner psql -AtXw -h "$private" -p "$port" -d template1 -c "
    SELECT string_agg(datname, ', ') FROM pg_database WHERE NOT datallowconn AND datname <> 'template0'") ||
    keep 'its databases could not be listed.'
  [ -z "$closed" ] || keep "the dump would omit $closed. Set ALLOW_CONNECTIONS, or drop that database."
  # Each database is dumped in its own encoding.
  as_owner env -u PGCLIENTENCODING "$programs/pg_dumpall" -w -h "$private" -p "$port" \
    >"$dump.part" || keep "it could not be dumped to $backups."
  { sync -d "$dump.part" && mv "$dump.part" "$dump" && sync -d "$backups"; } || keep "$dump could not be written."
}

# A client might have written since the last check.
require_empty() {
  [ -z "$confirmed" ] || return 0
  used=$(used_databases -h "$private" -p "$port") || keep 'its contents could not be checked.'
  [ -z "$used" ] || keep "it now contains data, in $used."
}

drop() {
  # shellcheck disable=SC2034 # start_private_server reads the owner.
  server_owner=$owner programs=/usr/lib/postgresql/$version/bin
  private='' dump=$backups/postgresql-$version-$name.$(date -u +%Y%m%dT%H%M%SZ).sql
  trap 'keep "the script was interrupted."' HUP INT TERM PIPE
  isolate || keep 'it could not be started for the dump.'
  require_empty
  dump_all
  end_isolation || keep 'it could not be stopped.'
  trap - HUP INT TERM PIPE
  pg_dropcluster --stop "$version" "$name" </dev/null || exit
  echo "Dropped $version/$name. Its dump is $dump."
}

mkdir -p "$backups" && clusters=$(pg_lsclusters -h) || exit
printf '%s\n' "$clusters" | while read_cluster; do
  is_in_the_way || continue
  if [ -n "$confirmed" ]; then
    [ "$version/$name" = "$confirmed" ] || continue
  elif ! used=$(used_databases -p "$port") || [ -n "$used" ] || [ "${status%%,*}" != online ]; then
    echo "$version/$name was not dropped: it is stopped or contains data, and its deletion was not confirmed." >&2
    exit 1
  fi
  drop
done
