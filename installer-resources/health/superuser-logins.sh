# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Keeps every superuser, and no other role, in the group that pg_hba.conf rejects from the network.

# Empty if superusers can log in over the network.
readonly SUPERUSER_GROUP='{{superuserGroup}}'
readonly GROUP_CHECK_SECONDS=5
readonly GROUP_IS_CURRENT="NOT EXISTS (SELECT FROM pg_roles WHERE rolname <> '$SUPERUSER_GROUP'
  AND rolsuper <> (oid IN (SELECT member FROM pg_auth_members WHERE roleid = to_regrole('$SUPERUSER_GROUP'))))"

# The uptime of the next update; empty if none is due.
next_group_update=0

print_own_addresses() {
  local own
  ip -o address show | while read -r _ _ _ own _; do printf '%s,' "${own%/*}"; done
}

# A client might have logged in before its role joined the group, so its session is ended.
update_superuser_group() {
  local addresses
  addresses=$(print_own_addresses)
  [ -n "$addresses" ] || return
  {
    cat <<'SQL'
{{synchronization}};
SQL
    cat <<SQL
WITH RECURSIVE rejected (role) AS (
  SELECT to_regrole('$SUPERUSER_GROUP')::oid UNION SELECT member FROM pg_auth_members, rejected WHERE roleid = role
)
SELECT format('Ended a network session of the superuser %I from %s', usename, host(client_addr))
FROM pg_stat_activity
WHERE CASE WHEN usesysid IN (TABLE rejected) AND client_addr <> ALL ('{${addresses%,}}')
  THEN pg_terminate_backend(pid) END \\g (format=unaligned tuples_only=on)
SQL
  } | as_superuser
}

# The check's own session tells cheaply whether there is work. Without an answer, the group is updated anyway.
# A further update follows each change, to end a login that was under way, and each start as the active node.
check_superuser_group() {
  [ -n "$SUPERUSER_GROUP" ] || return 0
  $active || { next_group_update=0 && return; }
  if [ -z "$session_pid" ]; then
    columns=()
  elif ! ask superusers "$GROUP_IS_CURRENT"; then
    close_session
  fi
  case ${columns[0]:-} in
    f) next_group_update=$((uptime + GROUP_CHECK_SECONDS)) ;;
    t)
      [ -n "$next_group_update" ] && ((uptime >= next_group_update)) || return 0
      next_group_update=
      ;;
    *)
      ((uptime >= ${next_group_update:-0})) || return 0
      next_group_update=$((uptime + GROUP_CHECK_SECONDS))
      ;;
  esac
  # A lock in the database must not hold up the client check. That check also reports a server that is down.
  if flock --nonblock 9 && "${PSQL%/*}/pg_isready" -q -h /var/run/postgresql -p "$PORT" -U postgres -d postgres; then
    update_superuser_group || pause "$GROUP_CHECK_SECONDS"
  fi 9>"$RUN_DIRECTORY/superusers.lock" &
}
