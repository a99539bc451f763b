# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Reduces the findings to their causes. One that another explains is not reported, but becomes a detail of that one.

# A node that is back still has to reconnect, and to get its place in the witness's record.
readonly AFTER_EFFECT_SECONDS=$((3 * MINUTE))

# By problem, the lines for the findings that it explains.
declare -gA details=()

is_present() {
  [[ ${findings[$1]:-0} != 0* ]]
}

bears_on_redundancy() {
  [[ $1 =~ ^((node|cluster|replication|witness|network|fencing):|monitoring:pacemaker-) && $1 != cluster:fallback ]] && ! is_event "$1"
}

# Argument: the findings of the check "cluster". Sets has_redundancy, for which the scheduler must have said yes.
judge_redundancy() {
  local name
  has_redundancy=false
  [[ $1 == *"cluster:takeover$TAB$NO_ACTION$TAB"* ]] || return 0
  for name in "${!findings[@]}"; do
    ! is_present "$name" || ! bears_on_redundancy "$name" || return 0
  done
  has_redundancy=true
}

has_effects() {
  ! is_present "$1" || return 0
  [[ -n ${findings[$1]:-} && ${ledger[$1]:-closed} != closed* ]] || return 1
  select_problem "$1"
  ((changed == 0 || now - changed < AFTER_EFFECT_SECONDS))
}

# Sets cause_by_effect.
find_causes() {
  local entry cause name
  for entry in "${CONSEQUENCES[@]}"; do
    cause=${entry%% *}
    has_effects "$cause" || continue
    for name in "${!findings[@]}"; do
      if is_present "$name" && [[ $name =~ ^(${entry#* })$ ]] && { [ "$name" != database:access ] || is_present "$cause"; }; then
        cause_by_effect[$name]=${cause_by_effect[$name]:-$cause}
      fi
    done
  done
}

# An outage stays a problem of its own, which is never muted or held back. It takes over the words of its cause.
merge_outage_with_cause() {
  local cause=${cause_by_effect[database:access]:-}
  [ -n "$cause" ] || return 0
  select_finding database:access
  findings[database:access]=$URGENT$TAB$found_since$TAB${findings[$cause]#*"$TAB"*"$TAB"}
  cause_by_effect[$cause]=database:access
  unset "cause_by_effect[database:access]" "findings[$cause]"
}

reduce_to_causes() {
  local -A cause_by_effect=()
  local name root
  # While clients are served, this node has no reason to take over.
  [ "$access" = unknown ] || is_present database:access || ! is_present cluster:survivor || unset "findings[cluster:survivor]"
  find_causes
  merge_outage_with_cause
  for name in "${!cause_by_effect[@]}"; do
    is_present "$name" || continue
    root=$name
    while [ -n "${cause_by_effect[$root]:-}" ]; do root=${cause_by_effect[$root]}; done
    select_finding "$name"
    # Both nodes might have found the same.
    if [[ ${findings[$root]:-} != *"$TAB${findings[$name]#*"$TAB"*"$TAB"}" ]]; then
      details[$root]+=$'\n'$(say "alerts.detail" "$(say "$found_key" "${found_values[@]}")")
    fi
    unset "findings[$name]"
  done
}
