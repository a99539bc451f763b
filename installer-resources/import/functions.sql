-- The load evaluates the owner's functions in constraints, indexes and materialized views. Many find other objects only
-- through a search path, which pg_restore clears. So they get the database's path until the load is complete.
-- COPY runs as the superuser, so until the rows are loaded, they also run as their owners.
-- Variables: path, and the files after_rows and after_load for the statements that undo this.
CREATE TEMPORARY TABLE functions AS
SELECT p.oid::regprocedure AS name, pronamespace::regnamespace AS schema, NOT (prosecdef OR rolsuper) AS needs_owner,
  NOT coalesce(proconfig::text ~ '[{,]"?search_path=', false) AS needs_path
FROM pg_proc p JOIN pg_language l ON l.oid = prolang JOIN pg_roles r ON r.oid = proowner
WHERE p.oid >= 16384 AND prokind = 'f' AND lanname NOT IN ('c', 'internal')
  AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = p.tableoid AND objid = p.oid AND deptype = 'e');

SELECT format('ALTER FUNCTION %s SECURITY INVOKER;', name) FROM functions WHERE needs_owner \g :after_rows
SELECT format('ALTER FUNCTION %s RESET search_path;', name) FROM functions WHERE needs_path \g :after_load

SELECT format('ALTER FUNCTION %s SECURITY DEFINER', name) FROM functions WHERE needs_owner
UNION ALL SELECT format('ALTER FUNCTION %s SET search_path = %s, %s, public, %s, pg_temp', name, :'path', schema,
    (SELECT string_agg(DISTINCT extnamespace::regnamespace::text, ', ') FROM pg_extension))
  FROM functions WHERE needs_path \gexec
