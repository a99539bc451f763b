# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Whether this node is connected to the client network, and whether the active node has lost it.

readonly NETWORK_ATTRIBUTE=futago-network
# A better connected node has a higher rank.
readonly -A NETWORK_RANK=([no-carrier]=1 [silent]=2 [filtered]=2 [no-targets]=2 [reachable]=3)

network=unwatched
interface=
gateways=()
targets=()
last_answered=
was_reachable=false
silent_rounds_with_traffic=0
ping_replies=
ping_pid=

# A network manager removes addresses and routes while the link is down, so the last known ones are kept.
find_ping_targets() {
  local found name route family=-4
  [ "$WATCH_NETWORK" = true ] || return 0
  [[ $VIRTUAL_IP != *:* ]] || family=-6
  if read -r _ name _ < <(ip -o address show to "$VIRTUAL_IP/$PREFIX"); then
    interface=${name%@*}
  fi
  if [ "$PING_GATEWAY" = true ] && [ -n "$interface" ]; then
    found=()
    while read -r route; do
      [[ ! $route =~ \ via\ (inet6\ )?([^ ]+) ]] || found+=("${BASH_REMATCH[2]}")
    done < <(ip "$family" route show default dev "$interface" 2>/dev/null)
    ((${#found[@]} == 0)) || gateways=("${found[@]}")
  fi
  read -r -a targets <<<"${gateways[*]} $PING_TARGETS"
}

# The timeout also covers the lookup of a host name.
answers_ping() {
  timeout 2 ping -n -q -c 2 -i 0.3 -w 1 -I "$interface" "$1" 2>/dev/null | grep -q ' [1-9][0-9]* received'
}

# With -O, ping also prints a line for each request that has not been answered.
keep_pinging() {
  exec {ping_replies}< <(exec ping -n -O -i 0.7 -I "$interface" "$1" 2>/dev/null)
  ping_pid=$!
}

stop_pinging() {
  [ -n "$ping_replies" ] || return 0
  # A ping that has ended might have passed its process ID on.
  ! drain "$ping_replies" || kill "$ping_pid"
  exec {ping_replies}<&-
  ping_replies=
}

# One ping keeps running for as long as its target answers, so that a round starts no process.
any_target_answers() {
  local target
  if [ -n "$ping_replies" ] && [[ " ${targets[*]} " == *" $last_answered "* ]] && drain "$ping_replies"; then
    [[ $last_line != *' bytes from '*' time='* ]] || return 0
  fi
  stop_pinging
  read -r last_answered < <(
    for target in "${targets[@]}"; do
      { answers_ping "$target" && echo "$target" 2>/dev/null; } &
    done
    wait
  ) && keep_pinging "$last_answered"
}

# If database traffic still flows, then ping is filtered, and its silence says nothing until a target answers again.
judge_silence() {
  [ "$network" != filtered ] || return 0
  [ "$network" = silent ] || silent_rounds_with_traffic=0
  network=silent
  if ! database_traffic_flows; then
    silent_rounds_with_traffic=0
  elif ((++silent_rounds_with_traffic >= 2)); then
    network=filtered
  fi
}

check_network() {
  local previous=$network carrier=0
  [ -n "$interface" ] || return 0
  { read -r carrier <"/sys/class/net/$interface/carrier"; } 2>/dev/null
  if [ "$carrier" != 1 ]; then
    network=no-carrier
  elif ((${#targets[@]} == 0)); then
    network=no-targets
  elif any_target_answers; then
    network=reachable was_reachable=true
  else
    judge_silence
  fi
  [ "$network" = "$previous" ] || log "Client network on $interface: $network (ping targets: ${targets[*]:-none})"
}

# A private attribute reaches the peer without changing the CIB.
publish_network() {
  [ "$network" = unwatched ] ||
    pacemaker attrd_updater --private --name "$NETWORK_ATTRIBUTE" --update "$network" >/dev/null 2>&1
}

# Prints the rank that the peer reports; nothing if it reports none.
peer_network_rank() {
  local answer
  answer=$(pacemaker attrd_updater --query --name "$NETWORK_ATTRIBUTE" --node "$PEER" 2>/dev/null)
  [[ ! $answer =~ value=\"([a-z-]+)\" ]] || echo "${NETWORK_RANK[${BASH_REMATCH[1]}]}"
}

is_worse_connected_than_peer() {
  local rank
  [ "$network" != unwatched ] && rank=$(peer_network_rank) && ((${NETWORK_RANK[$network]} < ${rank:-0}))
}

# Needs two independent signs: the virtual IP does not answer here, and the peer reports worse connectivity than
# this node has. If both nodes lose their targets, or regain them at different moments, one of the two is missing.
peer_has_lost_network() {
  local rank
  case $network in unwatched | no-carrier) return 1 ;; esac
  # Carrier alone counts only if the targets have never answered. Otherwise this node is cut off too.
  [ "$network $was_reachable" != 'silent true' ] || return 1
  ! virtual_ip_answers || return 1
  rank=$(peer_network_rank)
  [ -n "$rank" ] && ((rank < ${NETWORK_RANK[$network]}))
}
