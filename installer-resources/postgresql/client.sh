# shellcheck shell=sh
# Runs one of the running server's own client programs. It runs as postgres, and needs superuser.sh.
# Arguments: the data directory, the program's name, its arguments.
data=$1 program=$2
shift 2
cd / || exit 2
[ -s "$data/postmaster.pid" ] || { echo "PostgreSQL is not running" >&2 && exit 2; }
{ read -r _ && read -r _ && read -r _ && read -r PGPORT && read -r PGHOST; } <"$data/postmaster.pid" &&
  read -r server _ <"$data/postmaster.opts" && read -r version <"$data/PG_VERSION" || exit 2
superuser_environment "$version" session_replication_role=replica pg_stat_statements.track=none
export PGPORT PGHOST
exec "${server%/*}/$program" "$@"
