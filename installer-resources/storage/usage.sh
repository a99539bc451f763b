# shellcheck shell=bash
# Written by Futago. What occupies the data disk: the largest tables, and what retains WAL.

TABLES_SHOWN=10

# printable COLUMN prints SQL that keeps a name on one line and in one field.
printable() {
  echo "regexp_replace($1, '[[:cntrl:]]', '?', 'g')"
}

# Measuring a table would wait for an exclusive lock, such as that of VACUUM FULL, so such a table is estimated.
largest_tables() {
  query 60 "$1" "
    SELECT 'table',
      CASE WHEN oid IN (SELECT relation FROM pg_locks WHERE mode = 'AccessExclusiveLock' AND relation IS NOT NULL)
        THEN relpages * current_setting('block_size')::bigint ELSE coalesce(pg_total_relation_size(oid), 0) END,
      $(printable 'current_database()'), $(printable 'oid::regclass::text')
    FROM pg_class
    WHERE relkind IN ('r', 'm') AND relnamespace::regnamespace::text NOT IN ('pg_catalog', 'information_schema')
    ORDER BY 2 DESC LIMIT $TABLES_SHOWN" 2>/dev/null
}

report_tables() {
  local databases hex name
  # Hexadecimal, because a database name can contain any character.
  databases=$(query 30 postgres "SELECT regexp_replace(encode(textsend(datname), 'hex'), '(..)', '\\\\x\\1', 'g')
    FROM pg_database WHERE datallowconn") || { emit unreadable pg_database; return; }
  for hex in $databases; do
    [[ $hex =~ ^(\\x[0-9a-f]{2})+$ ]] || { emit unreadable pg_database; continue; }
    printf -v name %b "$hex"
    largest_tables "$name" || emit unreadable "${name//[[:cntrl:]]/?}"
  done | sort -t $'\t' -k 2,2nr | awk -v most="$TABLES_SHOWN" '$1 != "table" || ++tables <= most'
}

report_wal() {
  query 30 postgres "
    WITH spool AS (
      SELECT coalesce(sum((pg_stat_file('pg_wal/futago-spool/' || file, true)).size), 0)::bigint AS bytes
        FROM pg_ls_dir('pg_wal/futago-spool', true, false) AS file)
    SELECT 'wal', coalesce(sum(size), 0)::bigint + (TABLE spool), '-' FROM pg_ls_waldir()
    UNION ALL
    SELECT 'slot', greatest(pg_wal_lsn_diff(pg_current_wal_lsn(), restart_lsn), 0)::bigint, slot_name::text
      FROM pg_replication_slots WHERE restart_lsn IS NOT NULL
    UNION ALL
    SELECT 'archive', count(*) * pg_size_bytes(current_setting('wal_segment_size')) + (TABLE spool), '-'
      FROM pg_ls_dir('pg_wal/archive_status') AS file WHERE file ~ '^[0-9A-F]{24}[.]ready$'
      HAVING count(*) > 1 OR count(*) = 1 AND (SELECT last_failed_time > coalesce(last_archived_time, '-infinity') FROM pg_stat_archiver)
    UNION ALL
    SELECT 'keep', setting::bigint * pg_size_bytes(coalesce('1' || unit, current_setting('wal_segment_size'))), name
      FROM pg_settings WHERE name IN ('wal_keep_size', 'wal_keep_segments') AND setting <> '0'" 2>/dev/null ||
    emit unreadable pg_wal
}

report_kept_data() {
  local directory
  for directory in "$MOUNT"/futago-upgrade/{previous,discarded} "$MOUNT"/futago-backup/replaced-* "$MOUNT/futago-split-brain"; do
    [ ! -d "$directory" ] || emit kept-data "$(du -sbx "$directory" | cut -f 1)" "${directory//[[:cntrl:]]/?}"
  done
}

report_usage() {
  report_kept_data
  report_tables
  report_wal
}
