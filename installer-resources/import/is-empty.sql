-- initdb creates only objects with an OID below 16384.
SELECT NOT (EXISTS (SELECT FROM pg_largeobject_metadata) OR 16384 <= ANY (
  SELECT oid FROM pg_class WHERE relpersistence <> 't' UNION ALL SELECT oid FROM pg_proc
  UNION ALL SELECT oid FROM pg_type WHERE typtype IN ('d', 'e', 'r')
  UNION ALL SELECT oid FROM pg_namespace WHERE nspname !~ '^pg_'))
