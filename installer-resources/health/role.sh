# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# The database role that the check logs in as. It has no privilege except to connect.

readonly PASSWORD_FILE=$RUN_DIRECTORY/pgpass

# Both nodes derive the same password from Corosync's key, so it never has to be copied between them.
print_password() {
  local digest
  [ -s "$CLUSTER_KEY" ] || { echo "$CLUSTER_KEY is missing. Run futago apply." >&2 && return 1; }
  digest=$({ echo futago-health && cat "$CLUSTER_KEY"; } | sha256sum) && echo "${digest%% *}"
}

write_password_file() {
  local password
  password=$(print_password) && echo "*:*:*:$ROLE:$password" >"$PASSWORD_FILE"
}

# Runs the statements on standard input. Without a terminal, \password reads from there too.
as_superuser() (
  superuser_environment "$POSTGRESQL_VERSION" log_statement=none log_min_error_statement=panic \
    session_replication_role=replica
  setsid --wait setpriv --reuid=postgres --regid=postgres --init-groups timeout -k 1 10 \
    "$PSQL" -Xqw -v ON_ERROR_STOP=1 -h /var/run/postgresql -p "$PORT" -d postgres
)

# Also repairs the role, which a restored backup might lack or have with another password.
create_role() {
  local password
  password=$(print_password) || return
  as_superuser 2>/dev/null <<SQL
BEGIN;
SET password_encryption = 'scram-sha-256';
SELECT 'CREATE ROLE $ROLE' WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = '$ROLE') \\gexec
ALTER ROLE $ROLE LOGIN CONNECTION LIMIT 10 VALID UNTIL 'infinity';
ALTER ROLE $ROLE SET log_statement = none;
ALTER ROLE $ROLE SET log_duration = off;
ALTER ROLE $ROLE SET log_min_duration_statement = -1;
GRANT CONNECT ON DATABASE postgres TO $ROLE;
\\password $ROLE
$password
$password
COMMIT;
SQL
}

drop_role() {
  as_superuser <<SQL
SELECT 'DROP OWNED BY $ROLE', 'DROP ROLE $ROLE' FROM pg_roles WHERE rolname = '$ROLE' \\gexec
SQL
}
