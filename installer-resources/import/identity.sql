-- Futago's first question to a source. Like its other questions, it prints one JSON object per row.
SET search_path = pg_catalog;
SELECT row_to_json(r) FROM (
  SELECT 'identity'::text AS kind, current_setting('server_version_num')::int AS version, session_user AS role,
    current_setting('is_superuser') = 'on' AS superuser, pg_is_in_recovery() AS standby,
    extract(epoch FROM pg_postmaster_start_time())::numeric(16, 3)::text AS started) r;
