# shellcheck shell=sh
# Pacemaker shuts down if it is to rely on a watchdog that does not run, so this comes before SBD stops.
if ! configuration=$(cibadmin --query --scope configuration); then
  echo 'Pacemaker must run while the watchdog is changed. Run "futago start" first.' >&2
  exit 1
fi
case $configuration in
  *'"futago-level-'*) cibadmin --force --delete-all --xpath "//fencing-level[starts-with(@id, 'futago-level-')]" || exit 1 ;;
esac
# Without the watchdog, its old entries would be read as the work of a fence device.
stonith_admin --cleanup --history '*' >/dev/null || exit 1
crm_attribute --name stonith-watchdog-timeout --delete
