-- Prints the size of each table and index. pg_upgrade copies their files as they are, so this finds a missing or short
-- file without reading the rows while clients wait.
SELECT 'size', translate(c.oid::regclass::text, E'\t\n\r', '???'), pg_relation_size(c.oid)
FROM pg_class c WHERE relkind IN ('r', 'm', 'i') AND (c.oid >= 16384 OR c.oid = 'pg_largeobject'::regclass) AND relpersistence <> 't'
  AND relnamespace <> 'pg_toast'::regnamespace
  AND NOT EXISTS (SELECT FROM pg_index WHERE indexrelid = c.oid AND NOT (indisvalid AND indisready));
