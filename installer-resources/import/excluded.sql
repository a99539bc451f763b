-- What the owner has left out: the schemas that match :hidden, and the extensions that match :skipped or are in one.
-- Writes to the file :entries what identifies their entries in a table of contents, and prints the options for pg_dump.
-- Runs on PostgreSQL 9.2 and later.
SELECT ARRAY(SELECT oid FROM pg_namespace WHERE nspname ~ :'hidden' AND nspname !~ '^pg_') AS schemas \gset
SELECT ARRAY(SELECT oid FROM pg_extension WHERE extname ~ :'skipped' OR extnamespace = ANY (:'schemas')) AS extensions,
  :SERVER_VERSION_NUM >= 90300 AS has_event_triggers \gset

WITH members AS (SELECT classid, objid FROM pg_depend WHERE deptype = 'e' AND refobjid = ANY (:'extensions')),
named (schema, name, forms) AS (
  SELECT relnamespace, relname, ARRAY['ACL %s TABLE %s ', 'ACL %s SEQUENCE %s ', 'ACL %s COLUMN %s.', 'POLICY %s %s ', 'SECURITY %s %s ']
    FROM pg_class WHERE (tableoid, oid) IN (SELECT * FROM members)
  UNION ALL SELECT pronamespace, proname, ARRAY['ACL %s FUNCTION %s(', 'ACL %s PROCEDURE %s('] FROM pg_proc
    WHERE (tableoid, oid) IN (SELECT * FROM members)
  UNION ALL SELECT typnamespace, typname, ARRAY['ACL %s TYPE %s '] FROM pg_type WHERE (tableoid, oid) IN (SELECT * FROM members)
  UNION ALL SELECT 0, nspname, ARRAY['ACL %s SCHEMA %s '] FROM pg_namespace WHERE (tableoid, oid) IN (SELECT * FROM members)
  UNION ALL SELECT 0, extname, ARRAY['COMMENT %s EXTENSION %s '] FROM pg_extension WHERE oid = ANY (:'extensions'))
SELECT translate(format(' ' || unnest(forms), coalesce(nspname, '-'), quote_ident(name)), E'\n\r', '  ')
  FROM named LEFT JOIN pg_namespace n ON n.oid = schema
UNION ALL SELECT format('; %s %s ', tableoid, oid) FROM pg_extension WHERE oid = ANY (:'extensions')
\if :has_event_triggers
UNION ALL SELECT unnest(ARRAY[format('; %s %s ', t.tableoid, t.oid), translate(format(' COMMENT - EVENT TRIGGER %I ', evtname), E'\n\r', '  ')])
  FROM pg_event_trigger t JOIN pg_proc p ON p.oid = evtfoid WHERE pronamespace = ANY (:'schemas')
\endif
\g :entries

\pset recordsep_zero
SELECT '--exclude-schema=' || quote_ident(nspname) FROM pg_namespace WHERE oid = ANY (:'schemas')
UNION ALL SELECT '--exclude-table=' || unnest(extconfig)::regclass FROM pg_extension WHERE oid = ANY (:'extensions');
