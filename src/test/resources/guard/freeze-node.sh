#!/bin/bash
# Runs a test's commands with futago-guard's functions, in a new mount namespace. $HOST stands for the root file
# system, and holds the image of $MOUNT. Arguments: an empty directory, the commands.
# shellcheck disable=SC1090,SC2034,SC2154,SC2317
export LC_ALL=C
RUN_DIRECTORY=$1 HOST=$1/host MOUNT=$1/data PEER=bob ROUND_SECONDS=2 SLOW_ROUNDS=5
for part in library/{clock,drbd} guard/{node,storage,freeze}; do
  . "installer-resources/$part.sh"
done

mount_image() {
  truncate -s "$2" "$1" && mkfs.ext4 -q "$1" && mkdir "$3" && mount -o loop "$1" "$3"
}

# On a plain directory, fsfreeze would act on the machine's own file system.
fsfreeze() {
  [[ $2 == "$HOST" || $2 == "$MOUNT" ]] && mountpoint -q "$2" && command fsfreeze "$@"
}

clean_up() {
  fsfreeze --unfreeze "$HOST"
  fsfreeze --unfreeze "$MOUNT"
  jobs -pr | xargs -r kill
} 2>/dev/null

log() { :; }
urgent_action_is_running() { false; }
peer_has_all_data() { true; }
property_is_off() { true; }
reboot_for_failover() { echo reboot; }

# Waits until each process has ended or is waiting for a thaw.
settle() {
  local pid attempt
  for pid; do
    for ((attempt = 0; attempt < 200; attempt++)); do
      is_alive "$pid" || continue 2
      ! grep -qsE 'percpu|sb_start|sleep' "/proc/$pid/wchan" || continue 2
      pause 0.05
    done
    echo "process $pid did not settle"
  done
}

# Runs one round after each of these simulated pauses.
after() {
  local seconds
  for seconds; do
    settle "${freeze_probes[@]}"
    check_freezes "$seconds"
    settle "${thaw_jobs[@]}" "${freeze_probes[@]}"
  done
}

# Prints the names of the file systems that the guard has reported.
thawed() {
  echo "thawed:$(grep -soE '/(host|data)\b' "$RUN_DIRECTORY/thawed" | sort | tr -d '\n')"
}

trap clean_up EXIT
mount_image "$1/host.img" 64M "$HOST" && mount_image "$HOST/data.img" 16M "$MOUNT" || exit
DEVICE=$(findmnt -no SOURCE "$MOUNT")
file_systems=("$HOST" "$MOUNT") image_file_system=$HOST
eval "$2"
