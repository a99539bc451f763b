-- What the cluster has already.
SELECT row_to_json(r) FROM (
  SELECT 'cluster' AS kind, extract(epoch FROM pg_postmaster_start_time())::numeric(16, 3)::text AS started,
    pg_size_bytes(current_setting('max_wal_size')) AS "walBytes",
    ARRAY(SELECT datname FROM pg_database) AS databases,
    ARRAY(SELECT rolname FROM pg_roles WHERE shobj_description(oid, 'pg_authid') IS DISTINCT FROM 'futago import: unfinished') AS roles,
    -- The roles that own, or were granted, something inside a database.
    ARRAY(SELECT DISTINCT pg_get_userbyid(refobjid) FROM pg_shdepend JOIN pg_database d ON d.oid = dbid
      WHERE refclassid = 'pg_authid'::regclass AND datname !~ '^futago_import_') AS "rolesInUse",
    -- This session overrides many settings, so they are read from the files.
    (SELECT json_object_agg(lower(name), coalesce((SELECT f.setting FROM pg_file_settings f
        WHERE lower(f.name) = lower(s.name) ORDER BY seqno DESC LIMIT 1), boot_val, setting))
      FROM pg_settings s WHERE context IN ('user', 'superuser') OR name = 'shared_preload_libraries') AS settings,
    (SELECT json_object_agg(lower(name), setting) FROM pg_settings WHERE context NOT IN ('user', 'superuser')) AS "serverSettings") r;
