# shellcheck shell=bash disable=SC2154
# Stores the dump on a disk that has room. The discarded node's data disk is about to be overwritten, so a large dump
# goes to the peer's. The nodes cannot log in to each other, but DRBD's port is free, and they share DRBD's secret.

readonly STALL_SECONDS=3600 OFFER_SECONDS=900

# store DIRECTORY: reads the dump, and prints its path once it is known to be complete.
store() (
  dump=$1/$NODE-$(date +%Y%m%d-%H%M%S).sql.gz size=0 before=-1
  mkdir -p "$1" && cd "$1" && : >dump.tmp || exit
  trap 'rm -f dump.tmp' EXIT
  while ((size > before)); do
    ! is_at_floor . || fail "The dump does not fit into $1. Free up space there."
    timeout "$STALL_SECONDS" dd bs=1M count=16 iflag=fullblock conv=fsync status=none >>dump.tmp ||
      fail "The dump has stalled, or could not be written to $1."
    before=$size size=$(stat -c %s dump.tmp)
  done
  { ending=$(gzip -dc dump.tmp | tail -c 300) && [[ $ending == *'database cluster dump complete'* ]]; } ||
    fail "The dump is incomplete."
  mv dump.tmp "$dump" && sync -d . && echo "$dump"
)

token() {
  [ -s "/etc/drbd.d/$RESOURCE.key" ] && sha256sum <"/etc/drbd.d/$RESOURCE.key" | cut -c 1-64
}

# Whatever runs in its namespaces ends with it.
stop_dump() {
  pkill -KILL -f "^unshare .* $RUN_DIRECTORY/program dump\$"
}

end_offer() {
  [ ! -d "$RUN_DIRECTORY" ] || { touch "$RUN_DIRECTORY/ended" && await_job "$RUN_DIRECTORY/offer" 60; }
}

do_save() {
  local bytes
  query_drbd
  [ "$role $connection" = 'Secondary StandAlone' ] ||
    fail "DRBD is not a disconnected Secondary, so its disk might change while it is read."
  end_offer && rm -rf "$RUN_DIRECTORY" && mkdir -p "$RUN_DIRECTORY" "$DIRECTORY" && drbd_state >"$RUN_DIRECTORY/state" &&
    printf '%s\n' "$BASH_EXECUTION_STRING" >"$RUN_DIRECTORY/program" && bytes=$(isolated measure) || exit
  if (($(room_bytes "$DIRECTORY") > bytes)); then
    echo "Dumping all databases"
    store "$DIRECTORY" < <(isolated dump | gzip) >"$RUN_DIRECTORY/saved" || { stop_dump; exit 1; }
  else
    echo "$((bytes >> 20)) MiB might not fit into $DIRECTORY, so the dump goes to the data disk of the other node"
    start_job "$RUN_DIRECTORY/offer" bash "$RUN_DIRECTORY/program" offer </dev/null || exit
    until grep -q '^Listening' "$RUN_DIRECTORY/offer/log"; do
      is_job_running "$RUN_DIRECTORY/offer" || fail "$(<"$RUN_DIRECTORY/offer/log")"
      sleep 0.2
    done
  fi
}

# The peer checks the dump after it has received it, which takes no longer than the dump did.
do_offer() {
  local deadline=$OFFER_SECONDS
  systemd-socket-activate --accept --inetd --listen "$ENDPOINT" bash --norc "$RUN_DIRECTORY/program" answer &
  while [ ! -e "$RUN_DIRECTORY/ended" ] && ((SECONDS < deadline)) && kill -0 $!; do
    flock --nonblock "$RUN_DIRECTORY/dumping" true || deadline=$((2 * SECONDS + OFFER_SECONDS))
    sleep 1
  done
  kill -KILL 0
}

# Answers one request. The peer's DRBD might connect too.
do_answer() {
  local expected given request path
  expected=$(token) && read -r -n 1000 -t 10 given request path && [ "$given" = "$expected" ] || exit
  case $request in
    dump) { flock 9 && echo offered && isolated dump | gzip; } 9>"$RUN_DIRECTORY/dumping" 2>"$RUN_DIRECTORY/errors" ;;
    saved) echo "$path" >"$RUN_DIRECTORY/saved" ;;
    failed) cat "$RUN_DIRECTORY/errors"; touch "$RUN_DIRECTORY/ended" ;;
  esac
}

# request WORD...: the answer can be read from descriptor 5.
request() {
  exec 5<>"/dev/tcp/$ADDRESS/${ENDPOINT##*:}" && echo "$(token) $*" >&5
}

do_receive() {
  local answer path
  request dump 2>/dev/null && read -r -t 60 -u 5 answer && [ "$answer" = offered ] || return 0
  echo "Receiving the dump of $NODE"
  if ! data_is_mounted; then
    echo "The data disk is not mounted on this node. Mount more space at $DIRECTORY on $NODE." >&2
  elif path=$(store "$MOUNT/futago-split-brain" <&5); then
    request saved "$path on $(uname -n)" && timeout 60 cat <&5
    return
  fi
  request failed && timeout 60 cat <&5 >&2
  return 1
}

do_confirm() {
  end_offer
  [ -s "$RUN_DIRECTORY/saved" ] || fail "The other node could not fetch the dump. Mount more space at $DIRECTORY."
  [ "$(drbd_state)" = "$(<"$RUN_DIRECTORY/state")" ] || fail "DRBD has changed while the disk was read. Try again."
  echo "Saved in $(<"$RUN_DIRECTORY/saved")"
  rm -rf "$RUN_DIRECTORY"
}
