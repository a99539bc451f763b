# shellcheck shell=sh
# systemd refuses to stop SBD without Corosync. On SIGTERM, SBD disarms the watchdog and ends.
[ "$(systemctl show --property LoadState --value sbd.service)" != not-found ] || exit 0
systemctl disable sbd.service && pid=$(systemctl show --property MainPID --value sbd.service) || exit 1
[ "$pid" = 0 ] || { kill -TERM "$pid" && timeout 60 tail --pid "$pid" -f /dev/null; }
