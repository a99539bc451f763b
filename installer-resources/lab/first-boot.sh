# Makes a node out of the common image, once; what is changed later on the node stays changed.
set -eu
umask 022

echo '@name@' >/etc/hostname
hostname -F /etc/hostname
printf '127.0.0.1\tlocalhost\n127.0.1.1\t@name@\n' >/etc/hosts

# eth0 is the cluster's network, eth1 the way to the package archive, eth2 joins the two nodes. User Mode Linux calls
# them vec0 to vec2.
cat >/etc/network/interfaces <<'END'
auto lo
iface lo inet loopback

auto eth0
iface eth0 inet static
	pre-up ip link set vec0 name eth0 2>/dev/null || true
	address @address@/@prefix@

auto eth1
iface eth1 inet static
	pre-up ip link set vec1 name eth1 2>/dev/null || true
	address 10.0.2.15/24
	gateway 10.0.2.2

auto eth2
iface eth2 inet static
	pre-up ip link set vec2 name eth2 2>/dev/null || true
	address @cross@/24
END
echo 'nameserver 10.0.2.3' >/etc/resolv.conf

for home in /root /home/futago /home/nopass /home/nosudo; do
    mkdir -p -m 700 "$home/.ssh"
    echo '@authorizedKey@' >"$home/.ssh/authorized_keys"
    chown -R --reference="$home" "$home/.ssh"
done

# QEMU's own network leads here from outside of the lab, where others may be.
cat >/etc/ssh/sshd_config.d/futago-lab.conf <<'END'
Match LocalAddress 10.0.2.15
	PasswordAuthentication no
	KbdInteractiveAuthentication no
END
echo '@hostPublicKey@' >/etc/ssh/ssh_host_ed25519_key.pub
(umask 077 && cat >/etc/ssh/ssh_host_ed25519_key) <<'END'
@hostKey@
END

# They make units of what no node here has: encrypted disks, serial consoles, scripts of System V. All of them run each
# time that a package brings a unit, and starting a process is what takes longest here.
mkdir -p /etc/systemd/system-generators
for generator in /lib/systemd/system-generators/systemd-*; do
    [ "${generator##*/}" = systemd-fstab-generator ] ||
        ln -sf /dev/null "/etc/systemd/system-generators/${generator##*/}"
done

# Under User Mode Linux, a program does the work of the kernel's WireGuard, and must not wait behind other programs.
mkdir -p /etc/systemd/system/wg-quick@.service.d
printf '[Service]\nNice=-20\nOOMScoreAdjust=-1000\n' >/etc/systemd/system/wg-quick@.service.d/lab.conf

mkdir -p /var/lib/futago-lab
# A power cut must not leave this mark next to empty keys.
sync
: >/var/lib/futago-lab/first-boot-done
