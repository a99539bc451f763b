# shellcheck shell=bash
# shellcheck disable=SC2154 # futago-import.sh and read_job set the variables.
# Loads the schemas of a source into a server in a sandbox, exactly as the move would, and reports every error.

readonly TRIAL_BYTES=$((128 * 1024 * 1024)) SHOWN_ERRORS=50

# As root, with the program's text in $program. A check installs nothing, but the sandbox needs the program as a file.
do_try() {
  read_job
  home=$(mktemp -d /run/futago-trial.XXXXXX) || exit
  trap 'rm -rf "$home"' EXIT
  printf '%s\n' "$program" >"$home/program" && chmod -R a+rX "$home" && install -d -m 700 -o postgres -g postgres "$work" || exit
  prepare_scratch "$mount"
  flock /run/futago-trial.lock bash --norc "$home/program" run_trial <<<"$job"
}

do_run_trial() {
  local directory=$work/trial
  read_job
  self=$0
  "${AS_POSTGRES[@]}" bash "$self" create_trial || exit
  [ ! -L "$directory" ] || directory=$mount/futago-scratch/trial
  run_in_sandbox "$directory" '' bash "$self" serve_trial "$directory" <<<"$(declare -p locales libraries)" >&2 &&
    "${AS_POSTGRES[@]}" bash "$self" load_trial <<<"$job"
  # After the resource agent has killed the trial, the data disk is about to be unmounted.
  (($? == 137)) || "${AS_POSTGRES[@]}" bash "$self" delete_trial
}

do_create_trial() {
  local directory
  delete_scratch "$work/trial" && directory=$(create_scratch "$work/trial" "$mount" "$TRIAL_BYTES") || exit
  (($(room_bytes "$directory") > TRIAL_BYTES)) || { delete_scratch "$work/trial"; fail_with disk-full "$directory"; }
}

do_delete_trial() {
  delete_scratch "$work/trial"
}

# serve_trial DIRECTORY: inside the sandbox. The server does not inherit the trial's lock.
do_serve_trial() {
  eval "$(cat)"
  scratch=$1
  cd "$scratch" && generate_locales && initdb -N -A trust -U postgres -E UTF8 --locale=C data >/dev/null || exit
  echo "shared_preload_libraries = '${libraries//\'/}'" >>data/postgresql.conf
  start_scratch_server "$port" 3>&- || { tail -n 3 log; exit 1; }
}

# try_database INDEX: from here on, an error in the target ends nothing.
# shellcheck disable=SC2317,SC2030 # The loader uses these functions and variables.
try_database() (
  index=$1 load_directory=$work/trial/$1
  mkdir "$load_directory" && dump_schema '' || exit
  target_script() { in_target psql -XAtqw --echo-errors --file=-; }
  target_restore() { run_pg_restore "$@" --jobs=1 --verbose || (($? == 1)); }
  load_objects true 2>"$load_directory/errors" >/dev/null || { tail -n 5 "$load_directory/errors" >&2; exit 1; }
  errors=$(awk -v most="$SHOWN_ERRORS" "$STATEMENTS_AWK $TRIAL_AWK" "$load_directory/errors") || exit
  [ -z "$errors" ] || { results schema-error "${targets[index]}" <<<"$errors"; exit; }
  expected=$(source_sql "$BEHAVIOR_SQL") && found=$(in_target sql "$BEHAVIOR_SQL" -v "hidden=$hidden_schemas") || exit
  printf '%s\n' "$expected" "$found" | sed -n 's/^binding\t//p' | sort | uniq -u | sed -n "1,${SHOWN_ERRORS}p" |
    results rebound "${targets[index]}"
)

do_load_trial() {
  local number trial_socket=$work/trial
  read_job
  prepare_credentials
  { await_floor "$trial_socket/" $$ && stop_scratch "$trial_socket"; } &>/dev/null 3>&- &
  # Only the subshell is killed with the server, so the credentials are still deleted.
  (
    cd "$trial_socket" && cluster_sql "$create_sql" -v "unfinished=$UNFINISHED_ROLE" || exit
    for number in "${!names[@]}"; do
      try_database "$number" || exit
    done
    result tried
  )
}
