-- Written by Futago, the same on both nodes. To undo: futago remove.
-- Sets :indexes to the indexes that another version of the C library (if :libc) or of ICU (if :icu) can affect.
-- "sorts" says that the library decides the order, and "classifies" that it decides what lower() and the like return.
WITH locales AS (
  SELECT l.oid, true AS is_default, coalesce(to_jsonb(d) ->> 'datlocprovider', 'c') AS provider,
    datcollate::text AS lc_collate, datctype::text AS lc_ctype
  FROM pg_collation l, pg_database d WHERE collprovider = 'd' AND datname = current_database()
  UNION ALL SELECT oid, false, collprovider::text, collcollate::text, collctype::text FROM pg_collation WHERE collprovider <> 'd'),
collations AS MATERIALIZED (
  SELECT oid, is_default,
    :icu AND provider = 'i' OR :libc AND provider = 'c' AND lc_collate !~ '^(C|POSIX)(\.|$)' AS sorts,
    :icu AND provider = 'i' OR :libc AND coalesce(lc_ctype !~ '^(C|POSIX)$', false) AS classifies
  FROM locales),
-- A B-tree compares the strings inside jsonb and composite values without naming a collation, and a range has its own.
indexes AS MATERIALIZED (
  SELECT indexrelid, indisunique, relpages, indexprs IS NOT NULL AS has_expression, amname = 'btree' AS is_btree,
    ARRAY(SELECT unnest(indcollation::oid[]) UNION ALL SELECT rngcollation FROM pg_attribute, pg_range r
      WHERE attrelid = indexrelid AND rngcollation <> 0 AND atttypid::text IN (rngtypid::text, to_jsonb(r) ->> 'rngmultitypid')) AS keys,
    amname = 'btree' AND EXISTS (SELECT FROM pg_attribute JOIN pg_type t ON t.oid = atttypid
        JOIN pg_type element ON element.oid IN (t.oid, t.typelem, t.typbasetype)
      WHERE attrelid = indexrelid AND (element.oid = 'jsonb'::regtype OR element.typtype = 'c')) AS has_nested_text,
    ARRAY(SELECT id::oid FROM regexp_matches(concat(indexprs, indpred), ':inputcollids? (?:\(o )?([\d ]*\d)', 'g') ids,
      unnest(string_to_array(ids[1], ' ')) id) AS inputs
  FROM pg_index JOIN pg_class c ON c.oid = indexrelid JOIN pg_am a ON a.oid = relam
  WHERE relkind = 'i' AND relpersistence <> 't' AND indisvalid AND c.oid >= 16384)
SELECT coalesce(array_agg(indexrelid ORDER BY indisunique DESC, relpages), '{}') AS indexes FROM indexes
WHERE keys && ARRAY(SELECT oid FROM collations WHERE sorts)
  OR (inputs || CASE WHEN NOT is_btree THEN keys END) && ARRAY(SELECT oid FROM collations WHERE sorts OR classifies)
  OR EXISTS (SELECT FROM collations WHERE is_default AND (sorts AND has_nested_text OR (sorts OR classifies) AND has_expression)) \gset
