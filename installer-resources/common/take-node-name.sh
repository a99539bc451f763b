{{! Sets node, and gives the stock handler that name. It is the start of both of Futago's DRBD handlers. }}
# The stock handler takes the host name for the node's name. If they differ, it gets a host name of its own.
{ read -r node </usr/local/lib/futago/node-name; } 2>/dev/null || node=$(uname -n)
{{! shellcheck disable=SC2016 # The inner shell expands them. }}
[ "$(uname -n)" = "$node" ] || exec unshare --uts sh -c 'echo "$1" >/proc/sys/kernel/hostname && exec "$0"' "$0" "$node"
{{#nine}}
# drbdadm passes all names of this node's section, among them "_this_host".
[ -z "$DRBD_MY_NODE_ID" ] || export "DRBD_NODE_ID_$DRBD_MY_NODE_ID=$node"
{{/nine}}
