-- The extensions of the PostGIS Docker image, and pgvector. The view "answers" reads through each.
CREATE EXTENSION postgis_topology CASCADE;
CREATE EXTENSION postgis_tiger_geocoder CASCADE;
CREATE EXTENSION vector;
CREATE TABLE parcels (id int, shape geometry);
CREATE INDEX ON parcels USING gist (shape);
INSERT INTO parcels VALUES (1, 'POLYGON((0 0, 2 0, 2 2, 0 2, 0 0))');
DO $$ BEGIN
  PERFORM topology.CreateTopology('land');
  PERFORM topology.AddTopoGeometryColumn('land', 'public', 'parcels', 'outline', 'POLYGON');
END $$;
UPDATE parcels SET outline = topology.toTopoGeom(shape, 'land', 1);
CREATE TABLE embeddings AS SELECT n, ARRAY[n, 0]::vector(2) AS v FROM generate_series(1, 200) n;
CREATE INDEX ON embeddings USING ivfflat (v) WITH (lists = 1);
CREATE VIEW answers AS SELECT (SELECT ST_Area(outline::geometry) FROM parcels), (SELECT n FROM embeddings ORDER BY v <-> '[7,1]' LIMIT 1);
