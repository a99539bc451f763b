#!/bin/bash
# Starts a server to import from. Only that server has the Japanese locale, also under its name on Windows.
# Arguments: the directory of its programs, its own directory, its address, its port.
set -eu
programs=$1 home=$2 user=${SERVER_USER:-postgres}
install -d -o "$user" "$home" "$home/tablespace" "$home/locales"
cd /
if [ -n "${JAPANESE:-}" ]; then
  localedef --no-archive -i ja_JP -f UTF-8 "$home/locales/ja_JP.UTF-8"
  echo 'Japanese_Japan.932 ja_JP.UTF-8' >"$home/locale.alias"
  mount --bind "$home/locale.alias" /usr/share/locale/locale.alias
fi
runuser -u "$user" -- env -i "LOCPATH=$home/locales" "PATH=$programs:/usr/bin:/bin" "PGDATA=$home/data" bash -e -s "${@:2}" <<'END'
initdb -N -U postgres -E UTF8 --locale=C -A trust >/dev/null
printf '%s\n' "listen_addresses = '$2'" "port = $3" "unix_socket_directories = '$1'" 'fsync = off' >>"$PGDATA/postgresql.conf"
printf '%s\n' 'local all all trust' 'host all postgres all trust' 'host all all all md5' >"$PGDATA/pg_hba.conf"
pg_ctl start -s -w -l "$1/log"
END
