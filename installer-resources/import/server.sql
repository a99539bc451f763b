-- What all databases of a source share. Runs on PostgreSQL 9.2 and later, also without a superuser.
-- The catalog rows are passed whole where their columns depend on the version.
SET search_path = pg_catalog;
SET DateStyle = ISO;
SET statement_timeout = '4min';

SELECT row_to_json(r) FROM (
  SELECT 'database'::text AS kind, datname AS name, pg_encoding_to_char(encoding) AS encoding, pg_get_userbyid(datdba) AS owner,
    has_database_privilege(d.oid, 'CONNECT') AS permitted, pg_has_role(datdba, 'USAGE') AS owned,
    shobj_description(d.oid, 'pg_database') AS comment, row_to_json(d) AS catalog,
    CASE WHEN datacl IS NOT NULL THEN array_to_json(ARRAY(
      SELECT row_to_json(g) FROM (
        SELECT CASE grantee WHEN 0 THEN '' ELSE pg_get_userbyid(grantee)::text END AS grantee, privilege_type AS privilege,
          is_grantable AS grantable
        FROM aclexplode(datacl)) g)) END AS grants,
    ARRAY(SELECT DISTINCT pg_get_userbyid(refobjid)::text FROM pg_shdepend
      WHERE refclassid = 'pg_authid'::regclass AND (dbid = d.oid OR classid = 'pg_database'::regclass AND objid = d.oid)
      -- pg_shdepend does not record the first superuser.
      UNION SELECT pg_get_userbyid(10)::text) AS roles,
    (SELECT count(*) FROM pg_prepared_xacts WHERE database = datname) AS prepared
  FROM pg_database d WHERE datname NOT IN ('template0', 'template1') ORDER BY datname) r;

SELECT row_to_json(r) FROM (
  SELECT 'role'::text AS kind, rolname AS name, shobj_description(u.oid, 'pg_authid') AS comment, row_to_json(u) AS catalog,
    rolvaliduntil::text AS expires,
    {{#superuser}}(SELECT rolpassword FROM pg_authid a WHERE a.oid = u.oid){{/superuser}}{{^superuser}}NULL::text{{/superuser}} AS password
  FROM pg_roles u WHERE rolname !~ '^pg_' ORDER BY rolname) r;

SELECT row_to_json(r) FROM (
  SELECT 'membership'::text AS kind, pg_get_userbyid(roleid) AS role, pg_get_userbyid(member) AS member, row_to_json(m) AS catalog
  FROM pg_auth_members m ORDER BY 2, 3) r;

SELECT row_to_json(r) FROM (
  SELECT 'setting'::text AS kind, database, role, split_part(entry, '=', 1) AS name, substr(entry, strpos(entry, '=') + 1) AS value
  FROM (SELECT coalesce(datname, '') AS database, coalesce(rolname, '') AS role, unnest(setconfig) AS entry
    FROM pg_db_role_setting LEFT JOIN pg_database d ON d.oid = setdatabase LEFT JOIN pg_roles u ON u.oid = setrole
    ORDER BY 1, 2) entries) r;

SELECT row_to_json(r) FROM (
  SELECT DISTINCT 'client'::text AS kind, datname AS database, usename AS role, coalesce(host(client_addr), '') AS address,
    pg_has_role(usesysid, 'USAGE') OR EXISTS (
      SELECT 1 FROM pg_roles WHERE rolname = 'pg_signal_backend' AND pg_has_role(oid, 'USAGE')) AS stoppable
  FROM pg_stat_activity
  WHERE datname IS NOT NULL AND usename IS NOT NULL AND application_name <> 'futago-import'
    AND (current_setting('is_superuser') = 'on' OR usesysid NOT IN (SELECT oid FROM pg_roles WHERE rolsuper))) r;
