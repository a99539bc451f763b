# shellcheck shell=bash disable=SC2034,SC2154
# Written by Futago, the same on both nodes. To undo: futago remove.
# The names of the two nodes. Needs FIRST_NODE and SECOND_NODE.

{ read -r NODE </usr/local/lib/futago/node-name; } 2>/dev/null || NODE=$HOSTNAME
if [ "$NODE" = "$FIRST_NODE" ]; then PEER=$SECOND_NODE; else PEER=$FIRST_NODE; fi
