-- A database with many things that look different after a correct restore. Runs on PostgreSQL 9.5 and later.
CREATE ROLE readers;
CREATE ROLE "Taro O'Neil; --" LOGIN PASSWORD 'old' CONNECTION LIMIT 7 VALID UNTIL '2099-01-01' IN ROLE readers;
ALTER ROLE "Taro O'Neil; --" SET work_mem = '9MB';
CREATE DATABASE "販売 'a' ""b"" $(c) \d" OWNER "Taro O'Neil; --";
\connect "販売 'a' ""b"" $(c) \d"
SELECT current_setting('server_version_num')::int >= 100000 AS since_10, current_setting('server_version_num')::int >= 110000 AS since_11,
  current_setting('server_version_num')::int >= 120000 AS since_12, current_database() AS name \gset
REVOKE ALL ON DATABASE :"name" FROM PUBLIC;
GRANT CONNECT ON DATABASE :"name" TO readers;
COMMENT ON DATABASE :"name" IS 'it''s the shop';
ALTER DATABASE :"name" SET search_path = "Sales, East", public;
ALTER DATABASE :"name" SET shop.key = 'canary';
ALTER DATABASE :"name" SET timezone = 'JST-9';
ALTER ROLE "Taro O'Neil; --" IN DATABASE :"name" SET statement_timeout = '7s';
SET search_path = "Sales, East", public;
SET timezone = 'JST-9';
CREATE SCHEMA "Sales, East" AUTHORIZATION "Taro O'Neil; --";
ALTER DEFAULT PRIVILEGES FOR ROLE "Taro O'Neil; --" IN SCHEMA "Sales, East" GRANT SELECT ON TABLES TO readers;
SELECT lo_from_bytea(7001, repeat('x', 17000000)::bytea), lo_create(7002);
GRANT SELECT ON LARGE OBJECT 7001 TO readers;

SET ROLE "Taro O'Neil; --";
CREATE DOMAIN weight AS real NOT NULL CHECK (VALUE > 0);
CREATE TYPE place AS (at point, height float8);
CREATE TYPE span AS RANGE (subtype = float8);
CREATE TABLE measures (t int, gone text, w weight, p place, list float4[], odd float8, s span, "select" varchar(9) CHECK ("select" IN ('a', 'b')));
ALTER TABLE measures DROP COLUMN gone;
INSERT INTO measures VALUES (1, 1234567, ('(0.1,0.2)', 0.3), '{0.1,NULL}', 'Infinity'::float8 * 0, '[0.1,0.3)', 'a'), (2, 1, NULL, '{}', '-0', NULL, NULL);
CREATE TABLE parent (a int);
CREATE TABLE child (b text) INHERITS (parent);
ALTER TABLE parent ADD COLUMN c int CHECK (c > 0);
INSERT INTO child VALUES (1, 'b', 3), (1, 'b', 3);
CREATE TABLE "no columns" ();
INSERT INTO "no columns" DEFAULT VALUES;
CREATE TABLE "line
break" (id serial PRIMARY KEY, at timestamptz);
INSERT INTO "line
break" (at) VALUES ('2026-04-01 08:30+09');
GRANT UPDATE (at) ON "line
break" TO readers WITH GRANT OPTION;
CREATE FUNCTION half(int) RETURNS int IMMUTABLE LANGUAGE sql AS 'SELECT $1 / 2';
CREATE FUNCTION quarter(int) RETURNS int IMMUTABLE LANGUAGE sql AS 'SELECT half(half($1))';
CREATE FUNCTION parents() RETURNS bigint STABLE LANGUAGE plpgsql AS 'BEGIN RETURN (SELECT count(*) FROM parent); END';
CREATE INDEX ON child (quarter(a));
CREATE MATERIALIZED VIEW days AS SELECT at::date AS day, parents() FROM "line
break";
CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE ''no''; END';
CREATE TRIGGER refuse BEFORE INSERT ON child FOR EACH ROW EXECUTE PROCEDURE refuse();
ALTER TABLE measures ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
CREATE POLICY first ON measures USING (t = 1);
REVOKE DELETE ON parent FROM CURRENT_USER;
\if :since_10
CREATE TABLE events (id int GENERATED ALWAYS AS IDENTITY, year int NOT NULL) PARTITION BY LIST (year);
CREATE TABLE events_2026 PARTITION OF events FOR VALUES IN (2026);
INSERT INTO events (year) VALUES (2026);
\endif
\if :since_11
ALTER TABLE events ADD PRIMARY KEY (id, year);
CREATE TRIGGER refuse AFTER DELETE ON events FOR EACH ROW EXECUTE PROCEDURE refuse();
CREATE TYPE color AS ENUM ('red', 'green', 'blue', 'black', 'white', 'gray');
CREATE TABLE paints (color color) PARTITION BY HASH (color);
CREATE TABLE paints_0 PARTITION OF paints FOR VALUES WITH (MODULUS 2, REMAINDER 0);
CREATE TABLE paints_1 PARTITION OF paints FOR VALUES WITH (MODULUS 2, REMAINDER 1);
INSERT INTO paints SELECT unnest(enum_range(NULL::color));
CREATE PROCEDURE nothing(INOUT int) LANGUAGE sql AS 'SELECT 1';
\endif
\if :since_12
CREATE TABLE notes (id int, year int, twice int GENERATED ALWAYS AS (id * 2) STORED, FOREIGN KEY (id, year) REFERENCES events);
INSERT INTO notes VALUES (1, 2026);
\endif
RESET ROLE;
CREATE TABLE for_readers AS SELECT 1 AS n;
GRANT SELECT ON for_readers TO readers;
CREATE MATERIALIZED VIEW through_a_group AS TABLE for_readers;
ALTER MATERIALIZED VIEW through_a_group OWNER TO "Taro O'Neil; --";
CREATE ROLE administrator SUPERUSER;
SET ROLE administrator;
\set ON_ERROR_STOP off
CREATE UNIQUE INDEX CONCURRENTLY invalid ON child (a);
\set ON_ERROR_STOP on
CREATE FUNCTION forbid() RETURNS event_trigger LANGUAGE plpgsql AS 'BEGIN RAISE ''no DDL''; END';
CREATE EVENT TRIGGER forbid ON ddl_command_start EXECUTE PROCEDURE forbid();
