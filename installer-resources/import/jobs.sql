-- The jobs of pg_cron. Their commands can contain a secret.
SET search_path = pg_catalog;
SELECT row_to_json(r) FROM (
  SELECT 'job'::text AS kind, format('%s (%s, %s)', coalesce(row_to_json(j) ->> 'jobname', jobid::text), schedule, database) AS text
  FROM cron.job j ORDER BY jobid LIMIT 50) r;
