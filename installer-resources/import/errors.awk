# Reads the errors of "psql --echo-errors". Appends the roles that do not exist to the file "roles", and prints the
# first error that matters. Statements can contain passwords, so they are never printed.

# An empty server has nothing to drop, needs no tablespaces, and has some of the objects already.
function is_harmless(message, statement) {
  return statement ~ /^DROP / || statement ~ /^ALTER (TABLE|DOMAIN) .* DROP (CONSTRAINT|DEFAULT)/ ||
    statement ~ /^SELECT pg_catalog\.lo_unlink/ || statement ~ /^(CREATE|ALTER) TABLESPACE / ||
    statement ~ /^(GRANT|REVOKE|COMMENT) .*ON TABLESPACE / || statement ~ /^SET (default_tablespace|transaction_timeout) / ||
    (statement ~ /^CREATE OR REPLACE VIEW / && message ~ /^ERROR: +schema ".*" does not exist/) ||
    (statement ~ /^SET default_with_oids / && drops_oids == "true") ||
    message ~ /^ERROR: +(role "postgres"|schema "public"|language "plpgsql") already exists/
}

function judge(statement, role) {
  if (message == "" || is_harmless(message, statement)) {
  } else if (message ~ /^ERROR: +role ".*" does not exist$/) {
    role = message
    sub(/^ERROR: +role "/, "", role)
    sub(/" does not exist$/, "", role)
    if (!seen[role]++) print role >>"roles"
    lacks_roles = 1
  } else if (!failed++) {
    print message details
    # A missing role causes further errors, and the next pass is the one that counts.
    if (!lacks_roles && !goes_on) exit 1
  }
  message = details = ""
}

{ line = $0; sub(/^psql:<stdin>:[0-9]+: /, "", line) }
/^psql:<stdin>:[0-9]+: (error: )?invalid command \\(un)?restrict/ { next }
/^psql:<stdin>:[0-9]+: STATEMENT: / { sub(/^STATEMENT: +/, "", line); judge(line); next }
/^psql:<stdin>:[0-9]+: (ERROR|FATAL|error): / || /^psql: error: / { judge(""); message = line; next }
message != "" && /^(DETAIL|CONTEXT): / { details = details " " line }
END { if (!failed) judge(""); exit failed > 0 }
