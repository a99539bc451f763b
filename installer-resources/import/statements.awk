# Returns the first words of a statement, up to the name of its object. The rest can contain a password.
function object_of(statement) {
  return match(statement, /^([A-Z]+ )+("[^"]*"|[^ ("';])+/) ? substr(statement, 1, RLENGTH) : "?"
}
