# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# This node's log, and the TCP connections of its DRBD.

# The kernel discards the output of DRBD's handlers.
log() {
  timeout 5 logger --tag futago-rollback --priority local0.warning -- "$*"
}

# Prints the TCP port that DRBD is using, which "futago apply" can change.
replication_port() {
  drbdsetup show "$RESOURCE" 2>/dev/null | sed -n '/ipv[46] .*:[0-9]*;/{s/.*:\([0-9]*\);/\1/p;q}'
}

# Sets sockets to the addresses of DRBD's TCP connections, which change whenever it reconnects. Fails if they are
# unknown: a DRBD that is mirroring always has some. Argument: the port.
read_sockets() {
  local listing own_end peer_end
  sockets=
  # Without a port, ss would list all connections.
  [ -n "$1" ] && listing=$(exec ss -Htn state established "sport = :$1 or dport = :$1" 2>/dev/null) &&
    [ -n "$listing" ] || return
  while read -r _ _ own_end peer_end; do
    sockets+="$own_end $peer_end;"
  done <<<"$listing"
}
