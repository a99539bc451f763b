#!/bin/bash
# Process 1 of a host with the Debian 13 that ".ci/full integrations" installs. Its changes stay in memory.
# Argument: a directory that the host shares with the test. The host also sees the project, and /var/cache/futago.
set -eu
shared=$1 project=$PWD cache=/var/cache/futago
if [ ! -e $cache/debian13/complete ]; then
  echo "$cache/debian13 is missing. Run .ci/full integrations, which installs it."
  exit 1
fi

chmod a+rx "$shared"
mkdir "$shared/system"
mount -t tmpfs -o mode=755 tmpfs "$shared/system"
cd "$shared/system"
mkdir root changes work
mount -t overlay -o "lowerdir=$cache/debian13,upperdir=changes,workdir=work" debian13 root
cd root
mkdir -p ".$shared" ".$project" .$cache old
mount --bind -o ro "$project" ".$project"
mount --bind -o ro $cache .$cache
mount --bind "$shared" ".$shared"
mount --rbind /dev dev
mount -t tmpfs -o mode=1777 tmpfs dev/shm
mount -t proc proc proc
pivot_root . old
hash -r
umount --lazy /old

ip link set lo up
install -d -o postgres -g postgres /run/postgresql
# The servers' certificate is trusted, but is valid only for the first name.
echo '127.0.0.1 servers.test other.test localhost' >/etc/hosts
echo "127.0.1.1 $HOSTNAME" >>/etc/hosts
openssl req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=servers.test -addext subjectAltName=DNS:servers.test \
  -keyout /etc/ssl/servers.key -out /etc/ssl/servers.crt 2>/dev/null
cp /etc/ssl/servers.crt /usr/local/share/ca-certificates
update-ca-certificates >/dev/null 2>&1

echo ready
cat <&0 &
wait $!
