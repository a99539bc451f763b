# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Queries to Pacemaker. Each has a timeout, because any of its daemons might be frozen.

readonly NO_SUCH_OBJECT=105

pacemaker() {
  timeout -s KILL 10 "$@"
}

# Succeeds if the XPath matches something in the CIB.
cib_has() {
  pacemaker cibadmin --query --xpath "$1" >/dev/null 2>&1
}

# Succeeds only if it is certain that the XPath matches nothing.
cib_lacks() {
  cib_has "$1"
  (($? == NO_SUCH_OBJECT))
}

# Succeeds only if it is certain that the cluster property is off. crm_mon reports the effective value; the CIB might
# hold one whose rule has expired.
property_is_off() {
  local off="<cluster_options[^>]* $1=\"false\""
  [[ $(pacemaker crm_mon --output-as=xml --include=none,options 2>/dev/null) =~ $off ]]
}

# Sets dc to the designated controller, and dc_state to its answer.
ask_dc() {
  [[ $(pacemaker crmadmin --dc_lookup 2>/dev/null) =~ 'Designated Controller is: '\ *([^ ]+) ]] || return 1
  dc=${BASH_REMATCH[1]}
  dc_state=$(pacemaker crmadmin --status "$dc" 2>&1)
}

cluster_is_idle() {
  ask_dc && [[ $dc_state == *S_IDLE* ]]
}

peer_is_member() {
  [[ " $(pacemaker crm_node --partition 2>/dev/null) " == *" $PEER "* ]]
}

# Asks the scheduler whether PostgreSQL would run on this node if the given constraint existed. That covers standby
# mode, maintenance mode, failures, stale data and the owner's own constraints.
would_run_here_with() {
  local before=$RUN_DIRECTORY/before.xml after=$RUN_DIRECTORY/after.xml
  pacemaker cibadmin --query >"$before" &&
    CIB_file=$before pacemaker cibadmin --modify --allow-create --scope constraints --xml-text "$1" &&
    pacemaker crm_simulate --quiet --simulate --xml-file "$before" --save-output "$after" >/dev/null 2>&1 &&
    [ "$(CIB_file=$after pacemaker crm_resource --quiet --resource pgsql --locate 2>/dev/null)" = "$NODE" ]
}
