#!/bin/bash
# PostgreSQL servers for ReplicationCostBenchmark, beside the cluster's own: replication-cost.sh FUNCTION [ARGUMENT...]
# Runs as postgres. Every server has PostgreSQL's default settings.
set -eu
cd /
for programs in /usr/lib/postgresql/*/bin; do PATH=$programs:$PATH; done

start() {
  pg_ctl --pgdata "$1" --log "$1/log" --wait --silent --options "-p $2 -c listen_addresses=*" start
}

# Arguments: data directory, port.
create() {
  initdb --pgdata "$1" --auth trust --data-checksums --no-sync >/dev/null
  echo 'host replication postgres samenet trust' >>"$1/pg_hba.conf"
  start "$1" "$2"
  pgbench --port "$2" --initialize --quiet --scale 8 2>/dev/null
}

# Arguments: data directory, port, the primary's address.
follow() {
  pg_basebackup --pgdata "$1" --port "$2" --host "$3" --write-recovery-conf --checkpoint fast
  start "$1" "$2"
}

# Argument: port.
require_standby() {
  psql -Xq --port "$1" -c "ALTER SYSTEM SET synchronous_standby_names = '*'" -c 'SELECT pg_reload_conf()' >/dev/null
}

standby_state() {
  psql -XAt --port "$1" -c 'SELECT sync_state FROM pg_stat_replication'
}

# Prints the transactions per second. Arguments: port, clients, seconds.
measure() {
  pgbench --port "$1" --client "$2" --time "$3" --no-vacuum | sed -n 's/^tps = \([0-9.]*\).*/\1/p'
}

remove() {
  [ ! -e "$1/postmaster.pid" ] || pg_ctl --pgdata "$1" --silent --mode immediate stop
  rm -rf "$1"
}

"$@"
