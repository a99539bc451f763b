# shellcheck shell=sh
# Forces a race that can follow the restart of a controller: this standby's resource history is erased while Pacemaker
# cancels its DRBD monitor, so the cancellation is never confirmed. The short ban makes Pacemaker plan a promotion,
# as the loss of the active node's controller does. Arguments: this node, the active node.
pkill -STOP -x pacemaker-execd
crm_resource --quiet --ban --resource ms_drbd --promoted --node "$2" 2>/dev/null
sleep 2
cibadmin --delete --xpath "//node_state[@uname='$1']//lrm_resource[@id='drbd']"
pkill -CONT -x pacemaker-execd
crm_resource --quiet --clear --resource ms_drbd --node "$2"
