-- To plan a query on a table, PostgreSQL inlines the functions in its indexes, and those might need a search path.
-- Sets the variable use_all_schemas to a statement that provides one. Built-in objects still come first.
SELECT 'SET search_path = pg_catalog' || coalesce(string_agg(', ' || quote_ident(nspname), '' ORDER BY nspname <> 'public', nspname), '')
  || ', pg_temp' AS use_all_schemas
FROM pg_namespace WHERE nspname !~ '^pg_' AND nspname <> 'information_schema' \gset
