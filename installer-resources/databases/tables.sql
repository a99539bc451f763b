SET statement_timeout = '20s';
SELECT jsonb_build_object('kind', 'table', 'name', oid::regclass::text) FROM pg_class
WHERE oid >= 16384 AND relkind IN ('r', 'p') AND relpersistence = 'p' AND NOT relispartition
  AND relnamespace::regnamespace::text <> 'information_schema'
ORDER BY relnamespace::regnamespace::text, relname;
