# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# The marker is a restore point in the WAL after the last backup. The standby verifies that backup by recovering to it.
# Its name is TIME.RANDOM.LABEL.

readonly MARKER_PATTERN='^[0-9]+\.[0-9]+\.[0-9FDI_-]+$'

# Earlier releases also stored the marker in a table. It is recognized by the catalog alone, because reading a table
# that a user has put in its place could run that user's code. It stays while anything else depends on it.
drop_marker_table() {
  sql "SET lock_timeout = '1s'; SET session_replication_role = replica;
    SELECT 'DROP TABLE public.futago_backup' FROM pg_class c
    WHERE oid = to_regclass('public.futago_backup') AND relkind = 'r' AND relowner = 'postgres'::regrole
      AND ARRAY(SELECT attname || ' ' || atttypid::regtype FROM pg_attribute WHERE attrelid = c.oid AND attnum > 0)
        = ARRAY['mark text']
      AND NOT EXISTS (SELECT FROM pg_depend WHERE refclassid = c.tableoid AND refobjid = c.oid AND deptype <> 'i')
      AND NOT EXISTS (SELECT FROM pg_event_trigger WHERE evtenabled IN ('A', 'R')) \\gexec" -d postgres
}

write_marker() {
  local marker error
  need_login
  do_list && read_list || exit
  [ -n "$label" ] || fail_with no-backup last
  drop_marker_table 2>/dev/null || :
  marker=$(now).$RANDOM.$label
  error=$(sql "SELECT pg_create_restore_point(:'marker')" -v "marker=$marker" 2>&1) || fail "$(gist "$error")"
  do_flush && echo "$marker"
}

# Writes and archives a marker, and prints it.
do_row() {
  need_write_access
  recording_failure write_marker
}
