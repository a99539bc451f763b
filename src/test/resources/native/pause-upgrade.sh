#!/bin/bash
# Makes pg_upgrade, and the second rename of a switch, wait for as long as /run/pause-pg_upgrade or /run/pause-mv exists.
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
[ -e "$programs/pg_upgrade.real" ] || mv "$programs/pg_upgrade" "$programs/pg_upgrade.real"
wrap "$programs/pg_upgrade" "$programs/pg_upgrade.real" true
# shellcheck disable=SC2016 # The wrapper expands it.
wrap /usr/sbin/mv /usr/bin/mv '[[ $* == *"/next "*/data ]]'
