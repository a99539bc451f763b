# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# What clients get, mostly from futago-health. The guard moves the database only if that helps them.

readonly HEALTH_DIRECTORY=/run/futago-health

# Whether this node's client check has succeeded within the last second or two.
clients_are_served() {
  local status
  { read -r status <"$HEALTH_DIRECTORY/status"; } 2>/dev/null || return 1
  read_uptime
  [[ $status =~ 'state ok '.*'checked '([0-9]+) ]] && ((uptime - BASH_REMATCH[1] <= 2))
}

# Even a refusal shows that packets arrive and return.
database_port_answers() {
  local error
  # shellcheck disable=SC2016 # The inner shell expands them.
  error=$(timeout 1 bash -c ': <"/dev/tcp/$0/$1"' "$VIRTUAL_IP" "$PORT" 2>&1) || [[ $error == *refused* ]]
}

# A firewall can block either ping or the port, so both are tried, at the same time. The slower one finds the pipe
# closed, which is not worth a line in the log.
virtual_ip_answers() {
  clients_are_served || read -r _ < <(
    timeout 2 ping -n -q -c 1 -W 1 -I "$interface" "$VIRTUAL_IP" >/dev/null 2>&1 && echo 2>/dev/null &
    database_port_answers && echo 2>/dev/null
    wait
  )
}

# Whether a database connection has just received data through the client interface. The standby's check sends some
# every second.
has_received_queries() {
  local line
  while read -r line; do
    if [[ $line =~ ^[^\ ]+\ +[^\ ]+\ +[^\ ]+\ +\[?(::ffff:)?([0-9a-f.:]+)\]?:[0-9]+ ]]; then
      [[ $(ip route get "${BASH_REMATCH[2]}") == *" dev $interface "* ]] || continue
      [[ $line =~ lastrcv:([0-9]+) ]] && ((BASH_REMATCH[1] > 2000)) || return 0
    fi
  done < <(ss -HOtni state established "sport = :$PORT")
  return 1
}

database_traffic_flows() {
  if [ "$role" = Primary ]; then has_received_queries; else clients_are_served; fi
}

could_serve_database() {
  [ ! -s "$HEALTH_DIRECTORY/readiness.warnings" ]
}
