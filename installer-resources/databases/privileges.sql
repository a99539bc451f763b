{{! What a new login of this database needs, and what every role can write through PUBLIC. Names are quoted. }}
SET statement_timeout = '60s';
SELECT jsonb_build_object('kind', 'schema', 'name', oid::regnamespace::text) FROM pg_namespace
WHERE nspname !~ '^pg_' AND nspname <> 'information_schema' ORDER BY nspname;

{{! The roles that use this database today, and so might rely on PUBLIC. }}
WITH logins AS (SELECT oid FROM pg_authid WHERE NOT rolsuper AND (rolcanlogin OR rolpassword IS NOT NULL)
    AND has_database_privilege(oid, current_database(), 'CONNECT')),
here AS (SELECT oid, datdba FROM pg_database WHERE datname = current_database()),
owners AS (SELECT refobjid FROM pg_shdepend, here WHERE dbid = here.oid AND deptype = 'o'
  UNION SELECT datdba FROM here UNION SELECT 'postgres'::regrole::oid)
SELECT jsonb_build_object('kind', 'user', 'name', rolname,
  'creates', r.oid IN (TABLE owners) OR NOT rolsuper AND (has_database_privilege(r.oid, here.oid, 'CREATE')
    OR EXISTS (SELECT FROM pg_namespace n WHERE nspname !~ '^pg_' AND has_schema_privilege(r.oid, n.oid, 'CREATE'))),
  'writes', NOT rolsuper AND NOT EXISTS (SELECT FROM pg_db_role_setting
    WHERE (setrole, setdatabase) = (r.oid, here.oid) AND 'default_transaction_read_only=on' = ANY (setconfig)))
FROM pg_roles r, here
WHERE rolname !~ '^(pg|futago)_'
  AND (r.oid IN (TABLE owners) OR EXISTS (SELECT FROM logins l WHERE pg_has_role(l.oid, r.oid, 'MEMBER')))
ORDER BY rolname;

{{! The routines that let their caller write without any privilege on a table. }}
WITH routines AS (
  SELECT p.oid, proowner, coalesce(proacl, acldefault('f', proowner)) AS acl, prosecdef AND rolsuper AS is_privileged
  FROM pg_proc p JOIN pg_roles r ON r.oid = proowner
  WHERE prosecdef AND provolatile = 'v' AND prorettype NOT IN ('trigger'::regtype, 'event_trigger'::regtype)
    OR p.oid < 16384 AND proname IN ('lo_creat', 'lo_create', 'lo_from_bytea')),
objects (prefix, type, name, columns, owner, acl, writing) AS (
  SELECT '', 'DATABASE', quote_ident(datname), '', datdba, coalesce(datacl, acldefault('d', datdba)),
    '{CREATE,TEMPORARY}'::text[] FROM pg_database WHERE datname = current_database()
  UNION ALL SELECT '', 'SCHEMA', oid::regnamespace::text, '', nspowner, nspacl, '{CREATE}' FROM pg_namespace
  UNION ALL SELECT '', 'SEQUENCE', oid::regclass::text, '', relowner, relacl, '{USAGE,UPDATE}'
    FROM pg_class WHERE relkind = 'S' AND relpersistence <> 't'
  UNION ALL SELECT '', 'TABLE', oid::regclass::text, '', relowner, relacl, '{INSERT,UPDATE,DELETE,TRUNCATE,TRIGGER,MAINTAIN}'
    FROM pg_class WHERE oid >= 16384 AND relkind <> 'S' AND relpersistence <> 't'
  UNION ALL SELECT '', 'TABLE', oid::regclass::text, format(' (%I)', attname), relowner, attacl, '{INSERT,UPDATE}'
    FROM pg_attribute JOIN pg_class ON oid = attrelid WHERE oid >= 16384 AND attacl IS NOT NULL AND NOT attisdropped
  UNION ALL SELECT '', 'LARGE OBJECT', oid::text, '', lomowner, lomacl, '{UPDATE}'
    FROM pg_largeobject_metadata WHERE lomacl IS NOT NULL
  UNION ALL SELECT '', 'ROUTINE', oid::regprocedure::text, '', proowner, acl, '{EXECUTE}' FROM routines
  UNION ALL SELECT format('ALTER DEFAULT PRIVILEGES FOR ROLE %s %s', defaclrole::regrole,
        'IN SCHEMA ' || nullif(defaclnamespace, 0)::regnamespace || ' '),
      type, NULL, '', defaclrole, defaclacl, writing::text[]
    FROM pg_default_acl JOIN (VALUES ('r', 'TABLES', '{INSERT,UPDATE,DELETE,TRUNCATE,TRIGGER,MAINTAIN}'),
      ('S', 'SEQUENCES', '{USAGE,UPDATE}'), ('n', 'SCHEMAS', '{CREATE}')) kinds (letter, type, writing)
      ON letter = defaclobjtype::text),
open AS (
  SELECT prefix, type, name, string_agg(privilege_type || columns, ', ' ORDER BY privilege_type, columns) AS privileges,
    bool_and(grantor = owner) AS by_owner
  FROM objects, aclexplode(acl) WHERE grantee = 0 AND privilege_type = ANY (writing) GROUP BY prefix, type, name)
(SELECT jsonb_build_object('kind', 'public', 'prefix', prefix, 'privileges', privileges, 'isFromOwner', by_owner,
    'objects', concat_ws(' ', type, string_agg(name, ', ' ORDER BY name)))
  FROM open GROUP BY prefix, type, privileges, by_owner ORDER BY prefix, type, privileges)
UNION ALL
(SELECT jsonb_build_object('kind', 'routine', 'name', r.oid::regprocedure::text) FROM routines r, pg_database
  WHERE datname = current_database() AND NOT is_privileged AND has_function_privilege(datdba, r.oid, 'EXECUTE')
    AND NOT has_function_privilege('public', r.oid, 'EXECUTE') ORDER BY r.oid);
