-- About 1 MB for each unit of the variable megabytes, with keys and indexes.
CREATE DATABASE shop;
\connect shop
CREATE TABLE customers AS
  SELECT n AS id, md5(n::text) AS name, repeat(md5((-n)::text), 4) AS address FROM generate_series(1, 1000 * :megabytes) n;
CREATE TABLE orders AS
  SELECT n AS id, 1 + n % (1000 * :megabytes) AS customer, timestamptz '2016-01-01' + n * interval '1 min' AS placed,
    (n % 9973 / 100.0)::numeric(10, 2) AS total, md5(n::text) || ' delivered to the usual address' AS note
  FROM generate_series(1, 3000 * :megabytes) n;
CREATE TABLE documents AS
  SELECT n AS id, (SELECT string_agg(md5(n || '.' || i), ' ') FROM generate_series(1, 40) i) AS body
  FROM generate_series(1, 230 * :megabytes) n;
ALTER TABLE customers ADD PRIMARY KEY (id);
ALTER TABLE orders ADD PRIMARY KEY (id), ADD FOREIGN KEY (customer) REFERENCES customers;
ALTER TABLE documents ADD PRIMARY KEY (id);
CREATE INDEX ON orders (customer);
VACUUM ANALYZE;
