# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# The ledger has one record per problem. docs/dev/formats.md describes the file "problems".
#
#   closed -> pending -> open <-> recovering -> closed
#
# A pending problem has been seen but not reported. A recovering one is gone, but that has not been reported.

readonly LEDGER_HEADER='futago-alert 2'
readonly PROBLEM_PATTERN='^[a-z]+:[A-Za-z0-9._-]+$'
declare -gA ledger=()

# The fields of the selected record:
#   version    counts the messages about the problem; the node with the higher version knows better
#   began      when the problem began
#   severity, key, text   what was last reported
#   remind_at  when a reminder is due
#   hot_until  moves into the future with every occurrence that counts, which detects flapping
#   state, and changed: since when the problem has been gone, different from what was reported, or closed by the peer
select_problem() {
  problem=$1
  IFS=$TAB read -r state changed version began severity remind_at hot_until key text \
    <<<"${ledger[$problem]:-closed${TAB}0${TAB}0${TAB}0${TAB}0${TAB}0${TAB}0$TAB-$TAB-}"
  # The clock might have been set back.
  ((changed <= now)) || changed=$now
  ((began <= now)) || began=$now
}

store_problem() {
  local IFS=$TAB fields=("$state" "$changed" "$version" "$began" "$severity" "$remind_at" "$hot_until" "$key" "$text")
  ledger[$problem]="${fields[*]}"
}

# Arguments: a problem, the rest of its line.
is_record() {
  local pattern="^(closed|pending|open|recovering)($TAB(0|[1-9][0-9]{0,11})){6}${TAB}[a-z.-]+$TAB"
  [[ $1 =~ $PROBLEM_PATTERN && $2 =~ $pattern ]]
}

load_ledger() {
  local name record
  ledger=()
  [ -s problems ] || return 0
  while IFS=$TAB read -r name record; do
    ! is_record "$name" "$record" || ledger[$name]=$record
  done <problems
}

save_ledger() {
  local name lines=$LEDGER_HEADER
  for name in "${!ledger[@]}"; do
    lines+=$'\n'$name$TAB${ledger[$name]}
  done
  [ ! -s problems ] || [ "$lines" != "$(<problems)" ] || return 0
  write_file problems "$lines"
  save_state
}

# Prints the records for the peer. They leave out the timers, so that they change only with a message.
print_reported_problems() {
  local name
  for name in "${!ledger[@]}"; do
    select_problem "$name"
    ((version > 0)) || continue
    case $state in
      open | recovering) state=open ;;
      *) state=closed began=0 hot_until=0 ;;
    esac
    printf 'record\t%s\t%s\t0\t%s\t%s\t%s\t%s\t%s\t%s\t%s\n' \
      "$name" "$state" "$version" "$began" "$severity" "$remind_at" "$hot_until" "$key" "$text"
  done
}

# Arguments: a problem, the peer's record. Succeeds if that record is newer and has replaced this node's.
adopt_record() {
  local peer_version own_hot_until
  is_record "$1" "$2" || return 1
  IFS=$TAB read -r _ _ peer_version _ <<<"$2"
  select_problem "$1"
  ((peer_version > version)) || return 1
  own_hot_until=$hot_until
  ledger[$1]=$2
  select_problem "$1"
  [ "$state" != closed ] || changed=$now
  ((hot_until > own_hot_until)) || hot_until=$own_hot_until
  store_problem
}
