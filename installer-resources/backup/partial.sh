# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# shellcheck disable=SC2154 # The other parts set the variables.
# A copy of only $wanted_database. pgBackRest restores the other databases as sparse files, which take no space.

# Reads a manifest. Prints the wanted database's OID, the size of the other user databases, and their OIDs.
other_databases() {
  WANTED=$wanted_database awk '
    /^\[[a-z:]+\]$/ { section = $0; next }
    section == "[db]" && match($0, /=\{"db-id":[0-9]+/) {
      name = substr($0, 1, RSTART - 1)
      oid = substr($0, RSTART + 10, RLENGTH - 10)
      if (name == ENVIRON["WANTED"]) wanted = oid
      else if (oid + 0 >= 16384 && name !~ /^(postgres|template[01])$/) { excluded[oid]; oids = oids " " oid }
    }
    section == "[target:file]" && /^(pg_data\/base|pg_tblspc)\// && match($0, /[{,]"size":[0-9]+/) {
      depth = split(substr($0, 1, index($0, "=")), parts, "/")
      if (parts[depth - 1] in excluded) bytes += substr($0, RSTART + 8, RLENGTH - 8)
    }
    END { if (wanted != "") printf "%s %.0f%s\n", wanted, bytes, oids }'
}

# choose_databases LABEL: sets wanted_oid, excluded_bytes and excluded_oids. In case of doubt, nothing is excluded.
# shellcheck disable=SC2034 # restore_files reads the size.
choose_databases() {
  local found
  wanted_oid='' excluded_bytes=0 excluded_oids=''
  [ -n "${wanted_database:-}" ] &&
    found=$(timeout -s KILL "$FETCH_TIMEOUT_SECONDS" "${backrest[@]}" repo-get "backup/$stanza/$1/backup.manifest" 2>/dev/null |
      other_databases) && [ -n "$found" ] || return 0
  read -r wanted_oid excluded_bytes excluded_oids <<<"$found"
}

# Keeps every session out of the empty databases. Fails if another database has taken the wanted name since the
# backup, because that might be, or be copied from, an empty one.
close_excluded_databases() {
  local database others
  for database in postgres template1; do
    others=$(PGHOST=$into sql "UPDATE pg_database SET datallowconn = false
        WHERE oid <> $wanted_oid AND datname NOT IN ('postgres', 'template1');
      SELECT count(*) FROM pg_database WHERE datname = :'name' AND oid <> $wanted_oid" \
      -d "$database" -v "name=$wanted_database" 2>/dev/null) && break
  done
  [ "$others" = 0 ]
}

# recover LABELS: restores a backup and replays the WAL. Only a complete copy can show that one is damaged.
recover() {
  restore_first_readable "$@"
  if [ -n "$excluded_oids" ]; then
    replay_wal && close_excluded_databases && return
    ! grep -qE 'before (configured|consistent) recovery|ERROR: fetching|No space left' "$into/log" || return 1
    wanted_database=
    restore_first_readable "$@"
  fi
  replay_wal
}
