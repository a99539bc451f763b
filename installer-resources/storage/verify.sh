# shellcheck shell=bash
# Written by Futago. Compares the two disks with DRBD's online verification, from the active node.
# DRBD limits the verification to the resource's resync-rate.

# On the data disk, so the result survives a reboot and follows the database to the peer.
RESULT_FILE=futago-verification
VERIFY_INTERVAL_SECONDS=$((30 * 86400))
# The size of this node's backing disk when it was last verified from here, or first seen.
VERIFIED_SIZE_FILE=/var/lib/drbd/futago-minor-$MINOR.verified-size

# Prints "verified TIME KIB", then "range SECTOR SECTORS" for each area that differed.
last_verification() {
  cat "$MOUNT/$RESULT_FILE" 2>/dev/null
}

last_verification_time() {
  local time
  read -r _ time _ < <(last_verification)
  [[ $time =~ ^[0-9]+$ ]] && echo "$time" || echo 0
}

# Succeeds if both disks are up to date and neither a resync nor a verification is running.
is_at_rest() {
  [[ $(drbdsetup events2 --now "$RESOURCE") == *' disk:UpToDate'*' replication:Established peer-disk:UpToDate'* ]]
}

out_of_sync_kib() {
  [[ $(drbdsetup events2 --now --statistics "$RESOURCE") =~ out-of-sync:([0-9]+) ]] && echo "${BASH_REMATCH[1]}"
}

# differing_ranges SINCE. DRBD names the areas only in the kernel log.
differing_ranges() {
  journalctl -k -q -o cat --since "@$1" |
    sed -nE "s/.*\\b${DEVICE##*/}\\b.*Out of sync: start=([0-9]+), size=([0-9]+).*/range\\t\\1\\t\\2/p" | sort -u -k 2,2n
}

# Follows DRBD's events instead of polling: a brief disconnection also ends a verification,
# and must not look like a completed one.
run_verification() (
  exec {events}< <(exec drbdsetup events2 "$RESOURCE")
  listener=$!
  trap 'kill "$listener"' EXIT
  while read -r -u "$events" event && [ "$event" != 'exists -' ]; do :; done
  said=$(drbdadm -W--start=0 verify "$RESOURCE" 2>&1) || fail not-begun "$said"
  while read -r -u "$events" event; do
    case $event in
    *replication:Established*) if is_at_rest; then exit 0; else break; fi ;;
    *replication:Verify*) ;;
    *replication:* | *connection:*) break ;;
    esac
  done
  fail interrupted
)

record_result() (
  enter_data_disk && printf '%s\n' "$1" >"$RESULT_FILE.new" && sync "$RESULT_FILE.new" &&
    mv "$RESULT_FILE.new" "$RESULT_FILE"
)

disk_size() {
  local disk
  disk=$(drbdadm sh-ll-dev "$RESOURCE") && blockdev --getsize64 "$disk"
}

record_disk_size() {
  disk_size >"$VERIFIED_SIZE_FILE"
}

# If known differences have vanished, DRBD has copied one side over the other, and it might have been the damaged one.
# The earlier result then stays on record, and with it the alert.
require_undamaged_copy() {
  local recorded checked verdict example
  read -r _ _ recorded < <(last_verification)
  ((${recorded:-0} > 0)) || return 0
  checked=$(do_check_checksums) || { echo "$checked" && exit 1; }
  IFS=$'\t' read -r _ verdict _ example <<<"$checked"
  [ "$verdict" != bad ] || fail both-damaged "$example"
}

# Verifies now. If a verification is already running, waits for it and prints its result.
do_verify() {
  local began kib result lock
  is_mounted || fail not-active
  began=$(date +%s)
  exec {lock}>/run/futago-storage-verify.lock
  if ! flock -n "$lock"; then
    flock "$lock"
    if (($(last_verification_time) >= began)); then
      last_verification
      return
    fi
  fi
  is_at_rest || fail not-at-rest
  run_verification {lock}>&- || exit
  kib=$(out_of_sync_kib) || fail interrupted
  ((kib > 0)) || require_undamaged_copy
  result=$(
    emit verified "$(date +%s)" "$kib"
    ((kib == 0)) || { journalctl --sync && differing_ranges "$began"; } || emit ranges-unknown
  )
  record_result "$result" || fail not-recorded
  # On a full root disk this fails, which only repeats the verification the next night.
  record_disk_size
  printf '%s\n' "$result"
}

# A disk that grew might have been resynchronized wrongly if the drbdmeta wrapper was not installed yet, or was not in
# the search path. So a result does not count if it is older than the wrapper, or if the disk has grown since.
is_verification_due() {
  local age=$(($(date +%s) - $(last_verification_time)))
  ((age >= VERIFY_INTERVAL_SECONDS || age < 0)) || [ /usr/local/sbin/drbdmeta -nt "$MOUNT/$RESULT_FILE" ] ||
    [ "$(disk_size)" != "$(<"$VERIFIED_SIZE_FILE")" ]
}

# Called by "futago apply" and every night, so a verification that was missed or interrupted runs the next night.
# A cluster that is still being built has no database to verify.
do_verify_if_due() {
  [ -s "$VERIFIED_SIZE_FILE" ] || record_disk_size
  is_mounted && [ -e "$MOUNT/data/PG_VERSION" ] && is_at_rest && is_verification_due || return 0
  do_verify
}

# For the alerts: prints the KiB that are known to differ. Prints nothing on the standby node.
do_differences() {
  local recorded marked=0
  is_mounted || return 0
  read -r _ _ recorded < <(last_verification)
  if is_at_rest; then marked=$(out_of_sync_kib); fi
  echo $((marked > 0 ? marked : ${recorded:-0}))
}
