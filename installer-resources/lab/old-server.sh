#!/bin/sh
# Sets up the lab's third machine as an office's old database server. Running it again reopens the database.
# Arguments: the lab's network, and the password of both roles.
set -eu
cd /
if ! command -v pg_ctlcluster >/dev/null || [ -z "$(pg_lsclusters -h)" ]; then
  apt-get -q update
  DEBIAN_FRONTEND=noninteractive apt-get -q -y --no-install-recommends install postgresql
fi
localedef --no-archive -i ja_JP -f UTF-8 ja_JP.UTF-8
pg_conftool set listen_addresses '*'
pg_conftool set timezone Asia/Tokyo
rules=$(echo /etc/postgresql/*/main/pg_hba.conf)
grep -qF "$1" "$rules" || echo "host all all $1 md5" >>"$rules"
systemctl restart 'postgresql@*-main.service'

runuser -u postgres -- psql -Xq -v ON_ERROR_STOP=1 -v "password=$2" <<'END'
ALTER ROLE postgres PASSWORD :'password';
SELECT EXISTS (SELECT FROM pg_database WHERE datname = 'shop') AS is_set_up \gset
\if :is_set_up
  ALTER DATABASE shop ALLOW_CONNECTIONS true CONNECTION LIMIT -1;
\else
  SET password_encryption = md5;
  CREATE ROLE clerk LOGIN PASSWORD :'password';
  CREATE DATABASE shop OWNER clerk TEMPLATE template0 ENCODING 'UTF8' LOCALE 'ja_JP.UTF-8';
  \connect shop
  CREATE EXTENSION pg_trgm;
  SET ROLE clerk;
  CREATE TABLE customers (id serial PRIMARY KEY, name text NOT NULL);
  CREATE TABLE orders (id serial PRIMARY KEY, customer int REFERENCES customers, placed timestamptz, total numeric);
  CREATE UNLOGGED TABLE baskets (customer int, item text);
  CREATE INDEX ON customers USING gin (name gin_trgm_ops);
  INSERT INTO customers (name) SELECT U&'\9867\5BA2' || n FROM generate_series(1, 500) n;
  INSERT INTO orders (customer, placed, total)
    SELECT 1 + n % 500, timestamptz '2016-04-01 09:00+09' + n * interval '4 hours', 100 * (1 + n % 97)
    FROM generate_series(1, 20000) n;
  INSERT INTO baskets VALUES (1, 'tea'), (2, 'rice');
\endif
END
sync
