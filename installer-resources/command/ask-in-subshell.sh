# shellcheck shell=sh disable=SC2154
# Runs a probe in a subshell. A boundary line follows its output, and another follows its error output.
# Arguments: the probe's name, its script.
futago_ask() {
  (eval "$2") </dev/null
  printf '\n%s %s %s\n' "$futago_boundary" "$?" "$1"
  printf '%s %s\n' "$futago_boundary" "$1" >&2
}
echo "$futago_boundary"
