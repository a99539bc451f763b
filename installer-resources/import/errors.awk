# Reads the errors of "psql --echo-errors". Appends the roles that do not exist to the file "roles", and prints the
# errors that matter. SKIPPED matches the objects that the owner has left out.

# An empty server has nothing to drop, needs no tablespaces, and has some of the objects already.
function is_harmless(message, statement) {
  return statement ~ /^DROP / || statement ~ /^ALTER (TABLE|DOMAIN) .* DROP (CONSTRAINT|DEFAULT)/ ||
    statement ~ /^SELECT pg_catalog\.lo_unlink/ || statement ~ /^(CREATE|ALTER) TABLESPACE / ||
    statement ~ /^(GRANT|REVOKE|COMMENT) .*ON TABLESPACE / || statement ~ /^SET (default_tablespace|transaction_timeout) / ||
    (statement ~ /^CREATE OR REPLACE VIEW / && message ~ /^ERROR: +schema ".*" does not exist/) ||
    (statement ~ /^SET default_with_oids / && drops_oids == "true") ||
    message ~ /^ERROR: +permission denied to change owner of (event trigger|foreign-data wrapper)/ ||
    (ENVIRON["SKIPPED"] != "" && (object_of(statement) ~ ENVIRON["SKIPPED"] ||
      (statement ~ /^CREATE (UNIQUE INDEX|INDEX|TRIGGER|POLICY) / && match(statement, / ON .*/) &&
        object_of(substr(statement, RSTART + 1)) ~ ENVIRON["SKIPPED"]) ||
      (statement ~ /^SELECT pg_catalog\.setval/ && message ~ ENVIRON["SKIPPED"]) ||
      (statement ~ /^(GRANT|REVOKE) / && message !~ /^ERROR: +role / && message ~ / does not exist$/))) ||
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
  } else if (!failed++ || (goes_on && failed <= 50 && statement !~ /^(COMMENT|GRANT|REVOKE) | OWNER TO /)) {
    print (statement == "" ? "" : object_of(statement) ": ") message details ";"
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
