#!/bin/bash
# Makes conda-forge's PostgreSQL 18 look like Debian's package. pg_upgrade, and the second rename of a switch, wait
# for as long as /run/pause-pg_upgrade or /run/pause-mv exists.
set -eu
source=/var/cache/futago/postgresql/18 target=/usr/lib/postgresql/18
mkdir -p $target/bin
ln -s $source/bin/* $target/bin
ln -s $source/lib $target/lib
ln -s $source/share /usr/share/postgresql/18

# Debian's psql command runs the latest version, and this build looks for the socket elsewhere.
rm $target/bin/psql
# shellcheck disable=SC2016 # The wrapper expands it.
printf '#!/bin/sh\nPGHOST=${PGHOST:-/var/run/postgresql} exec %s/bin/psql "$@"\n' $source >$target/bin/psql
chmod 755 $target/bin/psql

# wrap PATH PROGRAM CONDITION
wrap() {
  rm -f "$1"
  cat >"$1" <<END
#!/bin/bash
while [ -e /run/pause-${2##*/} ] && $3; do touch /tmp/paused && sleep 0.2; done
exec $2 "\$@"
END
  chmod 755 "$1"
}
wrap $target/bin/pg_upgrade $source/bin/pg_upgrade true
# shellcheck disable=SC2016 # The wrapper expands it.
wrap /usr/sbin/mv /usr/bin/mv '[[ $* == *"/next "*/data ]]'
