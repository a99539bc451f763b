#!/bin/sh
# The first process of a host with its own Corosync programs. Arguments: its name, the directory of this file.
set -eu
hostname "$1"
ip link set lo up
for directory in /run /var/lib /var/log /dev/shm /usr/local/sbin /usr/local/lib; do
  mount -t tmpfs -o mode=755 tmpfs "$directory"
done
mkdir /run/etc /run/work /run/units /var/lib/corosync
mount -t overlay -o lowerdir=/etc,upperdir=/run/etc,workdir=/run/work overlay /etc
rm -rf /etc/corosync /etc/default/corosync*
mkdir -p /etc/corosync/qnetd

install "$2/systemctl.sh" /usr/local/sbin/systemctl
stand_in() {
  printf '#!/bin/sh\n%s\n' "$2" >"/usr/local/sbin/$1"
  chmod 755 "/usr/local/sbin/$1"
}
stand_in journalctl 'grep -E " (warning|error|crit) " /var/log/corosync-qdevice | tail -n 3'
stand_in crm_mon 'corosync-quorumtool -s | grep -q "^Nodes: *2" && echo "Online: [ alice bob ]"'
stand_in crm_resource :
stand_in crmadmin 'echo Designated Controller is: alice S_IDLE'
stand_in apt-get :
stand_in firewall-cmd 'exit 252'
echo ready
exec cat
