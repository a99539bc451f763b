{{! The databases in which a role has privileges or owns something. }}
SET statement_timeout = '20s';
SELECT jsonb_build_object('kind', 'use', 'database', datname,
  'owns', bool_or(deptype = 'o' AND classid <> 'pg_default_acl'::regclass))
FROM pg_shdepend JOIN pg_database d ON d.oid = dbid OR classid = 'pg_database'::regclass AND deptype = 'o' AND d.oid = objid
WHERE refobjid = (SELECT oid FROM pg_roles WHERE rolname = {{role}}) GROUP BY datname ORDER BY datname;
