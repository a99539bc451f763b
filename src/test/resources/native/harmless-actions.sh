#!/bin/bash
# What an owner might do to a database server. HarmlessAction.java lists the actions.
# Arguments: do or undo, the action, and whether this host was the active one when the action began.
# Each host runs this. A statement or an edit of the data directory takes effect only where that is mounted.
set -eu
was_active=$3
DATA=/mnt/pgsql-data/data SAVED=/mnt/switch/saved
LIBRARIES=/usr/lib/postgresql/15/lib SHARE=/usr/share/postgresql/15
cd /

is_active() { [ -e "$DATA/PG_VERSION" ]; }
as_postgres() { setpriv --reuid=postgres --regid=postgres --init-groups "$@"; }
detached() { setsid -f "$@" </dev/null >/dev/null 2>&1; }
reload() { ! is_active || kill -HUP "$(head -n 1 "$DATA/postmaster.pid")"; }

# Arguments: the database, then one statement each.
sql() {
  local statement
  is_active || return 0
  for statement in "${@:2}"; do
    PGOPTIONS='-c default_transaction_read_only=off' as_postgres psql -Xq -v ON_ERROR_STOP=1 -d "$1" -c "$statement"
  done
}

configure() {
  ! is_active || printf '%s\n' "$@" >>"$DATA/postgresql.conf"
  reload
}

first_rule() {
  ! is_active || sed -i "1i $1" "$DATA/pg_hba.conf"
  reload
}

# Argument: the rules of an input chain.
firewall() {
  nft "add table inet owner; add chain inet owner input { type filter hook input priority 0; }"
  nft "add rule inet owner input $1"
}

only_on_standby() { $was_active || "$@"; }
only_on_active() { ! $was_active || "$@"; }
hide() { mv "$1" "$1.hidden"; }
unhide() { [ ! -e "$1.hidden" ] || mv "$1.hidden" "$1"; }

do_no_login_shell() { usermod -s /usr/sbin/nologin postgres; }
undo_no_login_shell() { usermod -s /bin/bash postgres; }

do_account_locked() { passwd -q -l postgres && chage -E 0 postgres; }
undo_account_locked() { chage -E -1 postgres; }

do_su_restricted() { sed -i '1i auth required pam_deny.so' /etc/pam.d/{su,runuser}; }
undo_su_restricted() { sed -i 1d /etc/pam.d/{su,runuser}; }

do_home_closed() { chown root ~postgres && chmod 700 ~postgres; }
undo_home_closed() { chown postgres ~postgres && chmod 755 ~postgres; }

do_psqlrc() { printf '%s\n' '\timing on' '\set AUTOCOMMIT off' '\q' >/etc/postgresql-common/psqlrc; }
undo_psqlrc() { rm /etc/postgresql-common/psqlrc; }

do_hidden_processes() { mount -o remount,hidepid=2 /proc; }
undo_hidden_processes() { mount -o remount,hidepid=0 /proc; }

do_full_host_name() { hostname "$(hostname).example.co.jp"; }
undo_full_host_name() { hostname "$(uname -n | cut -d . -f 1)"; }

do_ping_blocked_on_active() { only_on_active firewall 'ip protocol icmp drop'; }
do_ping_blocked_on_standby() { only_on_standby firewall 'ip protocol icmp drop'; }
do_port_only_for_clients() { firewall 'iif eth0 tcp dport 5432 ip saddr != 192.168.137.1 drop'; }

do_local_passwords() { first_rule 'local all all scram-sha-256'; }
do_local_logins_rejected() { first_rule 'local all postgres reject'; }
do_monitor_role_rejected() { first_rule 'host all futago_monitor all reject'; }
do_monitor_role_needs_kerberos() { first_rule 'host all futago_monitor all gss'; }

do_socket_deleted() { rm -f /run/postgresql/.s.PGSQL.5432; }

do_template_dropped() { sql postgres 'ALTER DATABASE template1 IS_TEMPLATE false' 'DROP DATABASE template1'; }
undo_template_dropped() { sql postgres 'CREATE DATABASE template1 TEMPLATE template0 IS_TEMPLATE true'; }

do_maintenance_database_closed() { sql app 'ALTER DATABASE postgres ALLOW_CONNECTIONS false'; }
undo_maintenance_database_closed() { sql app 'ALTER DATABASE postgres ALLOW_CONNECTIONS true'; }

do_maintenance_database_read_only() { sql app 'ALTER DATABASE postgres SET default_transaction_read_only = on'; }
undo_maintenance_database_read_only() { sql app 'ALTER DATABASE postgres RESET ALL'; }

do_read_only_except_application() {
  sql app 'ALTER ROLE app SET default_transaction_read_only = off'
  configure 'default_transaction_read_only = on'
}
undo_read_only_except_application() { sql app 'ALTER ROLE app RESET ALL'; }

do_statistics_revoked() { sql postgres 'REVOKE SELECT ON pg_stat_database, pg_stat_activity, pg_settings FROM PUBLIC'; }
undo_statistics_revoked() { sql postgres 'GRANT SELECT ON pg_stat_database, pg_stat_activity, pg_settings TO PUBLIC'; }

do_database_list_revoked() { sql postgres 'REVOKE SELECT ON pg_database FROM PUBLIC'; }
undo_database_list_revoked() { sql postgres 'GRANT SELECT ON pg_database TO PUBLIC'; }

do_logical_messages_revoked() {
  sql postgres 'REVOKE ALL ON FUNCTION pg_logical_emit_message(boolean, text, text) FROM PUBLIC'
}
undo_logical_messages_revoked() {
  sql postgres 'GRANT ALL ON FUNCTION pg_logical_emit_message(boolean, text, text) TO PUBLIC'
}

do_public_privileges_revoked() { sql postgres 'REVOKE ALL ON DATABASE postgres FROM PUBLIC' 'REVOKE ALL ON SCHEMA public FROM PUBLIC'; }
undo_public_privileges_revoked() { sql postgres 'GRANT CONNECT, TEMP ON DATABASE postgres TO PUBLIC'; }

do_short_timeouts() {
  configure "statement_timeout = '500ms'" "idle_session_timeout = '500ms'" "lock_timeout = '100ms'" \
    "idle_in_transaction_session_timeout = '500ms'" "authentication_timeout = '2s'"
}

do_audit_logging() { configure 'log_connections = on' 'log_disconnections = on' "log_statement = 'all'" 'log_hostname = on'; }

do_sessions_terminated() {
  local round
  for round in 1 2 3; do
    sql app "SELECT $round, pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'futago_monitor'" 'SELECT pg_sleep(2)'
  done
}

do_statistics_reset() { sql app 'SELECT pg_stat_reset()' "SELECT pg_stat_reset_shared('bgwriter')" 'SELECT pg_rotate_logfile()'; }
do_vacuum_everything() { ! is_active || as_postgres vacuumdb -q --all --full --freeze --analyze; }
do_reindex_catalogs() { sql postgres 'REINDEX SYSTEM postgres' && sql app 'REINDEX DATABASE CONCURRENTLY app'; }
do_dump_everything() { ! is_active || as_postgres pg_dumpall >/dev/null; }
do_base_backup() { ! is_active || as_postgres pg_basebackup -D - -F tar -X none -c fast >/dev/null; }

do_vacuum_behind_open_transaction() {
  is_active || return 0
  detached runuser -u postgres -- psql -X -d app -c 'BEGIN' -c 'SELECT count(*) FROM pg_roles' -c '\! sleep 30'
  until pgrep -f 'idle in transaction$' >/dev/null; do sleep 0.1; done
  detached runuser -u postgres -- psql -X -d app -c 'VACUUM FULL pg_authid'
}

do_lock_wait_without_titles() {
  ! is_active || { configure 'update_process_title = off' && sleep 1; }
  ! is_active || detached runuser -u postgres -- psql -X -d app -c 'BEGIN' -c 'LOCK pg_authid' -c '\! sleep 30'
}

do_lock_in_maintenance_database() {
  ! is_active || detached runuser -u postgres -- psql -X -d postgres -c 'BEGIN' -c 'LOCK pg_class' -c '\! sleep 45'
}

do_japanese_messages() {
  localedef -i ja_JP -f UTF-8 ja_JP.UTF-8
  configure "lc_messages = 'ja_JP.UTF-8'"
}

# The application's sessions use all connections for 20 s, and the owner raises the limit without a restart.
do_full_server_in_japanese() {
  local session
  do_japanese_messages
  is_active || return 0
  for session in $(seq 105); do
    detached env PGAPPNAME="$session" setpriv --reuid=postgres /usr/lib/postgresql/15/bin/psql -X -d app -c '\! sleep 20'
  done
  configure 'max_connections = 200'
}

do_sleeping_subscriber() {
  is_active || return 0
  install -d -o postgres /tmp/wal
  detached runuser -u postgres -- /usr/lib/postgresql/15/bin/pg_receivewal -n -D /tmp/wal
  until pgrep -f 'walsender.*streaming' >/dev/null; do sleep 0.1; done
  pkill -STOP -x pg_receivewal
}
undo_sleeping_subscriber() { pkill -KILL -x pg_receivewal || true; }

# shellcheck disable=SC2016 # Perl's own variable.
do_unresponsive_foreign_server() {
  is_active || return 0
  detached perl -MIO::Socket -e 'my $port = IO::Socket::INET->new(LocalPort => 5999, Listen => 5, ReuseAddr => 1); sleep 90'
  until ss -Hltn 'sport = :5999' | grep -q .; do sleep 0.1; done
  sql app 'CREATE EXTENSION dblink'
  detached runuser -u postgres -- psql -X -d app -c "SELECT dblink_connect('host=127.0.0.1 port=5999')"
}
undo_unresponsive_foreign_server() { sql app 'DROP EXTENSION dblink'; }

do_extension_on_both() { sql app 'CREATE EXTENSION unaccent'; }
undo_extension_on_both() { sql app 'DROP EXTENSION unaccent'; }

do_unused_extension_on_active() { only_on_standby hide "$LIBRARIES/seg.so"; }
undo_unused_extension_on_active() { unhide "$LIBRARIES/seg.so"; }

do_leftover_function() {
  cp "$LIBRARIES/autoinc.so" "$LIBRARIES/gone.so"
  sql app "CREATE FUNCTION leftover() RETURNS trigger LANGUAGE c AS '\$libdir/gone', 'autoinc'"
  rm "$LIBRARIES/gone.so"
}
undo_leftover_function() { sql app 'DROP FUNCTION leftover'; }

do_extension_only_on_active() {
  only_on_standby hide "$LIBRARIES/citext.so"
  only_on_standby hide "$SHARE/extension/citext.control"
  sql app 'CREATE EXTENSION citext'
}
undo_extension_only_on_active() {
  unhide "$LIBRARIES/citext.so"
  unhide "$SHARE/extension/citext.control"
  sql app 'DROP EXTENSION citext'
}

do_other_library_on_standby() {
  only_on_standby hide "$LIBRARIES/lo.so"
  only_on_standby cp "$LIBRARIES/tcn.so" "$LIBRARIES/lo.so"
  sql app 'CREATE EXTENSION lo'
}
undo_other_library_on_standby() { unhide "$LIBRARIES/lo.so" && sql app 'DROP EXTENSION lo'; }

do_plugin_only_on_active() {
  only_on_active install -D "$LIBRARIES/tcn.so" "$LIBRARIES/plugins/tcn.so"
  configure "local_preload_libraries = 'tcn'"
}
undo_plugin_only_on_active() { rm -rf "$LIBRARIES/plugins"; }

do_dependency_missing_on_standby() {
  only_on_standby perl -pi.hidden -e 's/libuuid\.so\.1/libgone.so.1/' "$LIBRARIES/uuid-ossp.so"
  sql app 'CREATE EXTENSION "uuid-ossp"'
}
undo_dependency_missing_on_standby() { unhide "$LIBRARIES/uuid-ossp.so" && sql app 'DROP EXTENSION "uuid-ossp"'; }

do_locale_only_on_active() {
  only_on_active localedef -i de_DE -f UTF-8 de_DE.UTF-8
  sql app "CREATE DATABASE \"Büro's\" TEMPLATE template0 ENCODING 'UTF8' LOCALE 'de_DE.UTF-8'"
}
undo_locale_only_on_active() { sql app "DROP DATABASE \"Büro's\""; }

do_time_zone_only_on_active() {
  only_on_standby hide /usr/share/zoneinfo/Japan
  configure "timezone = 'Japan'"
}
undo_time_zone_only_on_active() { unhide /usr/share/zoneinfo/Japan; }

do_include_only_on_active() {
  only_on_active install -m 644 /dev/null /etc/tuning.conf
  configure "include '/etc/tuning.conf'"
}
undo_include_only_on_active() { rm -f /etc/tuning.conf; }

do_log_directory_only_on_active() {
  only_on_active install -d -o postgres /var/log/pgsql
  configure 'logging_collector = on' "log_directory = '/var/log/pgsql'"
}
undo_log_directory_only_on_active() { rm -rf /var/log/pgsql; }

do_log_directory_missing() { configure 'logging_collector = on' "log_directory = '/var/log/pgsql'"; }

do_tablespace_on_system_disk() {
  install -d -o postgres /var/lib/fast
  sql app "CREATE TABLESPACE fast LOCATION '/var/lib/fast'"
}
undo_tablespace_on_system_disk() { sql app 'DROP TABLESPACE fast'; }

do_link_only_on_active() {
  ! is_active || { install -d -o postgres /mnt/pgsql-data/linked && ln -s /mnt/pgsql-data/linked /var/lib/linked; }
  sql app "CREATE TABLESPACE linked LOCATION '/var/lib/linked'"
}
undo_link_only_on_active() { sql app 'DROP TABLESPACE linked' && rm -f /var/lib/linked; }

do_key_readable_on_standby() {
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=db -keyout /etc/db.key -out /etc/db.crt
  chown postgres /etc/db.key
  only_on_standby chmod 644 /etc/db.key
  configure 'ssl = on' "ssl_cert_file = '/etc/db.crt'" "ssl_key_file = '/etc/db.key'"
}

do_unused_settings() { configure "archive_command = '/opt/gone/archive %p'" "ssl_cert_file = '/opt/gone/db.crt'"; }

do_data_directory_opened() { ! is_active || chmod 755 "$DATA"; }
undo_data_directory_opened() { ! is_active || chmod 700 "$DATA"; }

do_other_user_id_on_standby() { only_on_standby sed -i.hidden 's/^postgres:x:[0-9]*/postgres:x:4242/' /etc/passwd; }
undo_other_user_id_on_standby() { unhide /etc/passwd; }

if [ "$1" = 'do' ]; then
  ! is_active || { mkdir -p "$SAVED" && cp -p "$DATA"/{postgresql,pg_hba}.conf "$SAVED"; }
else
  nft delete table inet owner 2>/dev/null || true
  ! is_active || cp -p --no-preserve=timestamps "$SAVED"/* "$DATA"
  reload
fi
if [ "$1" = 'do' ] || declare -F "undo_${2//-/_}" >/dev/null; then
  "$1_${2//-/_}"
fi
