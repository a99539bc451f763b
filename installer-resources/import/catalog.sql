-- Prints the objects with their owners and grants, the sequences and the large objects. Runs on PostgreSQL 9.2 and later.
-- The variables hidden and skipped match the schemas and extensions to leave out.
-- What an extension or PostgreSQL itself creates is left out, because it differs between versions.
WITH schemas AS (SELECT oid, nspname, nspowner, nspacl FROM pg_namespace WHERE nspname !~ :'hidden' AND nspname <> 'information_schema'),
relations AS (
  SELECT c.oid, nspname || '.' || relname AS name, relkind, relowner, relacl FROM pg_class c JOIN schemas n ON n.oid = relnamespace
  WHERE relkind <> 'c' AND NOT EXISTS (SELECT 1 FROM pg_index WHERE indexrelid = c.oid AND NOT indisvalid)
    AND NOT EXISTS (SELECT 1 FROM pg_depend WHERE classid = c.tableoid AND deptype = 'e'
      AND objid IN (c.oid, (SELECT indrelid FROM pg_index WHERE indexrelid = c.oid)))),
candidates (class, id, kind, name, owner, privileges) AS (
  SELECT 0::oid, 0::oid, 'database'::text, ''::text, datdba, coalesce(datacl, acldefault('d', datdba))
    FROM pg_database WHERE datname = current_database()
  UNION ALL SELECT 'pg_namespace'::regclass, oid, 'schema', nspname::text, nspowner, coalesce(nspacl, acldefault('n', nspowner))
    FROM schemas
  UNION ALL SELECT 0, 0, 'relation ' || relkind::text, name, relowner, CASE WHEN relkind NOT IN ('i', 'I')
      THEN coalesce(relacl, acldefault((CASE relkind WHEN 'S' THEN 's' ELSE 'r' END)::"char", relowner)) END
    FROM relations
  UNION ALL SELECT 0, 0, 'column', name || '.' || attname, NULL, attacl FROM pg_attribute JOIN relations r ON r.oid = attrelid
    WHERE attacl IS NOT NULL AND array_length(attacl, 1) > 0 AND NOT attisdropped
  UNION ALL SELECT p.tableoid, p.oid, 'function', nspname || '.' || proname || '(' || array_to_string(ARRAY(
        SELECT (SELECT coalesce(e.typname || '[]', t.typname) FROM pg_type t LEFT JOIN pg_type e ON e.typarray = t.oid
          WHERE t.oid = proargtypes[i]) FROM generate_series(0, pronargs - 1) i), ',') || ')',
      proowner, coalesce(proacl, acldefault('f', proowner))
    FROM pg_proc p JOIN schemas n ON n.oid = pronamespace
  UNION ALL SELECT t.tableoid, t.oid, 'type', nspname || '.' || typname, typowner, coalesce(typacl, acldefault('T', typowner))
    FROM pg_type t JOIN schemas n ON n.oid = typnamespace WHERE typisdefined
  UNION ALL SELECT 0, 0, 'constraint ' || contype::text, name || '.' || conname, NULL, NULL
    FROM pg_constraint JOIN relations r ON r.oid = conrelid WHERE contype <> 'n' AND conislocal AND coninhcount = 0
  UNION ALL SELECT t.tableoid, t.oid, 'trigger', name || '.' || tgname, NULL, NULL
    FROM pg_trigger t JOIN relations r ON r.oid = tgrelid WHERE NOT tgisinternal
  UNION ALL SELECT 0, 0, 'rule', name || '.' || rulename, NULL, NULL FROM pg_rewrite JOIN relations r ON r.oid = ev_class
  UNION ALL SELECT 0, 0, 'extension', extname::text, NULL, NULL FROM pg_extension WHERE extname <> 'plpgsql' AND extname !~ :'skipped'
    AND (extnamespace = 11 OR extnamespace IN (SELECT oid FROM schemas))
  UNION ALL SELECT tableoid, oid, 'server', srvname::text, srvowner, coalesce(srvacl, acldefault('S', srvowner)) FROM pg_foreign_server
  UNION ALL SELECT 0, 0, 'default privileges ' || defaclobjtype::text, coalesce(nspname::text, ''), defaclrole, defaclacl
    FROM pg_default_acl LEFT JOIN schemas n ON n.oid = defaclnamespace WHERE defaclnamespace = 0 OR n.oid IS NOT NULL
  UNION ALL SELECT 0, 0, 'large objects', sum(oid::bigint)::text, lomowner, min(coalesce(lomacl, acldefault('L', lomowner))::text)::aclitem[]
    FROM pg_largeobject_metadata GROUP BY lomowner, ARRAY(SELECT item::text FROM unnest(coalesce(lomacl, acldefault('L', lomowner))) item ORDER BY 1)),
objects AS (
  SELECT translate(kind || ' ' || name, E'\t\n\r', '???') AS name, owner, privileges FROM candidates
  WHERE NOT EXISTS (SELECT 1 FROM pg_depend WHERE classid = class AND objid = id AND deptype IN ('e', 'i', 'I', 'P')))
SELECT 'database', getdatabaseencoding()::text, ''
UNION ALL SELECT 'object', name, coalesce(pg_get_userbyid(owner)::text, '') FROM objects
UNION ALL SELECT 'grant', name, privilege_type || CASE WHEN bool_or(is_grantable) THEN '*' ELSE '' END || ' to '
    || CASE grantee WHEN 0 THEN 'PUBLIC' ELSE pg_get_userbyid(grantee)::text END
  FROM (SELECT name, (aclexplode(privileges)).* FROM objects WHERE array_length(privileges, 1) > 0) grants
  WHERE privilege_type <> 'MAINTAIN' OR :source_version >= 170000 GROUP BY name, grantee, privilege_type;

SELECT format('SELECT ''sequence'', %L, last_value, is_called FROM %s', translate(nspname || '.' || relname, E'\t\n\r', '???'), c.oid::regclass)
FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
WHERE relkind = 'S' AND nspname !~ :'hidden' AND (c.oid IN (SELECT unnest(extconfig) FROM pg_extension WHERE extname !~ :'skipped')
  OR NOT EXISTS (SELECT 1 FROM pg_depend WHERE classid = c.tableoid AND objid = c.oid AND deptype = 'e')) \gexec

SELECT :SERVER_VERSION_NUM >= 90400 AS has_lo_get, :SERVER_VERSION_NUM >= 90500 AS has_policies \gset
\if :has_policies
SELECT 'object', translate('policy ' || schemaname || '.' || tablename || '.' || policyname, E'\t\n\r', '???'), '' FROM pg_policies
WHERE schemaname !~ :'hidden' AND NOT EXISTS (SELECT 1 FROM pg_depend WHERE classid = 'pg_class'::regclass AND deptype = 'e' AND objid = (
  SELECT c.oid FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace WHERE nspname = schemaname AND relname = tablename));
\endif

-- Large objects are hashed in chunks of 16 MiB. Only a superuser can read their pages, but lo_get is newer.
WITH RECURSIVE chunks (id, number, size, hash) AS (
\if :has_lo_get
  SELECT oid, -1, 16777216, ''::text FROM pg_largeobject_metadata
  UNION ALL SELECT id, number + 1, length(chunk), md5(chunk)
    FROM chunks, lo_get(id, (number + 1) * 16777216::bigint, 16777216) chunk WHERE size = 16777216
\else
  SELECT loid, pageno / 8192, sum(length(data)), md5(string_agg(data, ''::bytea ORDER BY pageno)) FROM pg_largeobject GROUP BY 1, 2
\endif
)
SELECT 'large-objects', (SELECT count(*) FROM pg_largeobject_metadata),
  coalesce(sum(('x' || left(md5(id || ' ' || number || ' ' || hash), 16))::bit(64)::bigint), 0)
FROM chunks WHERE number >= 0 AND size > 0;
SELECT 'end';
