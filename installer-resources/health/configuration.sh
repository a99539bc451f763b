# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Warns of a configuration that PostgreSQL would not start with, because the next failover would end in an outage.

readonly CONFIGURATION_WARNINGS=$RUN_DIRECTORY/configuration.warnings
readonly CONFIGURATION_CHECKED=$RUN_DIRECTORY/configuration.checked
readonly CONFIGURATION_FILES=(postgresql.conf postgresql.auto.conf pg_hba.conf server.crt server.key)
# Included files, libraries and certificates in other places are found at this interval.
readonly CONFIGURATION_SECONDS=120

configuration_has_changed() {
  local name
  for name in "${CONFIGURATION_FILES[@]}"; do
    [[ ! $MOUNT/data/$name -nt $CONFIGURATION_CHECKED ]] || return 0
  done
  return 1
}

# A check that fails leaves the last result in place.
check_configuration() {
  local errors file line message
  touch "$CONFIGURATION_CHECKED"
  errors=$(setpriv --reuid=postgres --regid=postgres --init-groups timeout -k 1 60 \
    sh -c "$(<"${0%/*}/configuration-errors.sh")" futago "${PSQL%/*}" "$MOUNT/data") || return 0
  errors=${errors%%$'\n'*}
  IFS='|' read -r _ file line message <<<"${errors//[[:cntrl:]]/ }"
  are_numbers "$line" || line='?'
  {
    [ -z "$errors" ] || warn configuration today "${file:0:300}" "$line" "${message:0:300}"
  } >"$CONFIGURATION_WARNINGS.new" && mv "$CONFIGURATION_WARNINGS.new" "$CONFIGURATION_WARNINGS"
}

# Runs in the background, so that a hanging disk does not hold up the client check.
watch_configuration() {
  local next_check=0
  while pause 1 || true; do
    read_uptime
    if ! data_is_mounted; then
      next_check=0
      : >"$CONFIGURATION_WARNINGS"
    elif ((uptime >= next_check)) || configuration_has_changed; then
      next_check=$((uptime + CONFIGURATION_SECONDS))
      check_configuration
    fi
  done
}
