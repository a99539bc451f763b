# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# How the node programs report to Futago; see NodeResult.java. A code never changes its meaning.

# result CODE [VALUE...]: one line on standard output, with tabs between the values.
result() {
  local IFS=$'\t'
  local values=("${@//[[:cntrl:]]/ }")
  printf 'result: %s\n' "${values[*]}"
}

# results CODE...: a result for each line of standard input, whose fields have tabs between them.
results() {
  local fields
  while IFS=$'\t' read -r -a fields; do result "$@" "${fields[@]}"; done
}
