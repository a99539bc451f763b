# Reads the errors of pg_restore and of "psql --echo-errors". Prints the first error of each object, after the object
# and a tab. The objects that depend on it fail too, but their comments and grants are not worth listing.
function report(object) {
  if (message != "" && !seen[object]++ && !(count && object ~ /^(ACL|COMMENT|GRANT|REVOKE) /) && ++count <= most) print object "\t" message
  message = ""
}
sub(/^pg_restore: from TOC entry [0-9]+; [0-9]+ [0-9]+ /, "") { sub(/ (\(no owner\)|[^ ]*)$/, ""); entry = $0; next }
sub(/^pg_restore: error: (could not execute query: )?(ERROR: +)?/, "") { message = $0; report(entry); next }
sub(/^psql:[^ ]* ERROR: +/, "") { message = $0; next }
sub(/^psql:[^ ]* STATEMENT: +/, "") { report(object_of($0)) }
END { report("?") }
