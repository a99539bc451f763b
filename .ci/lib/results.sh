# shellcheck shell=bash
# Checks Surefire's results.

# check_test_results LOG REPORTS: fails if no test ran, or if one was skipped.
# Adds Surefire's totals to the file $FUTAGO_CI_TOTALS.
check_test_results() {
  local totals
  totals=$(grep -aoE 'Tests run: [0-9]+, .*Skipped: [0-9]+$' "$1" | tail -n 1) || true
  if [[ $totals != "Tests run: "[1-9]* ]]; then
    echo "No test ran. Check the group and the test names." >&2
    return 1
  fi
  echo "$totals" >>"${FUTAGO_CI_TOTALS:-/dev/null}"
  if [ "${totals##* }" != 0 ]; then
    { echo "These tests were skipped. Install what they need:" && skipped_tests "$2"; } >&2
    return 1
  fi
}

# skipped_tests REPORTS: prints Class#method for each skipped test.
skipped_tests() {
  awk -F '"' '/<testcase / { method = $2; class = $4; sub(/[([{].*/, "", method); sub(/.*\./, "", class) }
    /<skipped/ { print class "#" method }' "$1"/TEST-*.xml
}

# print_failed_tests REPORTS: prints the stack traces of failed tests.
print_failed_tests() {
  awk '/<testcase / { test = $0 } /<(failure|error)[ >]/ { print test; left = 30 }
    left > 0 { print; left-- } /<\/(failure|error)>/ { left = 0 }' "$1"/TEST-*.xml 2>/dev/null || true
}
