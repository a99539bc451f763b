# shellcheck shell=sh disable=SC2154
# Checks the outcome of a restart with new settings. The resource agent has rolled them back if the server did not
# start with them. Needs server.sh.
log=$data/futago-rollback.log
if [ -e "$log" ]; then
  reason=$(sed -n 's/^.*\(FATAL\|PANIC\): *//p; s/^postgres: //p' "$log")
  mv "$log" "$data/postgresql.conf.futago-rejected.log"
  printf 'PostgreSQL rejected the change, which was rolled back: %s\n' "${reason:-the server did not start}" >&2
  exit 1
fi
is_running || { echo 'PostgreSQL is not running on this node' >&2 && exit 1; }
pending=$(pending_restart) || exit
[ -z "$pending" ] || { echo 'Pacemaker has not restarted PostgreSQL' >&2 && exit 1; }
rm -f "$data/postgresql.conf.futago-previous" "$data/postgresql.auto.conf.futago-previous"
