# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# shellcheck disable=SC2034 # Import, restore and upgrade compare these facts.

# What decides a database's answers besides its rows: the operators and functions to which its views, tables, indexes,
# constraints, triggers, policies, domains and functions are bound, and the invalid indexes that still reject
# duplicates, which no dump contains.
# The variable "hidden" matches the schemas to leave out. Runs on PostgreSQL 9.2 and later.
readonly BEHAVIOR_SQL="
WITH members AS (SELECT classid, objid FROM pg_depend WHERE deptype = 'e'),
relations AS (
  SELECT c.oid, nspname || '.' || relname AS name FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
  WHERE nspname !~ :'hidden' AND nspname <> 'information_schema'
    AND NOT EXISTS (SELECT 1 FROM members WHERE classid = c.tableoid
      AND objid = coalesce((SELECT indrelid FROM pg_index WHERE indexrelid = c.oid), c.oid))),
parts (classid, objid, relation, part) AS (
  SELECT tableoid, oid, oid, ''::text FROM pg_class WHERE oid NOT IN (SELECT indexrelid FROM pg_index WHERE NOT indisvalid)
  UNION ALL SELECT tableoid, oid, adrelid, '' FROM pg_attrdef
  UNION ALL SELECT tableoid, oid, ev_class, '' FROM pg_rewrite
  UNION ALL SELECT tableoid, oid, conrelid, ' ' || conname FROM pg_constraint WHERE contype = 'c'
  UNION ALL SELECT classid, objid, refobjid, ' policy' FROM pg_depend
    WHERE deptype = 'a' AND classid IN (SELECT oid FROM pg_class WHERE relname = 'pg_policy')
  UNION ALL SELECT tableoid, oid, tgrelid, ' ' || tgname FROM pg_trigger t WHERE NOT tgisinternal
    AND NOT EXISTS (SELECT 1 FROM pg_depend WHERE classid = t.tableoid AND objid = t.oid AND deptype IN ('I', 'P'))),
users (classid, objid, name) AS (
  SELECT classid, objid, name || part FROM parts JOIN relations r ON r.oid = relation
  UNION ALL SELECT classid, objid, nspname || '.' || name FROM (
      SELECT tableoid, oid, tableoid, oid, pronamespace, proname FROM pg_proc WHERE oid >= 16384
      UNION ALL SELECT k.tableoid, k.oid, t.tableoid, t.oid, typnamespace, typname FROM pg_constraint k JOIN pg_type t ON t.oid = contypid
    ) others (classid, objid, whole_class, whole, namespace, name) JOIN pg_namespace n ON n.oid = namespace
    WHERE nspname !~ :'hidden' AND (whole_class, whole) NOT IN (SELECT * FROM members)),
targets (refclassid, refobjid, target) AS (
  SELECT o.tableoid, o.oid, nspname || '.' || oprname || ' on ' || typname
    FROM pg_operator o JOIN pg_namespace n ON n.oid = oprnamespace JOIN pg_type t ON t.oid = oprright WHERE o.oid >= 16384
  UNION ALL SELECT p.tableoid, p.oid, nspname || '.' || proname || '()' FROM pg_proc p JOIN pg_namespace n ON n.oid = pronamespace
    WHERE p.oid >= 16384 AND NOT EXISTS (SELECT 1 FROM members WHERE classid = p.tableoid AND objid = p.oid))
SELECT 'binding', translate(name || ' uses ' || target, E'\\t\\n\\r', '???')
  FROM targets JOIN pg_depend USING (refclassid, refobjid) JOIN users USING (classid, objid)
UNION SELECT 'invalid-index', translate(name, E'\\t\\n\\r', '???')
  FROM pg_index JOIN relations r ON r.oid = indexrelid JOIN pg_class c ON c.oid = indexrelid
  WHERE indisunique AND indisready AND NOT indisvalid AND relkind = 'i';"
