{{! Runs statements with the rights of a table's owner, whose triggers and functions they can call. SET ROLE could be }}
{{! undone by that code, but the refresh of a materialized view is a security-restricted operation. }}
BEGIN;
SET LOCAL lock_timeout = '10s';
SET LOCAL temp_file_limit = {{temporaryKib}};
SET LOCAL check_function_bodies = off;
SET LOCAL row_security = off;
SET LOCAL extra_float_digits = 3;
SET CONSTRAINTS ALL IMMEDIATE;
SELECT 'futago_task_' || pg_backend_pid() AS task \gset
CREATE SCHEMA :task;
CREATE FUNCTION :task.run() RETURNS jsonb LANGUAGE sql SET {{searchPath}} AS {{statements}};
GRANT EXECUTE ON FUNCTION :task.run() TO {{owner}};
CREATE MATERIALIZED VIEW :task.result AS SELECT :task.run() WITH NO DATA;
ALTER MATERIALIZED VIEW :task.result OWNER TO {{owner}};
{{#commits}}
SET LOCAL session_replication_role = origin;
{{/commits}}
REFRESH MATERIALIZED VIEW :task.result;
SET LOCAL session_replication_role = replica;
{{#commits}}
DROP SCHEMA :task CASCADE;
COMMIT;
{{/commits}}
{{^commits}}
TABLE :task.result;
ROLLBACK;
{{/commits}}
