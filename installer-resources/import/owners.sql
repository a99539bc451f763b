-- In the scratch server, finds an owner for what a file has left without one. The variable owner is the default.
SET session_replication_role = replica;
SELECT format('CREATE ROLE %I LOGIN', :'owner') WHERE to_regrole(quote_ident(:'owner')) IS NULL \gexec

-- A database belongs to the owner of most of its tables.
SELECT format('ALTER DATABASE %I OWNER TO %I', datname, coalesce((
    SELECT pg_get_userbyid(relowner) FROM pg_class
    WHERE oid >= 16384 AND relkind = 'r' AND pg_get_userbyid(relowner) <> current_user
    GROUP BY relowner ORDER BY count(*) DESC, 1 LIMIT 1), :'owner'))
  FROM pg_database WHERE datname = current_database() AND pg_get_userbyid(datdba) = current_user \gexec

-- Only a superuser can own these.
SELECT format('ALTER EVENT TRIGGER %I OWNER TO postgres', evtname) FROM pg_event_trigger
  WHERE pg_get_userbyid(evtowner) = current_user
UNION ALL SELECT format('ALTER FOREIGN DATA WRAPPER %I OWNER TO postgres', fdwname) FROM pg_foreign_data_wrapper
  WHERE pg_get_userbyid(fdwowner) = current_user \gexec
REASSIGN OWNED BY CURRENT_USER TO :"owner";

-- Before PostgreSQL 17, that leaves the former owner in the initial privileges of extensions, and so in the next dump.
UPDATE pg_init_privs SET initprivs = ARRAY(
    SELECT replace(item::text, current_user, quote_ident(:'owner'))::aclitem FROM unnest(initprivs) item)
  WHERE strpos(initprivs::text, current_user) > 0;
