#!/bin/bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Keeps up the WireGuard tunnel that carries DRBD's traffic.
#   futago-tunnel up      configure the tunnel, without interrupting one that is running
#   futago-tunnel watch   repair the tunnel whenever nothing arrives through it
#   futago-tunnel check   succeed if the peer answers through the tunnel
#   futago-tunnel down    remove the tunnel
set -u -o pipefail
export PATH=/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C
# shellcheck source=/dev/null
source /usr/local/lib/futago-tunnel/settings.sh || exit 2

readonly UNIT=wg-quick@$INTERFACE.service KEEPALIVE_SECONDS=10 SILENT_ROUNDS=3

print_configuration() {
  local lines public
  mapfile -t -O 1 lines <"$KEYS" && public=$(printf '%s\n' "${lines[PEER_KEY]}" | wg pubkey) || return
  printf '%s\n' '# Written by futago-tunnel. To undo: futago remove.' \
    '[Interface]' "PrivateKey = ${lines[OWN_KEY]}" "ListenPort = $PORT" "Address = $OWN/32" \
    '[Peer]' "PublicKey = $public" "AllowedIPs = $PEER/32" "Endpoint = $ENDPOINT" \
    "PersistentKeepalive = $KEEPALIVE_SECONDS"
}

# An unchanged file is not written, so the tunnel also starts on a full system disk.
write_configuration() (
  umask 077
  text=$(print_configuration) || exit
  [ "$text" != "$(cat "$CONFIGURATION" 2>/dev/null)" ] || exit 0
  printf '%s\n' "$text" >"$CONFIGURATION.new" && sync -d "$CONFIGURATION.new" && mv "$CONFIGURATION.new" "$CONFIGURATION"
)

# DRBD does not start without its own address, and must never reach its peer's outside the tunnel. With this address
# and this route, a missing interface is only a link that loses every packet.
reserve_addresses() {
  ip address replace "$OWN/32" scope host dev lo && ip route replace unreachable "$PEER/32" metric 1000
}

is_routed() {
  [[ $(ip route get "$PEER" 2>/dev/null) == *" dev $INTERFACE "* ]]
}

# Argument: the wg command that loads the configuration into a running interface.
bring_up() {
  reserve_addresses
  write_configuration
  if is_routed; then
    wg-quick strip "$CONFIGURATION" | wg "$1" "$INTERFACE" /dev/stdin
  else
    echo "Starting the interface $INTERFACE"
    ip link delete "$INTERFACE" 2>/dev/null
    systemctl restart "$UNIT"
  fi
}

# WireGuard rejects a handshake whose time is older than the peer's last one, so two clocks that are set back would
# keep the tunnel down. "wg setconf" forgets that time.
do_watch() {
  local received before='' silent=0 timer
  # Nothing is ever written to the pipe. Unlike sleep, waiting on it starts no process.
  exec {timer}<> <(:)
  until read -r -t "$KEEPALIVE_SECONDS" -u "$timer" _; do
    { read -r received <"/sys/class/net/$INTERFACE/statistics/rx_packets"; } 2>/dev/null || received=$before
    if [ "$received" != "$before" ]; then
      before=$received silent=0
    elif ! is_routed || ((++silent % SILENT_ROUNDS == 0)); then
      bring_up setconf
    fi
  done
}

received_bytes() {
  wg show "$INTERFACE" transfer | cut -f 2
}

# The datagram draws an answer at once, unless a firewall drops it. The peer's keepalive arrives in any case.
peer_is_heard() {
  local before deadline=$((SECONDS + KEEPALIVE_SECONDS + 2))
  before=$(received_bytes) || return
  echo 2>/dev/null >"/dev/udp/$PEER/9"
  while [ "$(received_bytes)" = "$before" ]; do
    ((SECONDS < deadline)) || return 1
    sleep 0.2
  done
}

# A closed port answers too. A connection would disturb a DRBD that already uses the port.
port_is_open() {
  local answer
  [ ! -e /proc/drbd ] || [[ $(drbdsetup show 2>/dev/null) != *" $PEER:$PORT;"* ]] || return 0
  # shellcheck disable=SC2016 # The inner shell expands these.
  answer=$(timeout 5 bash -c 'exec 3<>"/dev/tcp/$0/$1"' "$PEER" "$PORT" 2>&1) || [[ $answer == *'Connection refused'* ]]
}

fail() {
  echo "$1"
  exit 1
}

do_check() {
  is_routed || fail "The interface $INTERFACE is down. See: journalctl -u $UNIT"
  peer_is_heard || fail "Nothing arrives through the tunnel. Allow UDP between the nodes, to $ENDPOINT and back."
  port_is_open || fail "The peer's firewall blocks DRBD inside the tunnel. Allow TCP port $PORT from $OWN there."
}

do_down() {
  systemctl stop "$UNIT"
  systemctl reset-failed "$UNIT" 2>/dev/null
  ip address flush dev lo to "$OWN/32" && ip route flush exact "$PEER/32" && rm -f "$CONFIGURATION" "$CONFIGURATION.new"
}

case ${1:-} in
  up) bring_up syncconf ;;
  watch) do_watch ;;
  check) do_check ;;
  down) do_down ;;
  *) echo "Usage: futago-tunnel up|watch|check|down" >&2 && exit 2 ;;
esac
