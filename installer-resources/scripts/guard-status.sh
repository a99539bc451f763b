# shellcheck shell=sh disable=SC2034
if [ -e /etc/systemd/system/futago-guard.service ]; then
  echo "unit $(systemctl is-active futago-guard.service)"
fi
if [ -e /var/lib/futago/watchdog-timeout ]; then
  echo "watchdog $(sed -n 's/ cause fenced .*//p' /run/futago-health/history | sort -n | tail -n 1)"
fi
if [ -e /run/futago-guard/status ]; then
  read -r futago_now futago_idle </proc/uptime
  echo "now ${futago_now%.*}"
  cat /run/futago-guard/status
fi
