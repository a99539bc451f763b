# shellcheck shell=bash
# Runs the parts of .ci/run and .ci/full. A part is a line `part NAME DESCRIPTION` and a function part_NAME.
source .ci/lib/inputs.sh
source .ci/lib/records.sh

part_names=()
suite_names=()
declare -A part_descriptions digests
# Of the parts that this run has started.
declare -A results=() durations=()

part() {
  suite_names+=("$1")
  part_names+=("$1")
  part_descriptions[$1]=$2
}

# The same for a part that runs only when it is named.
extra_part() {
  part_names+=("$1")
  part_descriptions[$1]="(extra) $2"
}

list_parts() {
  local name
  for name in "${part_names[@]}"; do
    printf '  %-22s %s\n' "$name" "${part_descriptions[$name]}"
  done
}

require_known_parts() {
  local name unknown=()
  for name; do
    [[ -n $name && -v part_descriptions[$name] ]] || unknown+=("'$name'")
  done
  [ ${#unknown[@]} != 0 ] || return 0
  { echo "$0: unknown name: ${unknown[*]}. Choose from:" && list_parts; } >&2
  exit 2
}

# Do not call this inside `if` or `||`: there Bash would ignore the part's `set -e`.
run_part() {
  local part=$1 began=$SECONDS status
  printf '\n=== %s: %s (%s)\n' "$part" "${part_descriptions[$part]}" "$(date +%T)"
  record "$part" "${digests[$part]}" started 0
  set +e
  (
    set -e
    "part_$part"
  )
  status=$?
  set -e
  durations[$part]=$((SECONDS - began))
  list_inputs "$part"
  if [ "$status" != 0 ]; then
    results[$part]=FAILED
  elif [ "$(inputs_digest "$part")" != "${digests[$part]}" ]; then
    echo "The sources have changed since this run began, so the pass does not count." >&2
    results[$part]=OUTDATED
  else
    results[$part]=passed
  fi
  record "$part" "${digests[$part]}" "${results[$part]}" "${durations[$part]}"
}

has_failed() {
  [[ ${results[*]} =~ FAILED|OUTDATED ]]
}

# Lists the whole suite, and the extra parts that have a result.
print_table() {
  local name result seconds attempts total=0 passes=0 unsteady=()
  for name in "${part_names[@]}"; do
    attempts=$(bad_attempts "$name" "${digests[$name]}")
    if [[ -v results[$name] ]]; then
      result=${results[$name]} seconds=${durations[$name]}
    elif seconds=$(recorded_seconds "$name" "${digests[$name]}"); then
      result='passed earlier'
    elif [ -n "$attempts" ]; then
      result='no pass' seconds=0
    else
      result='not run' seconds=0
    fi
    [[ $result != passed* || -z $attempts ]] || unsteady+=("$name")
    if [[ " ${suite_names[*]} " == *" $name "* ]]; then
      [[ $result != passed* ]] || passes=$((passes + 1)) total=$((total + seconds))
    elif [ "$result" = 'not run' ]; then
      continue
    fi
    printf '%-14s %5d s  %s%s\n' "$result" "$seconds" "$name" "${attempts:+ ($attempts)}"
  done
  echo "$passes of ${#suite_names[@]} parts have passed with these sources, in $(((total + 30) / 60)) min."
  [ ${#unsteady[@]} = 0 ] ||
    echo "Passed, but not at every attempt with these sources: ${unsteady[*]}. The attempts are listed in $RECORDS."
}

print_test_totals() {
  awk -F '[:,]' '{ run += $2; failed += $4 + $6; skipped += $8 }
    END { if (NR) printf "%d passed, %d failed, %d skipped\n", run - failed - skipped, failed, skipped }' "$FUTAGO_CI_TOTALS"
}

# run_parts stop|continue [--all | --list | --status | NAME...]: runs parts and prints a table. The first argument says
# what happens after a part fails. Without another argument, a part is left out if it has passed with the same sources.
run_parts() {
  local after_failure=$1 name resumes=false
  shift
  case $#:$* in
    0:) resumes=true && set -- "${suite_names[@]}" ;;
    1:--all) set -- "${suite_names[@]}" ;;
    1:--status) set -- ;;
    1:--list | 1:--help | 1:-h)
      echo "Usage: $0 [--all | --status | NAME...]"
      list_parts
      return 0
      ;;
    *) require_known_parts "$@" ;;
  esac

  # Tests that need a display start their own.
  unset DISPLAY
  logs=$(mktemp -d)
  export FUTAGO_CI_TOTALS=$logs/totals
  : >"$FUTAGO_CI_TOTALS"
  list_inputs "${part_names[@]}"
  for name in "${part_names[@]}"; do
    digests[$name]=$(inputs_digest "$name")
  done
  for name; do
    ! $resumes || ! recorded_seconds "$name" "${digests[$name]}" >/dev/null || continue
    run_part "$name"
    [ "$after_failure" = continue ] || ! has_failed || break
  done

  printf '\n=== Summary of %s after %d min; logs are in %s\n' \
    "$(git describe --always --dirty)" $(((SECONDS + 30) / 60)) "$logs"
  print_table
  print_test_totals
  ! has_failed
}
