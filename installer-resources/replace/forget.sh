# shellcheck shell=sh
# Removes a stopped node from Corosync and Pacemaker. Arguments: its name, this node's name.
set -e
file=/etc/corosync/corosync.conf
awk -v own="$2" '
  /^    node [{]$/ { entry = $0; keep = 0; next }
  entry == "" { print; next }
  { entry = entry ORS $0 }
  $1 == "name:" && $2 == own { keep = 1 }
  /^    [}]$/ { if (keep) print entry; entry = "" }' $file >$file.new
grep -qxF "        name: $2" $file.new
chmod --reference=$file $file.new
sync -d $file.new
mv $file.new $file
# Corosync cannot change a node's address, but it can remove a node and later add another one with the same ID.
corosync-cfgtool -R

is_configured() {
  configuration=$(cibadmin --query --scope configuration) || exit 2
  case $configuration in *"$1"*) ;; *) return 1 ;; esac
}
! is_configured " node=\"$1\"" || cibadmin --force --delete-all --xpath "//rsc_location[@node='$1']"

is_known() {
  cached=$(crm_node --list) || exit 2
  printf '%s\n' "$cached" | grep -qF " $1 " || is_configured " uname=\"$1\""
}
# crm_node disconnects without waiting for the controller, which then usually drops the request (Pacemaker 2.1.5).
# The controller would take the new node for the old one. A low priority gives it time to read the request.
attempts=0
while is_known "$1"; do
  attempts=$((attempts + 1))
  [ $attempts -le 300 ] || { echo "Pacemaker still lists $1: $cached" >&2 && exit 1; }
  nice -n 19 crm_node --force --remove "$1"
  sleep 0.2
done
echo "Requests to remove $1: $attempts"
# A failed attempt to fence the node would stay in the cluster's status.
stonith_admin --cleanup --history "$1" >/dev/null
