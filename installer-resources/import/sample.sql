-- Prints, in hexadecimal, up to 40 short values from each of up to 50 text columns. Runs after all-schemas.sql.
SELECT :'use_all_schemas'::text UNION ALL (
  SELECT format('SELECT encode(convert_to(left(%I::text, 30), getdatabaseencoding()), ''hex''::text) FROM ONLY %s LIMIT 40',
    attname, c.oid::regclass)
  FROM pg_class c JOIN pg_attribute ON attrelid = c.oid
  WHERE c.oid >= 16384 AND relkind = 'r' AND relpersistence <> 't' AND relpages > 0 AND atttypid IN ('text'::regtype, 'varchar'::regtype)
    AND attcollation = 100 AND getdatabaseencoding() <> 'SQL_ASCII'
  ORDER BY md5(relname || attname) LIMIT 50) \gexec
