-- What applications rely on besides their databases. Runs on PostgreSQL 9.2 and later, also without a superuser.
SET search_path = pg_catalog;
SELECT row_to_json(r) FROM (
  SELECT 'configured'::text AS kind, lower(name) AS name, current_setting(name) AS value, setting AS plain FROM pg_settings
  WHERE source IN ('configuration file', 'command line') ORDER BY 2) r;

SELECT row_to_json(r) FROM (
  SELECT 'sessions'::text AS kind, datname AS database, count(*) FROM pg_stat_activity a
  WHERE datname IS NOT NULL AND usename IS NOT NULL AND application_name <> 'futago-import'
    AND row_to_json(a)::text NOT LIKE '%"backend_type":"parallel worker"%' GROUP BY datname) r;
{{#readsRules}}

-- The rules for the network that say more than "every role with a password". Their options can contain a secret.
SELECT row_to_json(r) FROM (
  SELECT 'rule'::text AS kind, concat_ws(' ', type, array_to_string(database, ','), array_to_string(user_name, ','), address,
    netmask, auth_method) AS text
  FROM pg_hba_file_rules WHERE type <> 'local' AND database <> '{replication}'
    AND (database <> '{all}' OR user_name <> '{all}' OR auth_method NOT IN ('md5', 'scram-sha-256', 'password'))
  ORDER BY line_number LIMIT 50) r;
{{/readsRules}}
