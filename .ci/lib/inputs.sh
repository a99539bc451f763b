# shellcheck shell=bash
# Determines what the result of a part depends on: its definition, and the files that inputs.awk lists.

declare -A irrelevant_files=()

# ignores PART PATHSPEC...: files that cannot change the part's result, unless its tests refer to them.
ignores() {
  irrelevant_files[$1]=$(printf '%s\n' "${@:2}")
}

# test_runs PART: prints the arguments of each call of run_tests, without running anything. It prints nothing if the
# part does more than install, build and run tests.
test_runs() {
  local output
  output=$(
    exec 2>&1
    set +e
    for helper in trap build $(compgen -A function install_); do
      eval "$helper() { :; }"
    done
    # shellcheck disable=SC2034,SC2317 # The part calls these functions, and reads the variable.
    {
      build_release() { release=$1; }
      run_tests() { echo "run_tests $*"; }
    }
    # Any other program or redirection now gives an error message.
    # shellcheck disable=SC2123
    PATH=/nonexistent
    set -r
    "part_$1"
  ) || return 0
  grep -qv '^run_tests ' <<<"$output" || echo "${output//run_tests /}"
}

# describe_part PART: prints the lines about it that inputs.awk reads.
describe_part() {
  local pathspecs
  printf 'part\t%s\n' "$1"
  test_runs "$1" | awk '{
    patterns = "*Test,*Tests,Test*,*TestCase"
    for (i = 2; i <= NF; i++) if (sub(/^-Dtest=/, "", $i)) patterns = $i
    print "run\t" $1 "\t" patterns
  }'
  if [[ -v irrelevant_files[$1] ]]; then
    mapfile -t pathspecs <<<"${irrelevant_files[$1]}"
    working_tree ls-files -- "${pathspecs[@]}" | sed 's/^/ignored\t/'
  fi
}

# part_definition PART: prints the part's function, its test runs, and what the script defines for all parts.
part_definition() {
  declare -f "part_$1"
  test_runs "$1"
  sed -E '/^part_\w+\(\) \{$/,/^\}$/d; /^((extra_)?part |#|$)/d' "$0"
}

# Runs Git with an index of its own, which includes uncommitted files.
working_tree() {
  GIT_INDEX_FILE=${logs:?}/index git -c core.quotePath=false "$@"
}

# list_inputs PART...: writes the names, modes and hashes of each part's files to $logs/inputs/PART.
list_inputs() {
  local name
  working_tree add --all
  mkdir -p "$logs/inputs"
  {
    working_tree ls-files --stage | sed 's/^/file\t/'
    for name; do
      describe_part "$name"
    done
  } | awk -v directory="$logs/inputs" -f .ci/lib/inputs.awk
}

# inputs_digest PART: summarizes the definition, and the files as list_inputs last saw them.
inputs_digest() {
  part_definition "$1" | cat - "$logs/inputs/$1" | sha256sum | cut -c 1-16
}
