# shellcheck shell=bash
# The node's part of "futago update". Futago sends it with apt.sh or dnf.sh, so nothing needs to be installed.
# Arguments: a verb, which calls do_VERB, and the verb's arguments.
set -u -o pipefail
shopt -s nullglob
export LC_ALL=C

MOUNT={{mount}}
PG_BIN={{programs}}
EXCLUDED={{excluded}}
STATE_DIRECTORY=/var/lib/futago/update
VERSIONS=$STATE_DIRECTORY/previous-versions
# See release.sh.
RELEASE_STATE=/var/lib/futago/release
REJECTED_KERNELS_FILE=$STATE_DIRECTORY/rejected-kernels
REJECTED_KERNELS=$(cat "$REJECTED_KERNELS_FILE" 2>/dev/null)
CODENAME=$(sed -n 's/^VERSION_CODENAME="\?\([a-z]*\).*/\1/p' /etc/os-release)
RUN_DIRECTORY=/run/futago-update
LOG=/var/log/futago-update.log
REBOOT_MARK=/run/reboot-required
BACKUP_PROGRAM=/usr/local/sbin/futago-backup
JOB=$RUN_DIRECTORY/job
# Packages that every process uses or that only a boot loads. Most packages do not ask for a reboot themselves.
REBOOT_PACKAGES='^(linux-image-|kernel(-core|-uek)?$|linux-firmware$|libc6$|glibc$|systemd$|dbus(-broker)?$|libssl[0-9]'
REBOOT_PACKAGES+='|openssl-libs$|.*microcode|kmod-drbd|drbd-dkms$)'
# Both nodes must end with the same versions of these, under the names that they have on either platform.
CLUSTER_PACKAGES=(pacemaker corosync sbd drbd-utils drbd84-utils drbd9x-utils
  "postgresql-{{version}}" "postgresql{{version}}-server" postgresql-server)

fail() {
  echo "$*" >&2
  exit 1
}

add_line() {
  grep -qsxF -e "$2" "$1" || echo "$2" >>"$1"
}

remove_line() {
  local others
  grep -qsxF -e "$2" "$1" || return 0
  others=$(grep -vxF -e "$2" "$1")
  echo "$others" >"$1"
}

wait_for_installation() {
  await_job "$JOB"
}

# Reads the output of list_pending.
includes_reboot_package() {
  awk -v pattern="$REBOOT_PACKAGES" '$1 == "package" && $2 ~ pattern { found = 1 } END { exit !found }'
}

# A kernel that was installed before the last boot and is not running has been passed over on purpose.
reboot_is_due() {
  local booted kernel
  [ ! -e "$REBOOT_MARK" ] || return 0
  booted=$(sed -n 's/^btime //p' /proc/stat)
  for kernel in /boot/vmlinuz-[0-9]*; do
    (($(stat -c %Z "$kernel") <= booted)) || return 0
  done
  return 1
}

# A server outside the cluster can run the same program. It is told apart by its working directory.
cluster_processes() {
  local process
  find /proc/[0-9]*/exe -maxdepth 0 \( -lname '*/sbin/corosync*' -o -lname '*/pacemaker*' \) -printf '%h\n' 2>/dev/null
  find /proc/[0-9]*/exe -maxdepth 0 -lname "$PG_BIN/postgres*" -printf '%h\n' 2>/dev/null | while read -r process; do
    [[ $(readlink "$process/cwd") != "$MOUNT"/* ]] || echo "$process"
  done
}

# Only mapped code counts. Shared memory is also listed as deleted.
runs_replaced_program() {
  local process
  for process in $(cluster_processes); do
    ! grep -qsE '^\S+ r-xp .* /(usr|lib|lib64|opt)/.* \(deleted\)$' "$process/maps" || return 0
  done
  return 1
}

print_cluster_versions() {
  local name version
  for name in "${CLUSTER_PACKAGES[@]}"; do
    if version=$(installed_version "$name") && [ -n "$version" ]; then echo "installed $name $version"; fi
  done
}

# A kernel that is still installed is checked again, and one that a newer kernel has overtaken no longer matters.
print_rejected_kernels() {
  local kernel
  for kernel in $REJECTED_KERNELS; do
    [ ! -e "/boot/vmlinuz-$kernel" ] || continue
    printf '%s\n' "$kernel" "$(next_kernel)" | sort -CV || echo "rejected-kernel $kernel"
  done
}

# survey [cached]: NodeUpdates.java reads this output.
do_survey() {
  local pending version interrupted=
  wait_for_installation
  [ "${1-}" = cached ] || refresh_lists >&2 || exit
  if [ -e "$STATE_DIRECTORY/installing" ] || is_half_installed; then interrupted=yes; fi
  # The package manager might be unable to plan until the interrupted installation is repaired.
  pending=$(EXCLUDED='' list_pending) || [ -n "$interrupted" ] || exit
  echo "$pending"
  print_cluster_versions
  print_rejected_kernels
  if grep -q '^package linux-image-[0-9][^ ]* - ' <<<"$pending"; then check_boot_space || exit; fi
  [ -z "$interrupted" ] || echo interrupted
  [ ! -e "$STATE_DIRECTORY/in-progress" ] || echo in-progress
  [ ! -e "$RELEASE_STATE/unverified" ] || echo release-upgrade
  ! runs_replaced_program || echo restart
  if reboot_is_due || includes_reboot_package <<<"$pending"; then echo reboot; fi
  [ ! -e /proc/drbd ] || sed -n 's/^version: \([0-9]*\).*/drbd \1/p' /proc/drbd
  # "-o" runs a command on the repository host, and ":" discards the options that it appends.
  if [ -n "$EXCLUDED" ] && version=$("$BACKUP_PROGRAM" -o 'pgbackrest version; :'); then
    echo "repository ${version##* }"
  fi
  echo end
}

do_download() {
  download_all && sync
}

do_upgrade_excluded() {
  upgrade_one "$EXCLUDED"
}

# Reads the output of list_pending. A resumed update keeps the versions from before its first attempt.
record_versions() {
  local kind name version
  while read -r kind name version _; do
    if [[ $kind == package && $version != - && $'\n'$(<"$VERSIONS") != *$'\n'"$name="* ]]; then
      echo "$name=$version" >>"$VERSIONS"
    fi
  done
}

do_begin() {
  mkdir -p "$STATE_DIRECTORY" && : >"$VERSIONS" && touch "$STATE_DIRECTORY/in-progress" && sync
}

# block_cluster_start /run|/etc FLAG: package scripts would start the cluster software while it is half installed, and a
# crash of it gets the node fenced. These drop-in files make systemd skip such a start while the flag exists.
block_cluster_start() {
  local service directory
  for service in corosync corosync-qdevice pacemaker sbd; do
    directory=$1/systemd/system/$service.service.d
    mkdir -p "$directory" && printf '[Unit]\nConditionPathExists=!%s\n' "$2" >"$directory/futago-update.conf" || return
  done
  touch "$2" && systemctl daemon-reload
}

upgrade_packages() {
  local pending
  pending=$(list_pending)
  record_versions <<<"$pending"
  touch "$STATE_DIRECTORY/installing" && sync || return
  if includes_reboot_package <<<"$pending"; then touch "$REBOOT_MARK"; fi
  upgrade_all && sync && rm "$STATE_DIRECTORY/installing" && sync
}

install_packages() {
  trap 'rm -f "$RUN_DIRECTORY/blocked"' EXIT
  date '+futago update, %F %T %Z'
  block_cluster_start /run "$RUN_DIRECTORY/blocked" && systemctl stop pacemaker && systemctl stop corosync || return
  keep_installed "${CLUSTER_PACKAGES[@]}"
  upgrade_packages
}

require_standby() {
  [[ $(</proc/mounts) != *" $MOUNT "* ]] || fail "$MOUNT is mounted, so this node is not the standby."
}

# run_as_job FUNCTION: shows its output.
run_as_job() {
  local script=$RUN_DIRECTORY/install.sh size
  {
    echo 'set -u -o pipefail; shopt -s nullglob; export LC_ALL=C'
    declare -p EXCLUDED STATE_DIRECTORY RELEASE_STATE VERSIONS RUN_DIRECTORY REBOOT_MARK REBOOT_PACKAGES
    declare -p REJECTED_KERNELS CODENAME CLUSTER_PACKAGES "${JOB_VARIABLES[@]}"
    declare -f
    echo "$1 >>$LOG 2>&1"
  } >"$script" || exit
  touch "$LOG" && size=$(stat -c %s "$LOG") || exit
  start_job "$JOB" /bin/bash "$script" || exit
  tail --pid="$(<"$JOB/pid")" --sleep-interval=0.2 --bytes="+$((size + 1))" --follow "$LOG"
  wait_for_installation
  has_job_succeeded "$JOB" || fail "$(tail -c "+$((size + 1))" "$LOG" | grep -Ev '^(pm|dl)status:' | tail -n 12)"
}

# install [KERNEL...]: the arguments are the kernel releases that the peer has rejected.
do_install() {
  local kernel
  require_standby
  wait_for_installation
  for kernel; do add_line "$REJECTED_KERNELS_FILE" "$kernel" || exit; done
  REJECTED_KERNELS=$(cat "$REJECTED_KERNELS_FILE" 2>/dev/null)
  run_as_job install_packages
}

# The witness's services keep running, and their packages restart them.
do_install_on_witness() {
  wait_for_installation
  [ -e "$STATE_DIRECTORY/in-progress" ] || do_begin || exit
  run_as_job upgrade_packages
}

do_reboot_is_due() {
  reboot_is_due
}

# GRUB boots the newest kernel by default. A container has none of its own.
next_kernel() {
  local kernel kernels=(/boot/vmlinuz-[0-9]*)
  if command -v grubby >/dev/null; then
    kernel=$(grubby --default-kernel) || return
  elif ((${#kernels[@]} > 0)); then
    kernel=$(printf '%s\n' "${kernels[@]}" | sort -V | tail -n 1)
  else
    kernel=$(uname -r)
  fi
  echo "${kernel##*vmlinuz-}"
}

# reject_kernel RELEASE REASON: later updates leave the kernel out, and going back removes it. To apt, a name that ends
# with a minus means removal.
reject_kernel() {
  local package
  add_line "$REJECTED_KERNELS_FILE" "$1"
  if [ "$1" != "$(uname -r)" ]; then
    for package in $(kernel_packages "$1"); do add_line "$VERSIONS" "$package-"; done
  fi
  sync
  fail "$2"
}

# check-kernel SERIES: DRBD 8 and 9 need different configuration files and metadata.
do_check_kernel() {
  local kernel version package
  kernel=$(next_kernel) || fail "Cannot determine the kernel of the next boot."
  version=$(modinfo -k "$kernel" -F version drbd) || reject_kernel "$kernel" "Kernel $kernel has no DRBD module."
  [ "${version%%.*}" = "$1" ] || reject_kernel "$kernel" "Kernel $kernel has DRBD $version, but the cluster uses DRBD $1."
  remove_line "$REJECTED_KERNELS_FILE" "$kernel"
  for package in $(kernel_packages "$kernel"); do remove_line "$VERSIONS" "$package-"; done
  echo "Kernel $kernel has DRBD $version."
}

# The standby does not run PostgreSQL, so without this test a broken server would show only at the switchover.
do_test_postgresql() {
  local answer
  scratch=$(mktemp -d /var/tmp/futago-update.XXXXXX) || exit
  trap 'rm -rf "$scratch"' EXIT
  chown postgres: "$scratch" && cd "$scratch" || exit
  runuser -u postgres -- "$PG_BIN/initdb" --no-sync --locale=C --auth=reject --pgdata=data >/dev/null || exit
  answer=$(runuser -u postgres -- "$PG_BIN/postgres" --single -D data postgres <<<'SELECT 6 * 7 AS answer') || exit
  [[ $answer == *'answer = "42"'* ]] || fail "PostgreSQL did not answer a test query: $answer"
  "$PG_BIN/psql" --version && "$PG_BIN/pg_ctl" --version
}

do_finish() {
  rm -f "$STATE_DIRECTORY/in-progress" && sync
}

mkdir -p "$RUN_DIRECTORY" && cd / && "do_${1//-/_}" "${@:2}" </dev/null
