# shellcheck shell=sh
# Functions for the database clusters that Debian's tools manage. They need superuser.sh, and use the variables version,
# name, port, status, owner and data, which read_cluster sets.
cd / || exit 2

# Reads one line of "pg_lsclusters -h". The log file follows the data directory, which can contain blanks.
# shellcheck disable=SC2034 # The callers read them.
read_cluster() {
  read -r version name port status owner data && [ -n "$name" ] || return
  data=${data% *}
  # The columns are padded.
  data=${data%"${data##*[! ]}"}
}

# Whether the cluster has the HA cluster's port, and is running or would start at boot.
is_in_the_way() {
  [ "$port" = {{port}} ] || return 1
  case $status in online*) return 0 ;; esac
  [ -e "/etc/postgresql/$version/$name/start.conf" ] || return 0
  while read -r mode _ || [ -n "$mode" ]; do
    case $mode in manual | disabled) return 1 ;; esac
  done <"/etc/postgresql/$version/$name/start.conf"
}

# Runs a client program for the cluster, as its superuser.
as_owner() (
  superuser_environment "$version"
  export PGCLUSTER="$version/$name" PGUSER="$owner"
  su "$owner" -s /bin/sh -c 'exec "$@"' -- futago "$@" </dev/null
)

# Prints the databases that users have created or changed, separated by commas. A role or a tablespace counts as a
# change. initdb creates only objects with an OID below 16384. Arguments: further options for psql.
used_databases() {
  for database in postgres template1; do
    databases=$(as_owner psql -AtXw -d "$database" "$@" -c "
      SELECT coalesce(string_agg(regexp_replace(datname, '[[:cntrl:]]', '?', 'g'), ', ' ORDER BY datname), '')
        || '.' AS used
      FROM pg_database
      WHERE datname NOT IN ('postgres', 'template0', 'template1') OR datname = current_database() AND (
        EXISTS (SELECT 1 FROM pg_largeobject_metadata) OR 16384 <= ANY (
          SELECT oid FROM pg_class WHERE relpersistence <> 't' UNION ALL SELECT oid FROM pg_proc
          UNION ALL SELECT oid FROM pg_type WHERE typtype IN ('d', 'e', 'r')
          UNION ALL SELECT oid FROM pg_namespace WHERE nspname !~ '^pg_'
          UNION ALL SELECT oid FROM pg_roles UNION ALL SELECT oid FROM pg_tablespace))") || return 2
    case $databases in
      .) ;;
      *.) printf '%s\n' "${databases%.}" && return ;;
      *) return 2 ;;
    esac
  done
}
