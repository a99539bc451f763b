# shellcheck shell=sh
# Moves a resource group, and waits until it runs on the other node. If that node fails, or cannot start a resource,
# the group returns immediately. Exit status: 3 if it has returned, 4 if it runs nowhere.
# Arguments: the group, the timeout in seconds, the target node, the members of the group.
group=$1 seconds=$2 node=$3
shift 3
source=$(crm_resource -W -r "$1" 2>/dev/null | sed -n 's/.*is running on: \([^ ]*\).*/\1/p')
[ "$node" != "$source" ] || { echo "$group already runs on $source"; exit 0; }

# A move that outlives its connection must not remove the constraints of a later move from either node.
# Each move therefore records its ID in a cluster property.
move=$(uname -n).$$.$(date +%s)
move_id() { crm_attribute -t crm_config -n futago-move "$@"; }
remove_constraints() {
  last=$(move_id -G -Q 2>/dev/null)
  [ "${last:-$move}" = "$move" ] || { echo "left to the move that began since: $last" >&2; return; }
  {{undo}}
  [ -z "$last" ] || move_id -D
}

# Unlike the time of day, the uptime never jumps.
uptime_seconds() { cut -d . -f 1 /proc/uptime; }

# "crm_resource --locate" would name a node as soon as a start begins.
read_status() {
  polled=$(uptime_seconds)
  status=$(crm_mon -1 -r 2>/dev/null)
}

# Arguments: the node, the members.
runs_on() {
  host=$1
  shift
  for member in "$@"; do
    echo "$status" | grep -Eq "[ *]${member}[[:space:]].*Started $host *$" || return 1
  done
}

# Prints the failed starts of the members on the target, and its failed promotions, in the format of any Pacemaker.
failed_starts() {
  echo "$status" | grep -E "([ *]($members)[_ ]start|[_ ]promote)(_0)? (on |[(]node=)${node}[ ,]"
}

# Prints the line that lists the target as offline.
offline_target() {
  echo "$status" | grep -E "OFFLINE: .* $node |Node ${node}[: ].*(UNCLEAN|OFFLINE)"
}

# To spare a busy node, sleeps for as long as the last poll took. Fails at the deadline.
pause() {
  [ "$polled" -lt "$deadline" ] && sleep $(($(uptime_seconds) - polled + 1))
}

members=$(echo "$*" | tr ' ' '|')
read_status
earlier_failures=$(failed_starts)
trap remove_constraints EXIT
trap 'exit 130' HUP INT TERM
# After a disconnect, SIGPIPE would end the shell without running the trap.
trap '' PIPE
move_id -v "$move" || exit
# A successful move only warns about its ban, which this script removes.
said=$({{move}} 2>&1) || { echo "$said" >&2; {{onFailure}}; }

deadline=$(($(uptime_seconds) + seconds))
while read_status; ! runs_on "$node" "$@"; do
  failures=$(failed_starts; offline_target)
  [ "${failures:-$earlier_failures}" = "$earlier_failures" ] || break
  pause || { echo "$group did not start on $node" >&2; echo "$status"; exit 1; }
done
if runs_on "$node" "$@"; then
  echo "$group runs on $node"
  exit 0
fi

trap '' EXIT
remove_constraints
echo "$failures" >&2
deadline=$(($(uptime_seconds) + seconds))
while read_status; ! runs_on "$source" "$@"; do
  pause || exit 4
done
echo "$group runs on $source again"
exit 3
