#!/bin/sh
# Gives a blank Debian 13 machine of the lab the parts that Ubuntu 26.04 swaps in. The machine must reboot afterward.
set -eu
export DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1
apt-get -q update
apt-get -q -y --no-install-recommends install rust-coreutils sudo-rs netplan.io chrony needrestart apparmor

# The node programs reset PATH, so the replacements must be in /usr/bin. The diversion protects them from updates.
replace() {
  dpkg-divert --quiet --local --no-rename --add "$1"
  ln -sf "$2" "$1"
}

for program in $(dpkg-query -L coreutils | sed -n 's|^/usr/bin/||p' | grep -vxE 'cp|mv|rm'); do
  rust=/usr/lib/cargo/bin/coreutils/$program
  [ ! -e "$rust" ] || replace "/usr/bin/$program" "$rust"
done
replace /usr/bin/sudo /usr/bin/sudo-rs

# Like Ubuntu, restart services after an update without asking.
echo "\$nrconf{restart} = 'a';" >/etc/needrestart/conf.d/lab.conf

# Netplan and systemd-networkd take over the addresses from ifupdown.
(umask 077 && awk 'BEGIN { print "network:\n  version: 2\n  ethernets:" }
  $1 == "iface" && $4 == "static" { print "    " $2 ":" }
  $1 == "address" { print "      addresses: [" $2 "]" }
  $1 == "gateway" { print "      routes: [{to: default, via: " $2 "}]" }' /etc/network/interfaces >/etc/netplan/50-lab.yaml)
cat >/etc/systemd/system/lab-interface-names.service <<'END'
[Unit]
Description=Usual names for the interfaces of User Mode Linux
DefaultDependencies=no
Before=systemd-networkd.service
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=-/bin/ip link set vec0 name eth0
ExecStart=-/bin/ip link set vec1 name eth1
ExecStart=-/bin/ip link set vec2 name eth2
[Install]
WantedBy=systemd-networkd.service
END
netplan get
systemctl enable lab-interface-names.service systemd-networkd.service
systemctl disable networking.service
printf 'auto lo\niface lo inet loopback\n' >/etc/network/interfaces

runuser -u nopass -- sudo --version 2>&1 | grep -q sudo-rs
runuser -u nopass -- sudo -n true
sync
