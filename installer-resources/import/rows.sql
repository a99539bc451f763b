-- Prints each table with its row count and the sum of the first 64 bits of its rows' MD5 hashes, which needs no key and
-- no sorting. Runs on PostgreSQL 9.2 and later, after all-schemas.sql.
-- The text of floating-point numbers changed in 12. For an older source, they are compared by their bits.
SELECT :source_version < 120000 AS by_bits, CASE WHEN :source_version < 120000 THEN 0 ELSE 3 END AS digits \gset
SET extra_float_digits = :digits;

-- A row can land in another hash partition, for example if its key is an enum. Such a table is compared as a whole.
SELECT CASE WHEN :SERVER_VERSION_NUM >= 110000 THEN 'SELECT partrelid FROM pg_partitioned_table WHERE partstrat = ''h'''
  ELSE 'SELECT 0::oid' END AS hashed \gset

-- Each table has a transaction of its own, which begins with :begin. One for all would run out of locks.
:begin;
WITH RECURSIVE partitions (oid) AS (
  SELECT inhrelid FROM pg_inherits WHERE inhparent IN (:hashed)
  UNION SELECT inhrelid FROM pg_inherits JOIN partitions ON inhparent = partitions.oid),
tables AS (
  SELECT c.oid, translate(nspname || '.' || relname, E'\t\n\r', '???') AS name, dumped.condition,
    CASE relkind WHEN 'r' THEN 'ONLY' END AS scope
  FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
    LEFT JOIN (SELECT unnest(extconfig) AS oid, unnest(extcondition) AS condition FROM pg_extension WHERE extname !~ :'skipped') dumped ON dumped.oid = c.oid
  WHERE (relkind = 'r' OR c.oid IN (:hashed)) AND c.oid NOT IN (SELECT oid FROM partitions)
    AND nspname !~ :'hidden' AND nspname <> 'information_schema'
    AND (dumped.oid IS NOT NULL
      OR NOT EXISTS (SELECT 1 FROM pg_depend WHERE classid = c.tableoid AND objid = c.oid AND deptype = 'e'))),
-- The columns. For an older source, domains and composite types are resolved down to their fields.
parts (relation, expression, type) AS (
  SELECT attrelid, ('t."' || replace(attname, '"', '""') || '"')::text COLLATE "C", atttypid
  FROM pg_attribute WHERE attrelid IN (SELECT oid FROM tables) AND attnum > 0 AND NOT attisdropped
  UNION ALL
  SELECT relation, coalesce('(' || expression || ')."' || replace(attname, '"', '""') || '"', expression)::text COLLATE "C",
    coalesce(atttypid, typbasetype)
  FROM parts JOIN pg_type t ON t.oid = type
    LEFT JOIN pg_attribute ON attrelid = typrelid AND attnum > 0 AND NOT attisdropped
  WHERE :'by_bits' AND (typtype = 'd' OR attname IS NOT NULL)),
fields AS (
  SELECT relation, expression, CASE
    WHEN NOT :'by_bits' THEN expression
    WHEN typtype = 'c' THEN expression || '::text IS NULL'
    WHEN type IN ('float4'::regtype, 'float8'::regtype)
      THEN format('CASE %1$s WHEN ''NaN'' THEN ''NaN'' ELSE float8send(%1$s) END', expression)
    WHEN type IN ('float4[]'::regtype, 'float8[]'::regtype)
      THEN format('ROW(%1$s IS NULL, array_dims(%1$s),
        ARRAY(SELECT CASE e WHEN ''NaN'' THEN ''NaN'' ELSE float8send(e) END FROM unnest(%1$s) e))', expression)
    WHEN typcategory = 'G' AND type < 16384 THEN format('%s(%s)', typsend, expression)
    ELSE expression END AS value
  FROM parts JOIN pg_type t ON t.oid = type WHERE NOT (:'by_bits' AND typtype = 'd'))
SELECT CASE WHEN name <> '' THEN :'begin'::text END, statement, 'COMMIT' FROM (
SELECT '' AS name, :'use_all_schemas'::text AS statement UNION ALL
SELECT name, format('SELECT ''table'', %L, count(*),
    left(md5(coalesce(sum((''x''::text || left(md5(ROW(%s)::text), 16))::bit(64)::bigint), 0)::text), 16)
    FROM (SELECT * FROM %s %s %s) t', name, list, scope, tables.oid::regclass, condition)
FROM tables LEFT JOIN (
  SELECT relation, string_agg(value, ', ' ORDER BY expression) AS list FROM fields GROUP BY relation) lists ON relation = tables.oid
) statements ORDER BY name \gexec
RESET search_path;

-- pg_dump leaves out the other tables of extensions, which get their rows from the extension's own script.
SELECT format('SELECT ''extension-table'', %L, count(*) FROM ONLY %s', translate(nspname || '.' || relname, E'\t\n\r', '???'), c.oid::regclass)
FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace JOIN pg_depend ON classid = c.tableoid AND objid = c.oid
WHERE relkind = 'r' AND deptype = 'e' AND nspname !~ :'hidden' AND refobjid IN (SELECT oid FROM pg_extension WHERE extname !~ :'skipped')
  AND c.oid NOT IN (SELECT unnest(extconfig) FROM pg_extension)
  AND has_schema_privilege(n.oid, 'USAGE') AND has_table_privilege(c.oid, 'SELECT') \gexec
SELECT 'end';
