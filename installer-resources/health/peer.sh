# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# A firewall that admits only the application's hosts stops the standby's check, but no client. The active node tells
# that from an outage: while the standby stays away, new connections still arrive from elsewhere.

# The standby opens a new session every 10 s.
readonly PEER_IS_CHECKING="EXISTS (SELECT FROM pg_stat_get_backend_idset() AS id
  WHERE pg_stat_get_backend_userid(id) = to_regrole('$ROLE') AND pg_stat_get_backend_pid(id) <> pg_backend_pid()
    AND pg_stat_get_backend_start(id) > now() - interval '15 s')"

serves_others=false
# The connections that existed when the standby was first missed; empty while it is checking.
earlier_connections=

# Prints the client's end of each connection from another host, including those that have just been closed.
remote_connections() {
  local own client address
  own=$(ip -o address show)
  while read -r _ _ _ _ client; do
    address=${client%:*} address=${address//[][]/} address=${address#::ffff:}
    [[ $own == *" $address/"* ]] || echo "$client"
  done < <(ss -Htn state established state time-wait "sport = :$PORT")
}

# Fails if the session has.
check_other_clients() {
  local client
  ! $active || ask peer "$PEER_IS_CHECKING" || return
  if ! $active || [ "${columns[0]:-}" != f ]; then
    serves_others=false earlier_connections=
  elif [ -z "$earlier_connections" ]; then
    earlier_connections=" $(remote_connections | tr '\n' ' ')"
  elif ! $serves_others; then
    for client in $(remote_connections); do
      [[ $earlier_connections == *" $client "* ]] || serves_others=true
    done
  fi
}
