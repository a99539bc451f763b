# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# What the guard does on its own node. All of it still works after the system disk has failed.

# The prefix is the syslog priority "warning", see sd-daemon(3).
log() {
  echo "<4>$*"
}

# Argument: a file descriptor. Takes the lines that have arrived on it, and leaves the last one in last_line. Fails if
# the writer has ended.
drain() {
  local line
  last_line=
  while read -r -t 0 -u "$1"; do
    read -r -t 1 -u "$1" line || return 1
    last_line=$line
  done
}

# Reboots immediately. An orderly shutdown would wait for the very thing that is stuck, and the peer has every
# committed transaction.
reboot_for_failover() {
  log "Rebooting so that $PEER can take over: $1"
  # Once opened, the watchdog resets the machine even if the kernel fails to reboot. SBD holds one open already.
  if [ ! -e /run/sbd.pid ]; then
    [ -c /dev/watchdog ] || timeout 2 modprobe -q softdog
    [ ! -c /dev/watchdog ] || { echo >/dev/watchdog; } 2>/dev/null
  fi
  # Gives the message a chance to reach the disk.
  { sleep 0.3 && sync -f /var/log; } &
  pause 1
  echo b >/proc/sysrq-trigger
}
