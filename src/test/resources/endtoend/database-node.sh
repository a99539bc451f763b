#!/bin/bash
# A node with a real PostgreSQL that has not been configured yet. It must be the first process of new mount, network
# and PID namespaces. Arguments: the directory of PostgreSQL's programs, and their version.
set -eu
ip link set lo up
# Clients connect from these addresses, which are none of the node's own.
ip route add local 10.20.0.0/16 dev lo
for directory in /run /mnt /var/lib /usr/local/bin /usr/local/lib; do
  mount -t tmpfs -o mode=755 none "$directory"
done
install -d -o postgres /run/postgresql /mnt/pgsql-data
mount -t tmpfs -o mode=755,uid=postgres /dev/drbd0 /mnt/pgsql-data
if [ "$1" != "/usr/lib/postgresql/$2/bin" ]; then
  mount -t tmpfs -o mode=755 none /usr/lib/postgresql
  ln -s "${1%/bin}" "/usr/lib/postgresql/$2"
fi
cat >/usr/local/bin/cibadmin <<'SCRIPT'
#!/bin/sh
printf '<resources>\n<group id="group_pgsql">\n</group>\n</resources>\n'
SCRIPT
chmod 755 /usr/local/bin/cibadmin
cd /
runuser -u postgres -- "$1/initdb" --no-sync -E UTF8 --locale=C --auth-local=peer --auth-host=scram-sha-256 \
  -D /mnt/pgsql-data/data >/dev/null
echo "unix_socket_directories = '/run/postgresql'" >>/mnt/pgsql-data/data/postgresql.conf
echo ready
# Ends, and with it everything in the namespaces, when the test closes the standard input.
read -r _ || true
