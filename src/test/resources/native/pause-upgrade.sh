#!/bin/bash
# Makes pg_upgrade, the second rename of a switch, and the first start after it wait for as long as /run/pause-pg_upgrade,
# /run/pause-mv or /run/pause-pg_ctl exists.
# Argument: the new version of PostgreSQL.
set -eu
programs=/usr/lib/postgresql/$1/bin

# wrap PATH PROGRAM CONDITION
wrap() {
  cat >"$1" <<END
#!/bin/bash
while [ -e /run/pause-${1##*/} ] && $3; do touch /tmp/paused && sleep 0.2; done
exec $2 "\$@"
END
  chmod 755 "$1"
}
for name in pg_upgrade pg_ctl; do
  [ -e "$programs/$name.real" ] || mv "$programs/$name" "$programs/$name.real"
done
wrap "$programs/pg_upgrade" "$programs/pg_upgrade.real" true
# shellcheck disable=SC2016 # The wrapper expands it.
wrap "$programs/pg_ctl" "$programs/pg_ctl.real" '[[ $* == "start "*" -D /mnt/pgsql-data/data "* ]]'
# shellcheck disable=SC2016 # The wrapper expands it.
wrap /usr/sbin/mv /usr/bin/mv '[[ $* == *"/next "*/data ]]'
