# Finds out whether another machine has the virtual IP. If so, prints its MAC address. Otherwise
# exits with status 1, and prints "own", "peer", "no-link", or nothing if nobody answers.
# Arguments: the virtual IP, the interface to use if no route names one, and the peer's address.
address=$1
device=$2
peer=$3

exit_if_own() {
  own=$(ip -o addr show to "$address") || exit 2
  case $own in
    '') ;;
    *' inet'*) echo own; exit 1 ;;
    *) echo "$own" >&2; exit 2 ;;
  esac
}

# Prints the MAC address that the kernel resolves an address to. Even a machine that drops all
# packets answers ARP and neighbor discovery. An ip older than 5.16 needs a datagram to start them.
resolve() {
  ip neigh replace "$1" dev "$device" nud none use 2>/dev/null ||
    bash -c 'echo >"/dev/udp/$0/9"' "$1" || return 2
  tries=0
  while [ "$tries" -lt 200 ]; do
    entry=$(ip neigh show to "$1" dev "$device") || return 2
    case $entry in
      '') break ;;
      *FAILED*) return 0 ;;
      *'lladdr '*) entry=${entry#*lladdr }; echo "${entry%% *}"; return 0 ;;
    esac
    sleep 0.1 || return 2
    tries=$((tries + 1))
  done
  echo "The kernel did not finish resolving $1 on $device: $entry" >&2
  return 2
}

exit_if_own
route=$(ip route get "$address" 2>&1)
case $?:$route in
  0:*' via '* | *'Network is unreachable'*) ;;
  0:*' dev '*) route=${route#* dev }; device=${route%% *} ;;
  *) echo "$route" >&2; exit 2 ;;
esac
link=
[ -z "$device" ] || link=$(ip -o link show dev "$device" 2>&1) ||
  case $link in *'does not exist'*) ;; *) echo "$link" >&2; exit 2 ;; esac
case $link in *LOWER_UP*) ;; *) exit_if_own; echo no-link; exit 1 ;; esac

# A cached entry only shows who had the address earlier.
ip neigh flush to "$address" dev "$device" || exit 2
owner=$(resolve "$address") || exit 2
# Pacemaker might have started the address here in the meantime.
exit_if_own
[ -n "$owner" ] || exit 1
# An owner that cannot be shown to be the peer counts as another machine.
if [ -n "$peer" ] && [ "$owner" = "$(resolve "$peer" 2>/dev/null)" ]; then
  echo peer
  exit 1
fi
echo "$owner"
