-- Rebuilds the indexes that depend on an ICU collation, prints their number, and records the new collation versions.
-- An index on an expression can use the database's default collation without naming it.
SELECT coalesce(to_jsonb(d) ->> 'datlocprovider' = 'i', false) AS default_is_icu
FROM pg_database d WHERE datname = current_database() \gset

SELECT coalesce(array_agg(indexrelid), '{}') AS indexes FROM pg_index i JOIN pg_class c ON c.oid = indexrelid
WHERE relkind = 'i' AND relpersistence <> 't' AND indisvalid AND c.oid >= 16384 AND (
  :'default_is_icu' AND (indexprs IS NOT NULL OR indpred IS NOT NULL)
  OR EXISTS (SELECT FROM pg_collation l WHERE (collprovider = 'i' OR collprovider = 'd' AND :'default_is_icu') AND (
    l.oid = ANY (indcollation::oid[])
    OR EXISTS (SELECT FROM pg_attribute WHERE attrelid = indrelid AND attcollation = l.oid AND NOT attisdropped
      AND (indexprs IS NOT NULL OR indpred IS NOT NULL))
    OR EXISTS (SELECT FROM pg_depend
      WHERE classid = c.tableoid AND objid = c.oid AND refclassid = l.tableoid AND refobjid = l.oid)))) \gset

SELECT format('REINDEX INDEX %s', id::regclass) FROM unnest(:'indexes'::oid[]) id \gexec
SELECT format('ALTER COLLATION %s REFRESH VERSION', oid::regcollation) FROM pg_collation
WHERE oid >= 16384 AND collprovider = 'i' AND collversion <> pg_collation_actual_version(oid) \gexec
SELECT format('ALTER DATABASE %I REFRESH COLLATION VERSION', current_database()) WHERE :'default_is_icu' \gexec
SELECT current_database(), cardinality(:'indexes'::oid[]) WHERE cardinality(:'indexes'::oid[]) > 0;
