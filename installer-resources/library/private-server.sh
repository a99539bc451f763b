# shellcheck shell=sh
# Written by Futago, the same on both nodes. To undo: futago remove.
# A private PostgreSQL server, which no client reaches and which does nothing unasked.

# private_server_options VERSION DIRECTORY PORT [NAME=VALUE...]
# Prints the options for postgres. The socket is in DIRECTORY. Further settings override the fixed ones.
private_server_options() (
  settings="unix_socket_directories=$2 port=$3 listen_addresses= external_pid_file=$2/external.pid autovacuum=off"
  settings="$settings synchronous_standby_names= shared_buffers=128MB"
  settings="$settings logging_collector=off log_destination=stderr log_line_prefix= lc_messages=C"
  # Without worker processes, neither subscriptions nor the jobs of preloaded extensions run.
  case $1 in
    8.* | 9.[0-3]) ;;
    9.*) settings="$settings huge_pages=off max_worker_processes=0" ;;
    *) settings="$settings huge_pages=off max_worker_processes=0 max_logical_replication_workers=0" ;;
  esac
  shift 3
  for setting in $settings "$@"; do
    printf '%s ' -c "$setting"
  done
)

# start_private_server PROGRAMS DATA VERSION DIRECTORY PORT [NAME=VALUE...]
# Waits for crash recovery, however long it takes. The log is DIRECTORY/log. Root sets server_owner to the data's owner.
start_private_server() (
  pg_ctl=$1/pg_ctl data=$2 log=$4/log
  shift 2
  set -- "$pg_ctl" start -s -w -t 2592000 -D "$data" -l "$log" -o "$(private_server_options "$@")"
  [ -z "${server_owner:-}" ] || set -- runuser -u "$server_owner" -- "$@"
  "$@" </dev/null
)
