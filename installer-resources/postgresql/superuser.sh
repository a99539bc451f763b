# shellcheck shell=sh
# Written by Futago, the same on both nodes. To undo: futago remove.
# The only way in which Futago connects to PostgreSQL as the superuser.

# superuser_environment VERSION [NAME=VALUE...]
# Exports the environment for psql -X, pg_dump, pgBackRest and every other libpq program. Settings that a client sends
# at login take precedence over ALTER ROLE, ALTER DATABASE and ALTER SYSTEM.
# VERSION is the server's major version, such as 9.3 or 17, because a server rejects a login with a setting that it
# does not know. If VERSION is empty, only the settings that every version knows are sent.
# Further settings override the fixed ones. A blank in a value needs a backslash before it.
# The caller chooses the host and the port. The environment survives setpriv and runuser -u, but not su -.
# shellcheck disable=SC2089,SC2090 # The server splits PGOPTIONS, not the shell.
superuser_environment() {
  case $1 in
    9.[0-9]) superuser_version=90${1#9.} ;;
    [1-9][0-9]) superuser_version=${1}00 ;;
    *) superuser_version=0 ;;
  esac
  shift
  # No function, operator or table of another user can take the place of a built-in one.
  PGOPTIONS='-c search_path=pg_catalog,pg_temp -c role=none -c local_preload_libraries='
  PGOPTIONS="$PGOPTIONS -c statement_timeout=0 -c lock_timeout=0 -c temp_file_limit=-1 -c exit_on_error=off"
  PGOPTIONS="$PGOPTIONS -c default_transaction_read_only=off -c default_transaction_isolation=read\\ committed"
  PGOPTIONS="$PGOPTIONS -c standard_conforming_strings=on -c array_nulls=on -c transform_null_equals=off"
  PGOPTIONS="$PGOPTIONS -c quote_all_identifiers=off -c DateStyle=ISO,MDY -c IntervalStyle=postgres"
  PGOPTIONS="$PGOPTIONS -c client_min_messages=error -c lc_messages=C"
  # JIT spends seconds on compiling a catalog query that takes milliseconds.
  [ "$superuser_version" -lt 1100 ] || PGOPTIONS="$PGOPTIONS -c jit=off"
  [ "$superuser_version" -lt 904 ] || PGOPTIONS="$PGOPTIONS -c session_preload_libraries="
  [ "$superuser_version" -lt 906 ] || PGOPTIONS="$PGOPTIONS -c idle_in_transaction_session_timeout=0"
  [ "$superuser_version" -lt 1400 ] || PGOPTIONS="$PGOPTIONS -c idle_session_timeout=0"
  # A login trigger that relies on the usual search path would fail, and with it the login.
  [ "$superuser_version" -lt 1700 ] || PGOPTIONS="$PGOPTIONS -c transaction_timeout=0 -c event_triggers=off"
  for superuser_setting in "$@"; do
    PGOPTIONS="$PGOPTIONS -c $superuser_setting"
  done
  PGUSER=postgres PGDATABASE=postgres PGCLIENTENCODING=UTF8 PGCONNECT_TIMEOUT=30
  export PGOPTIONS PGUSER PGDATABASE PGCLIENTENCODING PGCONNECT_TIMEOUT
  unset PGSERVICE PGHOSTADDR PGDATESTYLE PGTARGETSESSIONATTRS
}

# superuser_inherit NAME
# Takes one setting out of the environment again, for a check that must see the value that clients get.
superuser_inherit() {
  case $PGOPTIONS in *" -c $1="*) ;; *) return 0 ;; esac
  superuser_rest=${PGOPTIONS#*" -c $1="}
  PGOPTIONS=${PGOPTIONS%%" -c $1="*}
  case $superuser_rest in *' -c '*) PGOPTIONS="$PGOPTIONS -c ${superuser_rest#*' -c '}" ;; esac
}
