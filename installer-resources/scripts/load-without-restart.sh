{{! Calls load in maintenance mode, so that running resources are not restarted. }}
crm_resource --resource {{group}} --locate 2>/dev/null | grep -q 'is running on' || { load "$1"; exit; }
look_again() { cibadmin --delete --xml-text '<cluster_property_set id="futago-alone"/>'; }
trap look_again EXIT
trap 'exit 130' HUP INT TERM
trap '' PIPE
look_again
# What a person has set comes before the rule. To be left alone is what is wanted here, too.
case $(crm_attribute --name maintenance-mode --query --quiet 2>/dev/null) in
  [Ff][Aa][Ll][Ss][Ee] | [Nn][Oo] | [Oo][Ff][Ff] | [Nn] | 0) crm_attribute --name maintenance-mode --delete ;;
esac
cibadmin --modify --allow-create --scope crm_config --xml-text "
  <cluster_property_set id='futago-alone'>
    <rule id='futago-alone-rule' score='INFINITY'>
      <date_expression id='futago-alone-end' operation='lt' end='$(date -u -d '6 minutes' +%FT%TZ)'/>
    </rule>
    <nvpair id='futago-alone-mode' name='maintenance-mode' value='true'/>
  </cluster_property_set>" || exit
endpoint() {
  crm_resource --resource {{postgresql}} --get-parameter pgport
  for name in {{addressParameters}}; do crm_resource --resource {{address}} --get-parameter $name 2>/dev/null; done
}
agents_and_parameters() {
  cibadmin --query --scope resources | sed -n '/<group /,/<.group>/p' | grep -v meta_attributes
}
old_endpoint=$(endpoint) old_group=$(agents_and_parameters)
load "$1" || exit
if [ -z "$old_group" ] || [ "$(agents_and_parameters)" != "$old_group" ]; then
  crm_resource --wait --timeout=60s
  # A new port or address needs the restart that follows the maintenance. A refresh clears the history of
  # the whole group, so Pacemaker would never remove the old address.
  [ "$(endpoint)" != "$old_endpoint" ] || crm_resource --refresh --resource {{postgresql}} || exit
fi
crm_resource --wait --timeout=60s
look_again
crm_resource --wait --timeout=90s || :
