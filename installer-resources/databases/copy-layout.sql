{{! How the rows of a restored table map to its original, which might have been altered since. Names are quoted. }}
SET statement_timeout = '20s';
WITH pair AS (SELECT {{copy}}::regclass AS copy, {{original}}::regclass AS original),
shared AS (
  SELECT live.attnum, live.attname, live.attnotnull, live.attgenerated <> '' AS is_generated,
    pg_get_serial_sequence(original::text, live.attname) AS sequence, live.atttypid,
    CASE WHEN live.atttypid <> old.atttypid THEN '::' || format_type(live.atttypid, -1) ELSE '' END AS conversion,
    CASE WHEN (live.atttypid, live.atttypmod) <> (old.atttypid, old.atttypmod)
      THEN '::' || format_type(live.atttypid, live.atttypmod) ELSE '' END AS rounding
  FROM pair JOIN pg_attribute live ON live.attrelid = original
    JOIN pg_attribute old ON old.attrelid = copy AND old.attname = live.attname
  WHERE live.attnum > 0 AND NOT live.attisdropped),
keys AS (
  SELECT indisprimary, indexrelid, (indkey::int2[])[0:indnkeyatts - 1] AS columns FROM pair, pg_index
  WHERE indrelid = original AND indisunique AND indisvalid AND indpred IS NULL)
SELECT jsonb_build_object('kind', 'layout', 'owner', relowner::regrole::text,
  'searchPath', coalesce((
    SELECT substr(setting, length('search_path=') + 1) FROM pg_db_role_setting, unnest(setconfig) setting
    WHERE starts_with(setting, 'search_path=') AND setrole IN (0, relowner)
      AND setdatabase IN (0, (SELECT oid FROM pg_database WHERE datname = current_database()))
    ORDER BY setrole DESC, setdatabase DESC LIMIT 1), '"$user", public'),
  'bytes', pg_table_size(copy),
  'lostColumns', ARRAY(SELECT attname FROM pg_attribute WHERE attrelid = copy AND attnum > 0 AND NOT attisdropped
    AND attname NOT IN (SELECT attname FROM shared) ORDER BY attnum),
  'columns', ARRAY(
    SELECT jsonb_build_object('name', quote_ident(attname), 'conversion', conversion, 'rounding', rounding,
      'sequence', (
      SELECT sequence FROM pg_sequence WHERE seqrelid = sequence::regclass AND seqincrement > 0
        AND atttypid IN ('int2'::regtype, 'int4'::regtype, 'int8'::regtype)))
    FROM shared WHERE NOT is_generated ORDER BY attnum),
  'key', ARRAY(SELECT quote_ident(attname) FROM shared, (
      SELECT columns FROM keys WHERE columns <@ ARRAY(SELECT attnum FROM shared WHERE attnotnull AND NOT is_generated)
      ORDER BY indisprimary DESC, indexrelid LIMIT 1) chosen
    WHERE attnum = ANY (columns) ORDER BY attnum))
FROM pair JOIN pg_class ON oid = original;
