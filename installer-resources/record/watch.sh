# shellcheck shell=bash disable=SC2034,SC2154
# Written by Futago, the same on both nodes. To undo: futago remove.
# The service's main loop: the agreement with the peer, and the status.

readonly NEGOTIATION_SECONDS=5
# Pacemaker can drop an attribute while a node joins.
readonly REPUBLISH_SECONDS=30

# For "futago status" and futago-alert: UPTIME STANDING HOLDERS AGREEMENT. Besides those of judge_copy, the standing can
# be unknown (not asked yet), incomplete (no whole copy is attached) or unreadable. The agreement is none, promised or
# leave. A single write of a fixed size replaces the line.
publish_status() {
  local standing holders agreement=none
  { read -r standing holders <"$RUN_DIRECTORY/standing"; } 2>/dev/null || standing=unknown holders=-
  ! has_leave || agreement=leave
  ! has_promised || agreement=promised
  read_uptime
  printf '%-339s\n' "$uptime $standing $holders $agreement" 1<>"$RUN_DIRECTORY/status"
}

# Whether this node's next step depends on the peer's.
is_negotiating() {
  is_mirroring && { [ "$intent" = withdraw ] || { [ "$role $intent" = 'Secondary none' ] && witness_stays_away; }; }
}

watch() {
  local exchanger last_disk=Unknown next_negotiation=0 next_publication=0
  restore_agreement
  keep_exchanging &
  exchanger=$!
  while [ -e "/proc/$exchanger" ]; do
    read_drbd_state
    [ "$role" = Primary ] || forget_event admitted
    if is_mirroring; then note_event mirrored; elif ! is_connected; then forget_event mirrored; fi
    [[ ! "$connection $last_disk $disk" =~ ^Connected\ UpToDate\ (Failed|Diskless)$ ]] || promise_for_failed_disk
    last_disk=$disk
    if has_passed "$next_publication"; then
      published='' next_publication=$((uptime + REPUBLISH_SECONDS))
      [ -z "${NOTIFY_SOCKET:-}" ] || systemd-notify WATCHDOG=1
    fi
    if has_passed "$next_negotiation" || is_negotiating; then
      next_negotiation=$((uptime + NEGOTIATION_SECONDS))
      negotiate
    fi
    publish_status
    pause 1
  done
}
