#!/bin/sh
# Written by Futago, the same on both nodes. To undo: futago remove.
# DRBD gives a connection up for good ("StandAlone") when this node's own address is away for a moment, as it is
# while an interface restarts. Here it is told to connect again once the address is back. Where both nodes have
# changes that the other one lacks, a person has to choose: of that DRBD's handler "split-brain" leaves a note.
# To keep the two apart for a while: systemctl stop futago-reconnect
split=/run/futago-split-brain
{ read -r node </usr/local/lib/futago/node-name; } 2>/dev/null || node=$(uname -n)
if [ "$node" = {{one}} ]; then own={{oneAddress}}; else own={{twoAddress}}; fi
state=$(drbdadm cstate {{resource}} 2>/dev/null)
case $1:$state in
  # Twice in a row: whoever has just disconnected them may be about to connect them in another way.
  StandAlone:StandAlone) [ -e $split ] || [ -e /run/futago-rollback/keep-apart ] ||
    [ -z "$(ip -o address show to $own)" ] ||
    drbdadm connect {{resource}} 2>&1 | sed 's/--shared-secret=[^ ]*//' ;;
  *:Connected | *:Sync*) rm -f $split ;;
esac
sleep 10
exec /bin/sh "$0" "$state"
