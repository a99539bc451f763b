-- What the lifecycle test adds to the database "app": a second database with two extensions, and what its client needs.
GRANT pg_read_all_data TO app;
CREATE FUNCTION public.host_name() RETURNS text LANGUAGE sql SECURITY DEFINER SET search_path = pg_catalog
  AS $$ SELECT btrim(pg_read_file('/etc/hostname'), chr(10)) $$;
CREATE DATABASE crm OWNER app;
\connect crm
CREATE EXTENSION citext;
CREATE EXTENSION pg_trgm;
SET ROLE app;
CREATE TABLE contact (id integer PRIMARY KEY, mail citext UNIQUE, note text);
INSERT INTO contact SELECT n, 'User' || n || '@example.org', md5(n::text) FROM generate_series(1, 5000) AS n;
CREATE INDEX ON contact USING gin (note gin_trgm_ops);
