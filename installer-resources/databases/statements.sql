{{! The extension exists only in this transaction, so that no database has to keep it. }}
SET statement_timeout = '10s';
BEGIN;
CREATE SCHEMA futago_statistics;
CREATE EXTENSION IF NOT EXISTS pg_stat_statements SCHEMA futago_statistics;
SELECT extnamespace::regnamespace AS place FROM pg_extension WHERE extname = 'pg_stat_statements' \gset
SELECT jsonb_build_object('kind', 'statement', 'login', rolname, 'database', datname, 'calls', calls,
  'millis', total_exec_time::bigint, 'text', left(query, 2000))
FROM :place.pg_stat_statements JOIN pg_roles r ON r.oid = userid JOIN pg_database d ON d.oid = dbid
WHERE total_exec_time >= 100 AND query IS NOT NULL
  AND rolname !~ '^futago_' AND NOT (rolname = 'postgres' AND query ~ '\m(pg|futago)_')
ORDER BY total_exec_time DESC LIMIT 10;
ROLLBACK;
