# shellcheck shell=sh
# Prints what the record of the applied spec omits, and what a cluster without that record needs instead.
# NodeConfiguration.java reads it. No line contains a secret.

ip -o address show | awk '{ sub("/.*", "", $4); sub("@.*", "", $2); print "interface", $2, $4 }'

if [ -e /etc/corosync/corosync.conf ]; then
  awk '$1 == "name:" { node = $2 }
    $1 ~ /^ring[01]_addr:$/ { print substr($1, 1, 5), node, $2 }
    $1 == "host:" { print "witness", $2 }
    $1 == "tls:" { print "witness-tls", $2 }' /etc/corosync/corosync.conf || exit 2
fi

for file in /etc/drbd.d/*.res; do
  grep -qs 'Written by Futago' "$file" || continue
  sed -n 's/^ *address \(.*\):[0-9]*;/drbd-address \1/p; s/^ *resync-rate \(.*\);/resync-rate \1/p' "$file" || exit 2
  loop=$(sed -n 's|^ *disk \(/dev/loop[0-9]*\);|\1|p' "$file" | head -n 1)
  [ -n "$loop" ] || continue
  image=$(losetup "$loop" 2>/dev/null | sed -n 's/^[^(]*(\(.*\))$/\1/p')
  [ ! -f "$image" ] || echo "image $image ($(($(stat -c %s "$image") / 1048576)) MiB)"
done

for program in /usr/lib/postgresql/*/bin/pg_ctl /usr/pgsql-*/bin/pg_ctl; do
  [ ! -e "$program" ] || echo "$program" | sed 's|^[^0-9]*\([0-9.]*\)/.*|installed \1|'
done

for file in /etc/futago/pgsql.crm /etc/futago/pgsql.pcs; do
  [ -e "$file" ] || continue
  sed -n 's|.*bindir="[^"0-9]*\([0-9.]*\)/bin".*|configured \1|p' "$file" || exit 2
  ! grep -q 'stonith-enabled="true"' "$file" || echo fencing
  data=$(sed -n 's/.*pgdata="\([^"]*\)".*/\1/p' "$file") || exit 2
  [ -e "$data/postgresql.conf" ] || continue
  echo mounted
  sed -n '/# futago settings begin/,/# futago settings end/s/^[a-z_]/setting &/p' "$data/postgresql.conf" || exit 2
done

# Releases before the record wrote this file in another format.
alerts=/usr/local/lib/futago-alert/settings.sh
if grep -qs '^select_queue()' "$alerts"; then
  # shellcheck disable=SC2016 # bash expands them.
  bash -c '. "$0" && for queue in "${QUEUES[@]}"; do
    select_queue "$queue"
    printf "queue %s\t%s\t%s\t%s\t%s\t%s\t%s\n" "$channel" "$kind" "$shown" "$recipient" "$by" "$user" "$from"
  done' "$alerts" || exit 2
fi
echo end
