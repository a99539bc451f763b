#!/bin/bash
# Process 1 of a host for the import tests. It has a PostgreSQL 15 as "futago apply" sets it up, at the virtual IP, and
# no locale but C. Arguments: the host's name, the size of its data disk, and a directory for its other files.
set -eu
mkdir -p "$3/var/lib" "$3/sources" && chmod 755 "$3" && chown postgres "$3/sources"
mount --bind "$3/sources" /srv
for directory in /run /mnt /dev/shm; do mount -t tmpfs -o mode=1777 none "$directory"; done
install -d -o postgres -g postgres /run/postgresql "$3/var/lib/futago-import" /var/lib/futago-import
mount --bind "$3/var/lib/futago-import" /var/lib/futago-import
mkdir /run/locale && cp -r /usr/lib/locale/C.utf8 /run/locale && mount --bind /run/locale /usr/lib/locale
touch /run/locale.gen && mount --bind /run/locale.gen /etc/locale.gen

# As the standby, this host must not see its own server on the port.
mount --bind /bin/true "$(command -v ss)"
ip link set lo up
for address in 192.168.137.201 192.168.137.50 10.9.9.9; do ip address add "$address/24" dev lo; done

mkdir /mnt/pgsql-data "$3/disk"
if [ "$2" = unlimited ]; then mount --bind "$3/disk" /mnt/pgsql-data; else mount -t tmpfs -o "size=$2" none /mnt/pgsql-data; fi
chmod 755 /mnt/pgsql-data
install -d -m 700 -o postgres -g postgres /mnt/pgsql-data/data
cd /
runuser -u postgres -- bash -e >&2 <<'END'
export PATH=/usr/lib/postgresql/15/bin:$PATH PGDATA=/mnt/pgsql-data/data TZ=UTC LC_ALL=C
initdb -N -k -E UTF8 --locale=C --auth-local=peer --auth-host=scram-sha-256 >/dev/null
printf '%s\n' "listen_addresses = '192.168.137.201'" 'max_wal_size = 128MB' >>"$PGDATA/postgresql.conf"
printf '%s\n' '# futago clients begin' 'local   all       postgres                      peer' \
  'host    all       postgres  all                 reject' 'host    all       all       192.168.137.0/24    scram-sha-256' \
  '# futago clients end' >"$PGDATA/pg_hba.conf"
pg_ctl start -s -l /run/postgresql/log
psql -Xq -c "CREATE ROLE app LOGIN PASSWORD 'password of the build'" -c 'CREATE DATABASE app OWNER app'
END
echo ready
# The shell reaps the processes that end, for as long as it waits.
cat <&0 >/dev/null &
wait $!
