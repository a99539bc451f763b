{{! Creates Pacemaker's first configuration, unless it has one. Argument: the directory. }}
[ -d "$1" ] && [ ! -e "$1/cib.xml" ] || exit 0
new=$1/cib.futago
cibadmin --empty >"$new" &&
  CIB_file=$new crm_attribute --name stonith-enabled --update false &&
  chown hacluster:haclient "$new" && chmod 600 "$new" && sync -d "$new" && mv "$new" "$1/cib.xml"
