# shellcheck shell=sh
# Prints the lines of Futago's files that show which cluster.json was applied. AppliedSpec.java and
# Replacement.java read them.

# Arguments: the name of the source, a file that need not exist, a pattern for the lines.
show() {
  [ -e "$2" ] || return 0
  lines=$(grep -E "$3" "$2")
  [ $? -le 1 ] || exit 2
  [ -z "$lines" ] || printf '%s\n' "$lines" | while read -r line; do printf '%s %s\n' "$1" "$line"; done
}

is_ours() {
  [ -e "$1" ] && read -r first <"$1" && case $first in *Futago*) ;; *) false ;; esac
}

show record /var/lib/futago/applied-spec .
show replacement /var/lib/futago/replacement .
! is_ours /etc/corosync/corosync.conf || show corosync /etc/corosync/corosync.conf '^ *(cluster_name|name|ring0_addr):'
for file in /etc/drbd.d/*.res; do
  ! is_ours "$file" || show drbd "$file" '^ *(resource|on|node-id|device|disk|address) '
done
# The file is written before it is loaded, so the CIB comes first. Pacemaker need not be running.
cibadmin --query -o resources 2>/dev/null | sed -n 's/^ *<nvpair \(.*"\(ip\|cidr_netmask\|pgport\)".*\)/cib \1/p'
for file in /etc/futago/pgsql.crm /etc/futago/pgsql.pcs; do
  [ -e "$file" ] || continue
  show pacemaker "$file" '(directory|cidr_netmask|pgport)=|^ *(params )?ip='
  data=$(sed -n 's/.*pgdata="\([^"]*\)".*/\1/p' "$file") || exit 2
  show version "$data/PG_VERSION" '^[0-9.]+$'
  [ -e "$data/pg_hba.conf" ] || continue
  sed -n '/# futago clients begin/,/# futago clients end/s/^ *host/clients host/p' "$data/pg_hba.conf" || exit 2
done
echo end
