-- What one database of a source contains. Runs on PostgreSQL 9.2 and later, also without a superuser.

-- The server's own settings, before this session changes any. One of the importing role would hide them.
SELECT pg_catalog.row_to_json(r) FROM (
  SELECT 'default'::pg_catalog.text AS kind, name, CASE
    WHEN source OPERATOR(pg_catalog.=) ANY ('{user,database user,client}') THEN
      {{#readsFiles}}coalesce((SELECT f.setting FROM pg_catalog.pg_file_settings f
        WHERE pg_catalog.lower(f.name) OPERATOR(pg_catalog.=) pg_catalog.lower(s.name) ORDER BY seqno DESC LIMIT 1), boot_val){{/readsFiles}}
      {{^readsFiles}}setting{{/readsFiles}}
    ELSE setting END AS value
  FROM pg_catalog.pg_settings s WHERE name OPERATOR(pg_catalog.=) ANY ({{settings}})) r;

SET search_path = pg_catalog;
SET statement_timeout = '4min';

WITH tables AS (
  SELECT c.oid, nspname || '.' || relname AS name, relkind, relpersistence, reltablespace, relowner, relacl, n.oid AS schema,
    row_to_json(c)::text AS catalog
  FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
  WHERE relkind IN ('r', 'p', 'S') AND nspname !~ {{hidden}} AND nspname <> 'information_schema'
    AND NOT EXISTS (SELECT 1 FROM pg_depend WHERE classid = c.tableoid AND objid = c.oid AND deptype = 'e')),
notable (what, name) AS (
  SELECT 'unlogged'::text, name FROM tables WHERE relpersistence = 'u'
  UNION ALL SELECT 'oids', name FROM tables WHERE catalog LIKE '%"relhasoids":true%'
  UNION ALL SELECT 'tablespace', name FROM tables WHERE reltablespace <> 0
  UNION ALL SELECT 'unreadable', name FROM tables
    WHERE NOT (has_schema_privilege(schema, 'USAGE') AND has_table_privilege(oid, 'SELECT'))
    {{#hasPolicies}}OR relkind <> 'S' AND row_security_active(oid){{/hasPolicies}}
  UNION ALL SELECT 'unlockable', name FROM tables WHERE relkind <> 'S' AND NOT has_table_privilege(oid, 'UPDATE, DELETE, TRUNCATE')
  UNION ALL SELECT CASE WHEN indisunique AND indisready THEN 'invalid-unique' ELSE 'invalid' END, indexrelid::regclass::text
    FROM pg_index JOIN tables ON tables.oid = indrelid WHERE NOT indisvalid AND relkind = 'r'
  UNION ALL SELECT 'of-postgres', name FROM tables WHERE relkind <> 'S' AND pg_get_userbyid(relowner) = 'postgres' AND relacl IS NULL
  UNION ALL SELECT 'extension-owner', extname || ' (' || rolname || ')' FROM pg_extension JOIN pg_roles r ON r.oid = extowner
    WHERE NOT rolsuper AND extname <> 'plpgsql' AND extname !~ {{skipped}}
  UNION ALL SELECT 'foreign-server', srvname || ' (' || array_to_string(ARRAY(
      SELECT entry FROM unnest(srvoptions) entry WHERE entry ~ '^(host|hostaddr|port|dbname)=[^=@]*$'), ' ') || ')'
    FROM pg_foreign_server
  {{#hasPolicies}}
  UNION ALL SELECT 'event-trigger', evtname::text FROM pg_event_trigger
  {{/hasPolicies}}
  UNION ALL SELECT 'library', proname || ' (' || probin || ')' FROM pg_proc p
    WHERE oid >= 16384 AND probin IS NOT NULL AND probin <> '-' AND probin <> '$libdir/plpgsql'
      AND NOT EXISTS (SELECT 1 FROM pg_depend WHERE classid = p.tableoid AND objid = p.oid AND deptype = 'e')
  {{#hasSubscriptions}}
  UNION ALL SELECT 'subscription', subname::text FROM pg_subscription JOIN pg_database d ON d.oid = subdbid WHERE datname = current_database()
  UNION ALL SELECT 'publication', pubname::text FROM pg_publication
  {{/hasSubscriptions}})
SELECT row_to_json(r) FROM (
  SELECT 'contents'::text AS kind, pg_database_size(current_database()) AS bytes,
    (SELECT count(*) FROM tables WHERE relkind <> 'S' AND name !~ '(^|\.)futago') AS tables,
    EXISTS (SELECT 1 FROM pg_class WHERE oid >= 16384 UNION ALL SELECT 1 FROM pg_proc WHERE oid >= 16384
      UNION ALL SELECT 1 FROM pg_largeobject_metadata) AS used,
    (SELECT pg_get_userbyid(nspowner) FROM pg_namespace WHERE nspname = 'public') AS "publicOwner",
    array_to_json(ARRAY(SELECT row_to_json(n) FROM (
      SELECT what, count(*), (array_agg(name ORDER BY name))[1:10] AS names FROM notable GROUP BY what) n)) AS notable) r;

-- An example of a column helps to find what needs the extension.
SELECT row_to_json(r) FROM (
  SELECT 'extension'::text AS kind, extname AS name, (
    SELECT min(attrelid::regclass::text || '.' || attname) FROM pg_depend JOIN pg_attribute ON atttypid = objid
      JOIN pg_class c ON c.oid = attrelid AND relkind = 'r'
    WHERE classid = 'pg_type'::regclass AND refobjid = e.oid AND deptype = 'e' AND NOT attisdropped) AS "column"
  FROM pg_extension e WHERE extname <> 'plpgsql' AND extname !~ {{skipped}}
    AND extnamespace NOT IN (SELECT oid FROM pg_namespace WHERE nspname ~ {{hidden}} AND nspname !~ '^pg_') ORDER BY extname) r;

-- The collations that need a locale of the operating system.
SELECT row_to_json(r) FROM (
  SELECT 'collation'::text AS kind, collname AS name, collnamespace = 11 AS predefined, collcollate AS "collate", collctype AS ctype
  FROM pg_collation c
  WHERE collcollate::text NOT IN ('', 'C', 'POSIX') AND row_to_json(c)::text NOT LIKE '%"collprovider":"i"%'
    AND (collnamespace <> 11 OR c.oid IN (SELECT refobjid FROM pg_depend WHERE refclassid = c.tableoid))) r;

-- The schemas and extensions that the owner has left out.
SELECT row_to_json(r) FROM (
  SELECT 'excluded'::text AS kind, nspname AS name FROM pg_namespace WHERE nspname ~ {{hidden}} AND nspname !~ '^pg_'
  UNION ALL SELECT 'excluded', extname FROM pg_extension WHERE extname ~ {{skipped}}) r;

-- The materialized views that read another database through a foreign table.
WITH RECURSIVE readers (oid, database) AS (
  SELECT ftrelid, (SELECT substring(entry FROM '^dbname=([^=@]*)$') FROM unnest(srvoptions) entry WHERE entry ~ '^dbname=')
    FROM pg_foreign_table JOIN pg_foreign_server s ON s.oid = ftserver
  UNION SELECT ev_class, database FROM readers JOIN pg_depend ON refclassid = 'pg_class'::regclass AND refobjid = readers.oid
    JOIN pg_rewrite w ON (w.tableoid, w.oid) = (classid, objid))
SELECT row_to_json(r) FROM (
  SELECT 'remote-view'::text AS kind, c.oid::regclass::text AS name, database
  FROM readers JOIN pg_class c ON c.oid = readers.oid JOIN pg_namespace n ON n.oid = relnamespace
  WHERE relkind = 'm' AND database IS NOT NULL AND nspname !~ {{hidden}} AND row_to_json(c)::text LIKE '%"relispopulated":true%') r;
{{#readsFiles}}

-- An application's own settings in postgresql.conf, which pg_settings does not show.
SELECT row_to_json(r) FROM (
  SELECT 'default'::text AS kind, name, setting AS value FROM pg_file_settings
  WHERE name ~ '[.]' AND applied AND lower(name) NOT IN (SELECT lower(name) FROM pg_settings)) r;
{{/readsFiles}}
