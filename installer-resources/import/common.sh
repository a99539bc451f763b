# shellcheck shell=bash
# shellcheck disable=SC2030,SC2031 # Each connection has a subshell for its variables.
# How the program reports to Futago, and how it connects to the cluster and to the source.

readonly SESSION_NAME=futago-import

# fail_with CODE [VALUE...]
fail_with() {
  result failed "$@"
  exit 1
}

# summary_of FILE [LINES]: joins the first lines of a program's errors. The statements are left out, because they can contain passwords.
summary_of() {
  awk '/^pg_(restore|dump): / { in_statement = 0 } /^Command was/ { in_statement = 1 }
    !in_statement && !/^(LINE [0-9]*:| *\^|$)/' "$1" | head -n "${2:-8}" | cut -b 1-600 | tr -s ' \n' ' '
}

# The variables that Futago assigns. The arrays below source_files have one element for each database.
read_job() {
  id='' mode='' stops_writers=false abandons_source=false source_label='' source_password='' source_options='' source_version=0
  source_environment=() source_files=() maintenance_database='' expected_bytes=1
  names=() targets=() copies=() encodings=() load_options=() path_options=() search_paths=() setup_sql=() keeps_unlogged=false
  create_sql='' settings_sql='' password_sql='' rename_sql='' stop_sql='' close_sql='' reopen_sql=''
  database='' statements='' format='' transcoding='' rewriting='' locales=() locale=C icu_locale='' encoding=UTF8 default_owner=''
  is_pg_dump=false drops_oids=false creates_postgres=false login_password='' virtual_ip=''
  hidden_schemas='^pg_' skipped_extensions='^$' skipped_objects='' libraries=''
  job=$(cat)
  eval "$job"
}

# sql STATEMENTS [OPTION...]: gives up after sql_timeout seconds, if that is set.
sql() {
  ${sql_timeout:+timeout "$sql_timeout"} psql -XAtqw -F $'\t' -v ON_ERROR_STOP=1 "${@:2}" <<<"$1"
}

# on_cluster DATABASE COMMAND...: the replica role keeps the owner's event triggers off.
on_cluster() (
  superuser_environment "$version" session_replication_role=replica row_security=off log_statement=none \
    log_min_duration_statement=-1 log_min_error_statement=panic
  export PGHOST=${trial_socket:-/var/run/postgresql} PGPORT=$port PGDATABASE=$1 PGAPPNAME=$SESSION_NAME
  "${@:2}"
)

cluster_sql() {
  on_cluster postgres sql "$@"
}

# Writes the source's password and certificates to memory, for as long as this process runs.
prepare_credentials() {
  local file
  credentials=$(mktemp -d /dev/shm/futago-import.XXXXXX) || exit
  trap 'rm -rf "$credentials"' EXIT
  printf '*:*:*:*:%s\n' "$(printf %s "$source_password" | sed 's/[\\:]/\\&/g')" >"$credentials/password"
  source_environment+=("PGPASSFILE=$credentials/password")
  for file in "${source_files[@]}"; do
    base64 -d <<<"${file#*=}" >"$credentials/${file%%=*}"
    source_environment+=("${file%%=*}=$credentials/${file%%=*}")
  done
}

# as_client DATABASE COMMAND...: connects to the source with the settings that any client gets.
as_client() (
  export PGDATABASE=$1 PGAPPNAME=$SESSION_NAME PGCLIENTENCODING=UTF8 PGCONNECT_TIMEOUT=10 PGOPTIONS=
  export "${source_environment[@]}"
  "${@:2}"
)

# on_source DATABASE COMMAND...: the same, without the settings that could disturb a dump.
on_source() {
  as_client "$1" with_options "$source_options" "${@:2}"
}

# with_options OPTIONS COMMAND...
with_options() {
  local -x PGOPTIONS="$PGOPTIONS $1"
  "${@:2}"
}

do_query_source() {
  read_job
  prepare_credentials
  as_client "$database" sql "$statements"
}

do_query_cluster() {
  read_job
  on_cluster "$database" sql "$statements"
}
