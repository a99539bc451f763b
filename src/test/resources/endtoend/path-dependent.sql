-- Objects whose meaning depends on the search path. The view "answers" must read the same wherever they are copied.
CREATE EXTENSION citext;
CREATE EXTENSION hstore;
CREATE EXTENSION earthdistance CASCADE;
CREATE TABLE a AS SELECT 'K1'::citext AS code;
CREATE TABLE b AS SELECT 'k1'::citext AS code;
CREATE VIEW joined AS SELECT * FROM a JOIN b USING (code);
CREATE VIEW cased AS SELECT CASE code WHEN 'k1' THEN 'yes' ELSE 'no' END AS answer FROM a;

CREATE TABLE tagged (h hstore, code citext CHECK (nullif(code, 'k1') IS NULL));
INSERT INTO tagged VALUES ('a=>1', 'K1');
CREATE FUNCTION unchanged() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN new; END';
CREATE TRIGGER changed BEFORE UPDATE ON tagged FOR EACH ROW WHEN (old.h IS DISTINCT FROM new.h) EXECUTE FUNCTION unchanged();

CREATE FUNCTION half(float8) RETURNS float8 IMMUTABLE LANGUAGE sql AS 'SELECT $1 / 2';
CREATE FUNCTION quarter(float8) RETURNS float8 IMMUTABLE LANGUAGE sql AS 'SELECT half(half($1))';
CREATE TABLE places (lat float8, lon float8, e earth GENERATED ALWAYS AS (ll_to_earth(lat, lon)) STORED,
  q float8 GENERATED ALWAYS AS (quarter(lat)) STORED);
INSERT INTO places VALUES (36, 140);

-- The check reads a table whose rows are loaded later.
CREATE TABLE zones AS SELECT 1 AS id;
CREATE FUNCTION is_zone(int) RETURNS boolean LANGUAGE sql AS 'SELECT $1 IN (SELECT id FROM zones)';
CREATE TABLE addresses (zone int CONSTRAINT in_zone CHECK (is_zone(zone)));
INSERT INTO addresses VALUES (1);
CREATE MATERIALIZED VIEW known AS SELECT is_zone(1);

CREATE DOMAIN positive AS float8 CHECK (quarter(VALUE) > 0);
CREATE FUNCTION is_small(float8) RETURNS boolean LANGUAGE plpgsql AS 'BEGIN RETURN half($1) < 9; END';
CREATE DOMAIN small AS positive CHECK (is_small(VALUE));
CREATE TABLE series AS SELECT '{1}'::small[];

-- These functions need their owner's privileges.
CREATE FUNCTION first_of(text) RETURNS int IMMUTABLE LANGUAGE plpgsql AS
  $$ DECLARE found_id int; BEGIN EXECUTE 'SELECT min(id) FROM dictionary_' || $1 INTO found_id; RETURN found_id; END $$;
CREATE TABLE dictionary_en AS SELECT 1 AS id, 'en' AS language;
CREATE TABLE texts AS SELECT 'en' AS language;
CREATE INDEX ON texts (first_of(language));

-- The opposite case: this join is case-sensitive, and must stay so.
SET search_path = pg_catalog;
CREATE VIEW public.exact AS SELECT count(*) FROM public.a JOIN public.b USING (code);
RESET search_path;

CREATE VIEW answers AS SELECT (SELECT count(*) FROM joined), (TABLE cased), (SELECT q FROM places), (TABLE known),
  (SELECT relchecks FROM pg_class WHERE relname = 'addresses');

-- A load must not appear in the owner's audit trail.
CREATE TABLE audit (tag text);
CREATE FUNCTION audited() RETURNS event_trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO public.audit VALUES (tg_tag); END';
CREATE EVENT TRIGGER audited ON ddl_command_end WHEN TAG IN ('ALTER FUNCTION') EXECUTE FUNCTION audited();
ALTER EVENT TRIGGER audited ENABLE ALWAYS;
