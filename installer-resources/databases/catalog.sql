SET statement_timeout = '20s';
SELECT to_jsonb(s) FROM (SELECT 'server' AS kind, current_setting('ssl')::boolean AS "hasTls") s;
SELECT to_jsonb(d) FROM (
  SELECT 'database' AS kind, datname AS name, pg_get_userbyid(datdba) AS owner,
    coalesce(pg_database_size(oid), 0) AS bytes, pg_encoding_to_char(encoding) AS encoding,
    datallowconn AND datconnlimit <> -2 AS "allowsConnections",
    has_database_privilege('public', oid, 'CONNECT') AS "isOpen",
    (SELECT count(*) FROM pg_stat_activity WHERE datid = d.oid AND client_addr IS NOT NULL) AS sessions
  FROM pg_database d ORDER BY datname) d;
SELECT to_jsonb(l) FROM (
  SELECT 'login' AS kind, rolname AS name, rolcanlogin AS "isEnabled", rolsuper AS "isSuperuser",
    rolpassword IS NOT NULL AS "hasPassword", rolpassword LIKE 'md5%' AS "hasMd5Password",
    rolvaliduntil < now() AS "isExpired",
    NOT rolcanlogin AND rolpassword IS NULL AND oid IN (SELECT roleid FROM pg_auth_members) AS "isGroup",
    EXISTS (SELECT FROM pg_db_role_setting WHERE setrole = r.oid AND setdatabase <> 0
      AND 'default_transaction_read_only=on' = ANY (setconfig)) AS "isReadOnly",
    (SELECT count(*) FROM pg_stat_activity WHERE usesysid = r.oid AND client_port IS NOT NULL
      AND pid <> pg_backend_pid()) AS sessions,
    ARRAY(SELECT datname FROM pg_database d WHERE has_database_privilege(r.oid, d.oid, 'CONNECT') ORDER BY 1) AS databases
  FROM pg_authid r WHERE rolname !~ '^pg_' ORDER BY rolname) l;
