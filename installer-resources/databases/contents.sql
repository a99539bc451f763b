{{! What each login can do in this database, and the restored tables in it. The last row shows that it was read. }}
SET statement_timeout = '10s';
WITH tables AS MATERIALIZED (
  SELECT oid FROM pg_class WHERE oid >= 16384 AND relkind IN ('r', 'p', 'v', 'm', 'f') AND relpersistence <> 't'
    AND relnamespace::regnamespace::text <> 'information_schema'),
defaults AS MATERIALIZED (
  SELECT grantee, privilege_type FROM pg_default_acl, aclexplode(defaclacl)
  WHERE defaclobjtype = 'r' AND grantee <> defaclrole)
SELECT jsonb_build_object('kind', 'access', 'database', datname, 'login', rolname, 'access', CASE
    WHEN pg_has_role(r.oid, datdba, 'MEMBER') THEN 'OWNER'
    WHEN EXISTS (SELECT FROM defaults WHERE grantee = r.oid AND privilege_type IN ('INSERT', 'UPDATE', 'DELETE'))
      OR EXISTS (SELECT FROM tables t WHERE has_any_column_privilege(r.oid, t.oid, 'INSERT, UPDATE')
        OR has_table_privilege(r.oid, t.oid, 'DELETE, TRUNCATE')) THEN 'READ_WRITE'
    WHEN EXISTS (SELECT FROM defaults WHERE grantee = r.oid AND privilege_type = 'SELECT')
      OR EXISTS (SELECT FROM tables t WHERE has_any_column_privilege(r.oid, t.oid, 'SELECT')) THEN 'READ_ONLY'
    ELSE 'CONNECT' END)
FROM pg_roles r, pg_database d
WHERE datname = current_database() AND rolname !~ '^pg_' AND NOT rolsuper
  AND ({{everyRole}} OR has_database_privilege(r.oid, d.oid, 'CONNECT'));
SELECT jsonb_build_object('kind', 'restored', 'database', current_database(), 'name', copy.oid::regclass::text,
    'original', original.oid::regclass::text)
FROM pg_description JOIN pg_class copy ON copy.oid = objoid AND copy.relkind = 'r'
  LEFT JOIN pg_class original ON description = '{{mark}}' || original.relname AND original.relkind IN ('r', 'p')
    AND (original.relnamespace, original.relowner) = (copy.relnamespace, copy.relowner)
WHERE classoid = 'pg_class'::regclass AND objsubid = 0 AND starts_with(description, '{{mark}}')
  {{! A copy that has taken the original's name is in service. }}
  AND description <> '{{mark}}' || copy.relname
ORDER BY copy.relname;
SELECT jsonb_build_object('kind', 'read', 'database', current_database());
