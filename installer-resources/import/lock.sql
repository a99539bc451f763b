-- Blocks every write to the tables, but not pg_dump. Only a superuser can lock the tables of a provider's extensions.
SELECT format('LOCK TABLE ONLY %s IN SHARE MODE', c.oid::regclass)
FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
WHERE relkind IN ('r', 'p') AND nspname !~ :'hidden' AND nspname <> 'information_schema'
  AND (has_schema_privilege(n.oid, 'USAGE') AND has_table_privilege(c.oid, 'UPDATE, DELETE, TRUNCATE')
    OR NOT EXISTS (SELECT 1 FROM pg_depend WHERE classid = c.tableoid AND objid = c.oid AND deptype = 'e'))
ORDER BY c.oid \gexec
