# shellcheck shell=bash
# Lets a slow part run only when its inputs have changed. .ci/passed holds, for each such part, the digest of the
# inputs with which it last passed.

readonly PASSED_FILE=.ci/passed
declare -A part_inputs

# inputs PART PATHSPEC...: the files on which the part mainly depends. Its own function counts too.
inputs() {
  part_inputs[$1]=$(printf '%s\n' "${@:2}")
}

# tests_tagged TAG: prints the test sources that have this JUnit tag, except the lab tests, which .ci/full runs.
tests_tagged() {
  git grep -l -F "@Tag(\"$1\")" -- src/test/java ':!*LabTest.java'
}

# inputs_digest PART: prints nothing if the part has no inputs. Fails if one of them matches no tracked file.
inputs_digest() {
  local pathspecs files
  [[ -v part_inputs[$1] ]] || return 0
  mapfile -t pathspecs <<<"${part_inputs[$1]}"
  files=$(git ls-files --error-unmatch -- "${pathspecs[@]}") || return
  { declare -f "part_$1" | tr -d '[:space:]' && git hash-object --stdin-paths <<<"$files" && echo "$files"; } |
    sha256sum | cut -c 1-16
}

# has_passed PART DIGEST
has_passed() {
  [ -n "$2" ] && grep -qsxF "$1 $2" "$PASSED_FILE"
}

# record_pass PART DIGEST
record_pass() {
  local others
  [ -n "$2" ] || return 0
  others=$(grep -sv "^$1 " "$PASSED_FILE") || true
  printf '%s\n' "$others" "$1 $2" | grep . | LC_ALL=C sort >"$PASSED_FILE"
}
