# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# The TLS certificate, updates, reboots and the end of support.

readonly CERTIFICATE_WARNING_SECONDS=$((30 * DAY))
# Automatic updates get this long to install a package, and a mirror this long to come back.
readonly UPDATE_GRACE_SECONDS=$WEEK
readonly FETCH_TIMEOUT_SECONDS=1800
readonly WAITING_UPDATES=$STATE_DIRECTORY/waiting-updates
readonly FETCH_TRIED=$STATE_DIRECTORY/fetch-tried FETCH_FAILING=$STATE_DIRECTORY/fetch-failing
readonly REBOOT_MARK=/run/reboot-required
# The package lists are fetched into a separate directory, so that "apt upgrade" is not affected.
readonly APT_OPTIONS=(-qq -o "Dir::State::Lists=$STATE_DIRECTORY/lists" -o Dir::Cache::pkgcache=
  -o Dir::Cache::srcpkgcache=)

# postgres owns the data directory, and could replace a file with a pipe or with a link to a device.
as_postgres() {
  setpriv --reuid=postgres --regid=postgres --init-groups timeout -k 1 10 "$@" 2>/dev/null
}

check_certificate() {
  local file=$MOUNT/data/server.crt expiry severity=$THIS_WEEK
  data_is_mounted || return 0
  expiry=$(as_postgres openssl x509 -noout -enddate -in "$file") || return 0
  expiry=$(date -d "${expiry#*=}" +%s) || return 0
  ((expiry - now >= WEEK)) || severity=$TODAY
  if ((expiry - now > CERTIFICATE_WARNING_SECONDS)); then
    report_ok certificate:server
  else
    report certificate:server "$severity" "alerts.certificate" "$file" "$(format_time "$expiry")"
  fi
}

uses_apt() {
  command -v apt-get >/dev/null
}

# Without these options, both programs succeed although a repository is unreachable.
fetch_package_lists() {
  if uses_apt; then
    mkdir -p "$STATE_DIRECTORY/lists/partial"
    timeout "$FETCH_TIMEOUT_SECONDS" nice apt-get "${APT_OPTIONS[@]}" -o Acquire::Languages=none \
      -o APT::Update::Error-Mode=any update
  else
    timeout "$FETCH_TIMEOUT_SECONDS" nice dnf -q makecache --refresh '--setopt=*.skip_if_unavailable=false'
  fi
}

check_package_lists() {
  local tried since
  tried=$(read_number "$FETCH_TRIED") || tried=0
  if ((now - tried >= DAY || now < tried)); then
    echo "$now" >"$FETCH_TRIED"
    if fetch_package_lists >/dev/null 2>&1; then
      rm -f "$FETCH_FAILING"
    elif [ ! -s "$FETCH_FAILING" ]; then
      echo "$now" >"$FETCH_FAILING"
    fi
  fi
  if since=$(read_number "$FETCH_FAILING") && ((now - since >= UPDATE_GRACE_SECONDS)); then
    report updates:lists "$THIS_WEEK" "alerts.fetch" "$NODE" "$(format_time "$since")"
  else
    report_ok updates:lists
  fi
}

# PostgreSQL's own repositories do not mark security releases, so every PostgreSQL update counts.
list_important_updates() {
  local listed
  if uses_apt; then
    nice apt-get "${APT_OPTIONS[@]}" -s dist-upgrade | awk '$1 == "Inst" && (/-security/ || $2 ~ /^postgresql/) { print $2 }'
    return
  fi
  listed=$(timeout "$FETCH_TIMEOUT_SECONDS" nice dnf -q check-update --security)
  [[ $? =~ ^(0|100)$ ]] || return 1
  listed+=$'\n'$(timeout "$FETCH_TIMEOUT_SECONDS" nice dnf -q check-update 'postgresql*')
  awk '/^[^ ]+\.[a-z0-9_]+( |$)/ { sub(/\.[^.]*$/, "", $1); print $1 }' <<<"$listed"
}

# Both nodes report the same problem, so that one message covers both.
check_updates() {
  local packages package since overdue=() lines=
  local -A first_seen=()
  packages=$(list_important_updates 2>/dev/null | sort -u) || return 0
  [ ! -s "$WAITING_UPDATES" ] || while read -r since package; do
    [ -z "$package" ] || first_seen[$package]=$since
  done <"$WAITING_UPDATES"
  for package in $packages; do
    since=${first_seen[$package]:-$now}
    lines+="$since $package"$'\n'
    ((now - since < UPDATE_GRACE_SECONDS)) || overdue+=("$package")
  done
  printf %s "$lines" >"$WAITING_UPDATES"
  if ((${#overdue[@]} > 0)); then
    report updates:waiting "$THIS_WEEK" "alerts.updates" "$NODE" "${overdue[*]}"
  else
    report_ok updates:waiting
  fi
}

# Prints the kernel that the next boot will use. Without grubby, that is the newest one of the running flavor.
next_kernel() {
  local running=$1 kernels
  if command -v grubby >/dev/null; then
    grubby --default-kernel
  else
    [[ $running =~ ^[0-9.]+(-[0-9]+|\+[a-z0-9.+]+)?(-.*)?$ ]] || return 0
    kernels=$(printf '%s\n' /boot/vmlinuz-* | grep -E -- "^/boot/vmlinuz-[0-9.]+(-[0-9]+|\+[a-z0-9.+]+)?${BASH_REMATCH[2]}\$")
    sort -V <<<"$kernels" | tail -n 1
  fi
}

kernel_is_outdated() {
  local running next
  running=$(uname -r)
  kernel_is_installed "$running" && next=$(next_kernel "$running") && [[ $next == */vmlinuz-* ]] &&
    [ "${next##*/vmlinuz-}" != "$running" ]
}

# In a container, the kernel belongs to the host.
kernel_is_installed() {
  [ -e "/boot/vmlinuz-$1" ]
}

# Arguments: the problem, the product. "futago status" has its own notice, and ignores a key with two dots.
check_support() {
  local day
  if day=$(ending_support "$2"); then
    report "$1" "$THIS_WEEK" "alerts.support.ending" "$2" "$NODE" "$day"
  else
    report_ok "$1"
  fi
}

check_postgresql_support() {
  local version
  data_is_mounted && version=$(as_postgres head -c 8 "$MOUNT/data/PG_VERSION") || return 0
  check_support updates:postgresql-support "PostgreSQL ${version//[^0-9.]/}"
}

check_system() {
  check_certificate
  check_support updates:system-support "$(system_name)"
  check_postgresql_support
  check_package_lists
  check_updates
  if [ -e "$REBOOT_MARK" ] || kernel_is_outdated; then
    report reboot:due "$THIS_WEEK" "alerts.reboot" "$NODE"
  else
    report_ok reboot:due
  fi
}
