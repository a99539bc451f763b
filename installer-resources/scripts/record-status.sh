# shellcheck shell=sh disable=SC2034
if [ -e /etc/systemd/system/futago-record.service ]; then
  read -r futago_now futago_idle </proc/uptime
  echo "now ${futago_now%.*}"
  for futago_name in status away witness-error; do
    if [ -s "/run/futago-record/$futago_name" ]; then
      while read -r futago_line; do
        printf '%s %s\n' "$futago_name" "$futago_line"
      done <"/run/futago-record/$futago_name"
    fi
  done
fi
