# shellcheck shell=sh
# Forbids Pacemaker to promote DRBD, so that the database stops and cannot fail over. The constraint applies only to
# a node with a transient attribute, which Pacemaker drops when it stops there. A boot therefore starts the database.
# Arguments: the name of the constraint and of the attribute, the DRBD clone, the cluster's members.
set -e
name=$1 clone=$2
shift 2
cibadmin --modify --allow-create --scope constraints --xml-text "
  <rsc_location id=\"$name\" rsc=\"$clone\">
    <rule id=\"$name-rule\" role=\"Promoted\" score=\"-INFINITY\">
      <expression id=\"$name-expression\" attribute=\"$name\" operation=\"defined\"/>
    </rule>
  </rsc_location>"
# The active node is the last argument. In the other order, the standby would take over.
for node; do
  crm_attribute --node "$node" --lifetime reboot --name "$name" --update true
done
