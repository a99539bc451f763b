# shellcheck shell=bash
# shellcheck disable=SC2154 # The other parts of the agent set the variables.
# Written by Futago, the same on both nodes. To undo: futago remove.
# A setting that prevents the start must not cause an outage; see fall-back.sh.

# PostgreSQL names the errors in pg_hba.conf only once its settings work.
readonly FALLBACK_ROUNDS=2

fall_back() {
  as_postgres 120 sh "$PARTS/fall-back.sh" "$PROGRAMS" "$DATA" "$@" >&2
}

# Also after a power cut between the change and the start.
keep_fallback() {
  [ ! -e "$DATA/futago-fallback.new" ] || fall_back keep
  return 0
}

start_or_fall_back() {
  local round
  start_or_roll_back && keep_fallback && return
  for ((round = 0; round < FALLBACK_ROUNDS; round++)); do
    [ -s "$START_LOG" ] || break
    fall_back apply "$START_LOG" || break
    echo "PostgreSQL does not start with its configuration: trying the settings that it last ran with" >&2
    start_server && keep_fallback && return
  done
  fall_back undo
  return 1
}
