#!/bin/sh
# Stands in for systemd: runs the real Corosync programs as their units do. Any other service only counts as running.
verb=$1 now='' status=0
shift

is_active() {
  [ -e "/run/units/$1" ] || return 1
  [ ! -s "/run/units/$1" ] || ps -o stat= -p "$(cat "/run/units/$1")" | grep -qv Z
}

launch() {
  setsid "$@" >"/var/log/$unit" 2>&1 </dev/null &
  echo $! >"/run/units/$unit"
}

await() {
  until "$@" >/dev/null 2>&1; do
    is_active "$unit" || { cat "/var/log/$unit" >&2; return 1; }
    sleep 0.1
  done
}

# shellcheck disable=SC1090,SC2086 # The options are words in the unit's environment file.
start() {
  ! is_active "$unit" || return 0
  [ ! -e "/etc/default/$unit" ] || . "/etc/default/$unit"
  case $unit in
    corosync) launch corosync -f && await corosync-cmapctl ;;
    corosync-qdevice)
      mkdir -p /run/corosync-qdevice
      launch corosync-qdevice -f ${COROSYNC_QDEVICE_OPTIONS:-} && await corosync-qdevice-tool -s
      ;;
    corosync-qnetd)
      install -d -o coroqnetd /run/corosync-qnetd
      launch setpriv --reuid coroqnetd --regid coroqnetd --clear-groups corosync-qnetd -f ${COROSYNC_QNETD_OPTIONS:-} &&
        await corosync-qnetd-tool -s
      ;;
    *) : >"/run/units/$unit" ;;
  esac
}

stop() {
  if is_active "$unit" && [ -s "/run/units/$unit" ]; then
    kill "$(cat "/run/units/$unit")"
    while is_active "$unit"; do sleep 0.1; done
  fi
  rm -f "/run/units/$unit"
}

[ "$verb" != is-system-running ] || echo running
for unit; do
  case $unit in
    --now) now=yes && continue ;;
    --quiet) exec >/dev/null && continue ;;
  esac
  unit=${unit%.service}
  case $verb in
    is-active) if is_active "$unit"; then echo active; else echo inactive && false; fi ;;
    is-enabled) if [ -e "/run/units/$unit.enabled" ]; then echo enabled; else echo disabled && false; fi ;;
    enable) : >"/run/units/$unit.enabled" && { [ -z "$now" ] || start; } ;;
    disable) rm -f "/run/units/$unit.enabled" && { [ -z "$now" ] || stop; } ;;
    start) start ;;
    stop) stop ;;
    restart) stop && start ;;
    *) echo "systemctl $verb has no stand-in" >&2 && false ;;
  esac || status=1
done
exit $status
