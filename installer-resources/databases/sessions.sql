SET statement_timeout = '10s';
SELECT jsonb_build_object('kind', 'connections', 'limit', current_setting('max_connections')::int,
  'used', (SELECT count(*) FROM pg_stat_activity WHERE client_port IS NOT NULL AND pid <> pg_backend_pid()),
  'statistics', CASE
    WHEN current_setting('shared_preload_libraries') ~ 'pg_stat_statements' THEN 'LOADED'
    WHEN (SELECT setting FROM pg_file_settings WHERE name = 'shared_preload_libraries' ORDER BY seqno DESC LIMIT 1)
      ~ 'pg_stat_statements' THEN 'AFTER_RESTART'
    ELSE 'NOT_CONFIGURED' END);
SELECT to_jsonb(s) FROM (
  SELECT 'session' AS kind, pid, coalesce(usename::text, backend_type) AS login, coalesce(datname, '') AS database,
    coalesce(host(client_addr), '') AS client, application_name AS application, backend_type = 'client backend' AS "isClient",
    CASE WHEN wait_event_type = 'Lock' THEN 'BLOCKED' WHEN state LIKE 'idle in%' THEN 'IN_TRANSACTION'
      WHEN state = 'idle' THEN 'IDLE' WHEN wait_event_type = 'IO' THEN 'ON_DISK' ELSE 'RUNNING' END AS state,
    greatest(0, extract(epoch FROM now() - CASE WHEN state = 'active' THEN query_start
      ELSE coalesce(xact_start, state_change) END) * 1000)::bigint AS millis,
    CASE WHEN wait_event_type = 'Lock' THEN pg_blocking_pids(pid) ELSE '{}' END AS "blockedBy",
    query AS statement, backend_start::text AS started, coalesce(query_start, backend_start)::text AS "statementStarted"
  FROM pg_stat_activity
  WHERE backend_type IN ('client backend', 'autovacuum worker') AND pid <> pg_backend_pid() AND state IS NOT NULL) s
ORDER BY millis DESC;
