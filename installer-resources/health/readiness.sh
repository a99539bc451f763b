# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Warns if this node could not serve the database after a failover or restart. The active node checks the
# configuration and lists what the database requires. Both nodes check themselves against that list.

readonly CONFIGURATION_WARNINGS=$RUN_DIRECTORY/configuration.warnings
readonly READINESS_WARNINGS=$RUN_DIRECTORY/readiness.warnings
readonly REQUIREMENTS=$RUN_DIRECTORY/requirements
readonly CONFIGURATION_CHECKED=$RUN_DIRECTORY/configuration.checked
readonly CONFIGURATION_FILES=(postgresql.conf postgresql.auto.conf pg_hba.conf server.crt server.key)
# Everything else, such as a new extension or a removed package, is found at this interval.
readonly READINESS_SECONDS=120
# Each database needs a login, so with more than this many, the interval grows in proportion.
readonly DATABASES_PER_INTERVAL=8 MOST_INTERVALS=15
# The standby looks for a new list this often. A check that has found something is repeated as often.
readonly FETCH_SECONDS=20
# A private attribute reaches the peer without changing the CIB.
readonly REQUIREMENTS_ATTRIBUTE=futago-requirements
readonly MAX_READINESS_WARNINGS=5

# Arguments: the name of a script, its further arguments. Prints its output, and fails unless that is complete.
run_as_postgres() {
  local output
  output=$(
    unset HOME
    nice setpriv --reuid=postgres --regid=postgres --init-groups timeout -k 1 90 \
      sh -c "$(<"${0%/*}/$1.sh")" futago "${PSQL%/*}" "${@:2}"
  ) && [[ $'\n'$output == *$'\n'end ]] && printf %s "${output%end}"
}

attribute() {
  timeout -s KILL 10 attrd_updater --name "$REQUIREMENTS_ATTRIBUTE" "$@" 2>/dev/null
}

# The status file shows the present. A file from the future must not start a check every second.
configuration_has_changed() {
  local name
  for name in "${CONFIGURATION_FILES[@]}"; do
    [[ ! $MOUNT/data/$name -nt $CONFIGURATION_CHECKED || $MOUNT/data/$name -nt $STATUS ]] || return 0
  done
  return 1
}

# Reads the output of list-requirements.
configuration_warnings() {
  local kind name line message invalid=
  while IFS='|' read -r kind name line message; do
    name=${name//[[:cntrl:]]/ } message=${message//[[:cntrl:]]/ }
    if [ "$kind" = error ]; then
      are_numbers "$line" || line='?'
      warn configuration today "${name:0:300}" "$line" "${message:0:300}"
      return
    elif [ "$kind" = fallback ]; then
      message=${message:0:300} line=${line//[[:cntrl:]]/ }
      warn fallback today "${name:0:300}" "${message:--}" "${line:0:300}"
    elif [ "$kind" = unchecked ]; then
      warn unchecked today "${name:0:300}"
    elif [ "$kind" = invalid ]; then
      invalid+=${invalid:+, }$name
    fi
  done
  [ -z "$invalid" ] || warn invalid-index today "${invalid:0:300}"
}

# A check that fails, or that cannot read the databases, leaves the last list in place.
list_requirements() {
  local list soundness=sound
  touch "$CONFIGURATION_CHECKED"
  run_as_postgres keep-settings "$MOUNT/data" files
  # Each login that waits for a lock occupies a connection slot.
  [[ $(<"$STATUS") != *'server busy-'* ]] || return 1
  list=$(run_as_postgres list-requirements "$MOUNT/data" "$MOUNT" "$VIRTUAL_IP") || return 1
  configuration_warnings <<<"$list" | replace_file "$CONFIGURATION_WARNINGS"
  [[ $list != *error\|* ]] || soundness=unsound
  [[ $list == no-login* ]] || run_as_postgres keep-settings "$MOUNT/data" "$soundness"
  if [[ $list == program\|* ]] || [[ $list == *$'\n'program\|* && ! -s $REQUIREMENTS ]]; then
    replace_file "$REQUIREMENTS" <<<"$list"
  fi
  [ ! -s "$REQUIREMENTS" ] || attribute --private --update "$(gzip -n <"$REQUIREMENTS" | base64 -w 0)"
  [[ $list != no-login* ]]
}

# Fails unless the peer has published a list that differs from the last one.
fetch_requirements() {
  local list
  [[ $(attribute --query --all) =~ value=\"([0-9A-Za-z+/=]+)\" ]] || return 1
  [ "${BASH_REMATCH[1]}" != "$fetched" ] || return 1
  fetched=${BASH_REMATCH[1]}
  list=$(base64 -d <<<"$fetched" | gzip -dc) && replace_file "$REQUIREMENTS" <<<"$list"
}

# Argument: a pattern for the kinds of requirement that do not apply to this node.
check_requirements() {
  local unmet kind name value
  [ -s "$REQUIREMENTS" ] && unmet=$(grep -Ev "^($1)\|" "$REQUIREMENTS" | run_as_postgres unmet-requirements) || return 0
  while IFS='|' read -r kind name value; do
    name=${name//[[:cntrl:]]/ } value=${value//[[:cntrl:]]/ }
    value=${value:0:300}
    [[ ! $kind =~ ^[a-z]+$ ]] || warn "unmet-$kind" today "$NODE" "${name:0:300}" "${value:--}"
  done <<<"$unmet" | head -n "$MAX_READINESS_WARNINGS" | replace_file "$READINESS_WARNINGS"
}

# Sets intervals.
count_intervals() {
  local databases=("$MOUNT"/data/base/*)
  intervals=$((1 + ${#databases[@]} / DATABASES_PER_INTERVAL))
  ((intervals <= MOST_INTERVALS)) || intervals=$MOST_INTERVALS
}

# Runs in the background, so that a hanging disk does not hold up the client check.
watch_readiness() {
  local next_check=0 next_fetch=0 was_active='' fetched='' failures=0 intervals
  while pause 1; do
    observe_node
    if [ "$active" != "$was_active" ]; then
      # A failover needs the CPU.
      [ -z "$was_active" ] || next_check=$((uptime + FETCH_SECONDS)) next_fetch=$((uptime + FETCH_SECONDS))
      was_active=$active fetched='' failures=0
      : >"$CONFIGURATION_WARNINGS"
      : >"$READINESS_WARNINGS"
      : >"$CONFIGURATION_CHECKED"
      $active || attribute --private --delete
    fi
    if $active; then
      ((uptime >= next_check)) || configuration_has_changed || continue
      count_intervals
      next_check=$((uptime + intervals * READINESS_SECONDS))
      # The server might still be starting.
      list_requirements || ((++failures > 3)) || next_check=$((uptime + FETCH_SECONDS))
      check_requirements 'port|unreplicated'
      [ ! -s "$CONFIGURATION_WARNINGS" ] && [ ! -s "$READINESS_WARNINGS" ] || next_check=$((uptime + intervals * FETCH_SECONDS))
    elif ((uptime >= next_fetch)); then
      next_fetch=$((uptime + FETCH_SECONDS))
      fetch_requirements || ((uptime >= next_check)) || [ -s "$READINESS_WARNINGS" ] || continue
      next_check=$((uptime + READINESS_SECONDS))
      check_requirements none
    fi
  done
}
