{{! Prints whether PostgreSQL is running, and whether the application's role and database exist. }}
{{! shellcheck disable=SC2086 # Word splitting joins the lines. }}
data={{data}}
[ -s "$data/PG_VERSION" ] || exit 0
server=
[ ! -f "$data/postmaster.pid" ] || read -r server <"$data/postmaster.pid"
case $server in 0* | *[!0-9]*) server= ;; esac
if [ -n "$server" ] && kill -0 "$server"; then
  port=$(sed -n 4p "$data/postmaster.pid")
  case $port in '' | *[!0-9]*) exit 2 ;; esac
  found=$(su - postgres -s /bin/sh -c {{query}}" -p $port") || exit 2
  echo running $found
elif [ -e {{marker}} ]; then
  echo tried
else
  echo stopped
fi
