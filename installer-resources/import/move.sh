# shellcheck shell=bash
# The move: after the comparison, one transaction gives the roles their logins and the databases their names.

readonly LOGIN_ROLE=futago_verify REOPEN_TIMEOUT_SECONDS=240

work_move() {
  open_record || abort disk-full "$mount"
  create_databases
  copy_databases
  result moved "$elapsed" >>"$status/proof"
  store proof <"$status/proof" || abort disk-full "$mount"
  commit
}

watch_move() {
  watch_copy "$1"
}

# is_empty DATABASE: fails also if it cannot tell.
is_empty() {
  [ "$(on_cluster "$1" sql "$IS_EMPTY_SQL")" = t ]
}

commit() {
  local index identities='' exists
  for index in "${!names[@]}"; do
    exists=$(step commit '' cluster_sql "SELECT count(*) FROM pg_database WHERE datname = :'name'" \
      -v "name=${targets[index]}") || exit
    [ "$exists" = 0 ] || is_empty "${targets[index]}" || abort holds-data "${targets[index]}"
    identities+=$(step commit '' cluster_sql "SELECT oid || ' ' || md5(convert_to(:'name', 'UTF8')) FROM pg_database
      WHERE datname = '${copies[index]}'" -v "name=${targets[index]}")$'\n' || exit
  done
  step commit '' cluster_sql "SELECT format('ALTER ROLE %I PASSWORD %L;', rolname, rolpassword) FROM pg_authid
    WHERE rolname = :'name'" -v "name=$default_owner" | store previous-password.sql || abort disk-full "$mount"
  printf %s "$identities" | store identities || abort disk-full "$mount"
  touch "$status/committing"
  # A database cannot be renamed while it has sessions.
  while pause 0.5; do
    for position in "${!names[@]}"; do
      cluster_sql "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname IN (:'name', '${copies[position]}')
        AND EXISTS (SELECT FROM pg_database WHERE datname = '${copies[position]}')" -v "name=${targets[position]}" &>/dev/null
    done
  done &
  step commit '' cluster_sql "BEGIN; SET synchronous_commit = on; $settings_sql $password_sql $rename_sql COMMIT;" \
    -v VERBOSITY=terse
}

# Once the commit might have happened, only the cluster can tell whether the source may accept writes again. A session
# that cannot be ended might still be committing.
end_move() {
  local committed=1
  if [ ! -e "$status/committing" ]; then
    end_own_sessions
  elif is_mounted && end_own_sessions; then
    is_committed "$records/current"
    committed=$?
  else
    committed=2
  fi
  case $committed in
    0)
      forget_reopening
      accept_md5_passwords
      rm -f "$status/failure"
      touch "$status/succeeded"
      ;;
    1)
      [ ! -e "$status/source-changed" ] || keep_reopening_source
      is_mounted && drop_unfinished && [ ! -e "$records/current/reopen.sql" ] && rm -rf "$records/current"
      ;;
  esac
}

# The source might be restarting. A tunnel through Futago does not come back.
keep_reopening_source() {
  local end=$((SECONDS + REOPEN_TIMEOUT_SECONDS))
  until reopen_source "$maintenance_database" "$reopen_sql"; do
    if $is_canceled || ((SECONDS >= end)) || [[ ${source_environment[*]} == *PGHOSTADDR=* ]]; then
      report_not_reopened
      return
    fi
    pause 3
  done
}

# The method md5 uses SCRAM for the roles that have a SCRAM password. "futago apply" keeps this choice.
accept_md5_passwords() {
  local rules=$data/pg_hba.conf count
  count=$(cluster_sql "SELECT count(*) FROM pg_authid WHERE rolcanlogin AND rolpassword LIKE 'md5%'") || return
  [ "$count" != 0 ] || return 0
  sed -E '/# futago clients begin/,/# futago clients end/s/^(host(ssl)? +all +all +[^ ]+ +)scram-sha-256$/\1md5/' \
    "$rules" >"$rules.new" && sync -d "$rules.new" || return
  [ -e "$records/current/previous-pg_hba.conf" ] || store previous-pg_hba.conf <"$rules" || return
  mv "$rules.new" "$rules" && sync -d "$data" && cluster_sql 'SELECT pg_reload_conf()' >/dev/null
}

# Drops the empty databases that were replaced. A client might have written to one at the last moment.
drop_replaced() {
  local replaced name
  replaced=$(cluster_sql "SELECT datname FROM pg_database WHERE datname ~ '^futago_replaced_[0-9]+\$'") || return
  for name in $replaced; do
    if is_empty "$name"; then cluster_sql "DROP DATABASE $name WITH (FORCE)"; else result replaced-kept "$name"; fi || return
  done
}

# Repeats what follows the commit, because the node might have failed in between, and prints the proof.
do_conclude() {
  is_committed "$records/current" || fail_with no-database
  forget_reopening && accept_md5_passwords && drop_replaced && cat "$records/current/proof"
}

drop_login_role() {
  cluster_sql "SELECT format('DROP OWNED BY %1\$I; DROP ROLE %1\$I', rolname) FROM pg_roles
    WHERE rolname = '$LOGIN_ROLE' \\gexec"
}

# The role expires, in case Futago is interrupted. password_sql sets its password.
do_create_login() {
  local name
  read_job
  drop_login_role && cluster_sql "SELECT format('CREATE ROLE $LOGIN_ROLE LOGIN VALID UNTIL %L', now() + '15 min') \\gexec
    $password_sql" -v VERBOSITY=terse || exit
  for name in "${targets[@]}"; do
    cluster_sql "SELECT format('GRANT CONNECT ON DATABASE %I TO $LOGIN_ROLE', :'name')
      WHERE NOT has_database_privilege('$LOGIN_ROLE', :'name', 'CONNECT') \\gexec" -v "name=$name" || exit
  done
}

# Runs on the standby, as any client would.
do_log_in() {
  local name
  read_job
  source_password=$login_password
  source_environment=("PGHOST=$virtual_ip" "PGPORT=$port" "PGUSER=$LOGIN_ROLE")
  prepare_credentials
  for name in "${targets[@]}"; do
    if as_client "$name" sql 'SELECT count(*) FROM pg_catalog.pg_class' >/dev/null 2>"$credentials/errors"; then
      result logged-in "$name" "$virtual_ip"
    # The database has kept the connection limit of its source.
    elif ! grep -q 'too many connections for database' "$credentials/errors"; then
      fail_with login "$name" "$(summary_of "$credentials/errors")"
    fi
  done
}

do_drop_login() {
  drop_login_role
}

do_finish() {
  ! is_mounted || close_record || exit
  delete_local_files
}
