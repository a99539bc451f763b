# shellcheck shell=sh
# Succeeds if SBD has a watchdog, or could open one and close it again.
set -- /sys/class/watchdog/watchdog[0-9]*
if [ -e /run/sbd.pid ]; then
  [ -e /etc/systemd/system/sbd.service.d/futago.conf ]
elif [ -e "$1/state" ]; then
  read -r state <"$1/state" && read -r cannot_stop <"$1/nowayout" || exit 2
  [ "$state $cannot_stop" = 'inactive 0' ]
else
  [ -e "$1" ] || modinfo softdog >/dev/null
fi
