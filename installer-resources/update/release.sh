# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154 # The three files share their variables.
# A machine's part of "futago upgrade --os". Futago sends it with apt.sh and update.sh.

OLD_RELEASE={{oldRelease}}
NEW_RELEASE={{newRelease}}
NEW_VERSION_ID={{newVersionId}}
EXTRA_PACKAGES=({{extraPackages}})
# The fence agents whose packages are among those.
FENCE_AGENTS=({{fenceAgents}})
# The database, the cluster or the login would not work without these.
NEEDED_PACKAGES='^((postgresql|pacemaker|corosync|drbd|fence-agents-).*|crmsh|resource-agents|pgbackrest|openssh-server|sudo)$'
CIB_FILE=/var/lib/pacemaker/cib/cib.xml
# The new release's sources and package lists, until the upgrade of this node begins.
CANDIDATE=/var/cache/futago/release
JOB_VARIABLES=(OLD_RELEASE NEW_RELEASE EXTRA_PACKAGES FENCE_AGENTS NEEDED_PACKAGES CIB_FILE CANDIDATE)
# For unpacking, two initial RAM disks and the logs.
SPARE_MIB=500

# Reads a file of package sources, and changes only its suites. A key's file name can contain the release, too. The field
# "Suites" continues on indented lines. print_stale_sources has apt check the result.
rename_suites() {
  local rename="s/([[:blank:]:])$OLD_RELEASE(\$|[-/[:space:]])/\\1$NEW_RELEASE\\2/g"
  sed -E "/^[[:blank:]]*deb(-src)?[[:blank:]]+(\[[^]]*\][[:blank:]]*)?cdrom:/s/^/# /
    /^[[:blank:]]*deb(-src)?[[:blank:]]/I$rename
    /^Suites[[:blank:]]*:/I,/^([^#[:blank:]]|\$)/{
      /^(Suites|[[:blank:]])/I{ $rename; $rename; }
    }"
}

# Prints the paths of the source files, relative to /etc/apt.
source_files() (
  cd /etc/apt || exit
  for file in sources.list sources.list.d/*.{list,sources}; do
    [ ! -f "$file" ] || echo "$file"
  done
)

# A source can contain a password, so each copy keeps its file's mode.
write_candidate_sources() {
  local file
  rm -rf "$CANDIDATE"/sources.list{,.d} && mkdir -p "$CANDIDATE"/{sources.list.d,lists/partial} || return
  while IFS= read -r file; do
    cp -pL "/etc/apt/$file" "$CANDIDATE/$file" && rename_suites <"/etc/apt/$file" >"$CANDIDATE/$file" || return
  done < <(source_files)
}

# Makes apt_get use the new release without changing the node's own sources.
use_candidate() {
  APT_OPTIONS=(-o "Dir::Etc::SourceList=$CANDIDATE/sources.list" -o "Dir::Etc::SourceParts=$CANDIDATE/sources.list.d"
    -o "Dir::State::Lists=$CANDIDATE/lists" -o "Dir::Cache::pkgcache=$CANDIDATE/pkgcache.bin"
    -o "Dir::Cache::srcpkgcache=$CANDIDATE/srcpkgcache.bin" -o APT::Default-Release=)
}

# Whether the extra packages have every fence agent that the cluster uses.
has_all_fence_agents() {
  local agents agent
  ((${#FENCE_AGENTS[@]} > 0)) && agents=$(sed -n '/class="stonith"/s/.* type="\([^"]*\)".*/\1/p' "$CIB_FILE") || return
  for agent in $agents; do
    [[ " ${FENCE_AGENTS[*]} " == *" $agent "* ]] || return
  done
}

has_entries() {
  grep -qsE '^[[:blank:]]*[^#[:space:]]' "$@" /dev/null
}

# In the new release, the package fence-agents brings every agent, with 800 MB of cloud libraries. A minus removes it.
full_upgrade() {
  local packages=("${EXTRA_PACKAGES[@]}")
  # These programs have left the package systemd. Without them, their disks would not appear at boot.
  ! has_entries /etc/{crypt,integrity,verity}tab || packages+=(systemd-cryptsetup)
  ! has_entries {/etc,/usr/local/lib}/repart.d/*.conf || packages+=(systemd-repart)
  ! has_all_fence_agents || packages+=(fence-agents-)
  apt_with_pins --no-install-recommends -o APT::Get::AutomaticRemove=false "$@" full-upgrade "${packages[@]}"
}

repair_dependencies() {
  apt_with_pins --no-install-recommends -o APT::Get::AutomaticRemove=false "$@" --fix-broken install
}

# Reads a simulation, and prints "needed NAME" or "removed NAME" for each package that it removes.
classify_removals() {
  awk -v needed="$NEEDED_PACKAGES" '$1 == "Remv" && $2 != "fence-agents" { print ($2 ~ needed ? "needed" : "removed"), $2 }'
}

# without_losses COMMAND...: the new release could not install the old PostgreSQL again.
without_losses() {
  local removals
  removals=$("$@" --simulate | classify_removals) || return
  ! grep '^needed ' <<<"$removals" || { echo "apt would remove the packages above, which the cluster needs."; return 1; }
  "$@"
}

free_mib() {
  df -Pm "$1" | awk 'NR == 2 { print $4 }'
}

# Prints "space DIRECTORY NEEDED FREE", in MiB, for each file system that is too small.
check_release_space() {
  local summary download growth directory needed
  summary=$(full_upgrade --print-uris) || return
  download=$(awk "/^'/ { total += \$3 } END { printf \"%d\", total / 1048576 }" <<<"$summary")
  growth=$(awk '/^After this operation.*additional/ { gsub(/,/, "", $4); size = $4 * ($5 == "GB" ? 1000 : $5 == "MB") }
    END { printf "%d", size }' <<<"$summary")
  echo "download $download"
  if [ "$(stat -c %d /usr)" = "$(stat -c %d /var/cache/apt/archives)" ]; then
    set -- /usr $((download + growth + SPARE_MIB))
  else
    set -- /usr $((growth + SPARE_MIB)) /var/cache/apt/archives "$download"
  fi
  while (($# > 0)); do
    directory=$1 needed=$2
    shift 2
    (($(free_mib "$directory") >= needed)) || echo "space $directory $needed $(free_mib "$directory")"
  done
  check_boot_space
}

# Pacemaker 3 drops these. Futago writes none of them.
print_dropped_configuration() {
  local cib
  cib=$(cibadmin --query --scope configuration 2>/dev/null || cat "$CIB_FILE") || return
  grep -oE '<(master|lifetime)[ >]|class="(nagios|upstart)"|name="stonith-action" value="poweroff"' <<<"$cib" |
    tr -d '<>' | sort -u | sed 's/^/dropped /'
  return 0
}

# The sources that would stay with the old release, also under another name such as "oldstable-security".
print_stale_sources() {
  {
    other_releases "$NEW_RELEASE" | tr , '\n' | sed -n "s/^.*:\(.*\)=$OLD_RELEASE.*/stale \1/p"
    # shellcheck disable=SC2016 # apt expands it.
    apt-get "${APT_OPTIONS[@]}" indextargets --format '$(RELEASE)' | sed -nE "s/^$OLD_RELEASE(\$|[-/].*)/stale &/p"
  } | sort -u
}

# The new release's apt rejects a key that is certified only with SHA-1. Without gpg, no vendor's key can be examined.
print_weak_keys() {
  local file home
  home=$(mktemp -d) || return
  for file in /etc/apt/trusted.gpg{,.d/*} $(grep -rihoP 'signed-by[=:] *\K/[^] ,]+' "$CANDIDATE"/sources.list*); do
    [[ -s $file && $file != */debian-archive-* ]] || continue
    gpg --homedir "$home" --list-packets "$file" 2>/dev/null | awk '
      /^:public key packet/ { keys++ }
      /sigclass/ { certifies = /sigclass 0x1[03]/ }
      certifies && /digest algo (8|9|10|11),/ && !strong[keys]++ { sound++ }
      END { exit !(keys && sound == keys) }' || echo "weak-key $file"
  done | sort -u
  rm -rf "$home"
}

print_simulation() {
  local simulation
  if ! simulation=$(full_upgrade --simulate 2>&1); then
    echo "unresolved $(grep -E '^(E:| .*(Depends|Breaks|Conflicts):)' <<<"$simulation" | head -n 5 | paste -s -d ' ')"
    return
  fi
  grep -qE "^Inst base-files \[[^]]*\] \($NEW_VERSION_ID\." <<<"$simulation" || { echo no-source; return; }
  echo "packages $(grep -c '^Inst ' <<<"$simulation")"
  classify_removals <<<"$simulation"
  check_release_space
}

# release-state: NodeRelease.java reads this output.
do_release_state() {
  local marker
  # shellcheck source=/dev/null
  (. /etc/os-release && echo "system $ID ${VERSION_ID:-}") || exit
  for marker in started installed unverified; do
    [ ! -e "$RELEASE_STATE/$marker" ] || echo "$marker"
  done
  [ ! -e "$STATE_DIRECTORY/in-progress" ] || echo in-progress
  [ ! -e /proc/drbd ] || sed -n 's/^version: \([0-9]*\).*/drbd \1/p' /proc/drbd
  echo end
}

# release-survey [witness]: tries the upgrade on the candidate sources. ReleaseSurvey.java reads this output.
do_release_survey() {
  local errors
  wait_for_installation
  echo "architecture $(dpkg --print-architecture)"
  apt-mark showhold | sed 's/^/held /' || exit
  [ "${1:-}" = witness ] || print_dropped_configuration || exit
  ! is_half_installed || echo interrupted
  [ ! -e "${PG_BIN%/bin}/lib/plpython3.so" ] || echo plpython
  write_candidate_sources && use_candidate || exit
  if errors=$(refresh_lists 2>&1 >/dev/null); then
    print_stale_sources && print_weak_keys && print_simulation || exit
  else
    # An address can contain a password.
    sed -E 's,://[^/@ ]*@,://,g; s/^E: /source /p; d' <<<"$errors" | head -n 5 | grep . || echo "source apt-get update"
  fi
  echo end
}

do_release_download() {
  use_candidate && full_upgrade -o APT::Status-Fd=3 --download-only 3>&1 && sync
}

# A newer udev or driver can name an interface differently, and the node would boot without its addresses.
pin_interface_names() {
  local path name properties link
  for path in /sys/class/net/*; do
    name=${path##*/}
    [ -e "$path/device" ] || continue
    properties=$(udevadm info --query=property "$path") || continue
    grep -qx 'ID_NET_LINK_FILE=.*/lib/systemd/network/99-default.link' <<<"$properties" || continue
    # The kernel's own names, such as eth0, are not udev's to assign.
    [ "$(cat "$path/name_assign_type" 2>/dev/null)" = 4 ] || continue
    link=$(ip -o link show dev "$name") || continue
    [[ $link =~ permaddr\ ([0-9a-f:]{17}) || $link =~ link/ether\ ([0-9a-f:]{17}) ]] || continue
    mkdir -p /etc/systemd/network &&
      printf '# Written by Futago before the upgrade to %s.\n[Match]\nPermanentMACAddress=%s\n\n[Link]\nName=%s\n' \
        "$NEW_RELEASE" "${BASH_REMATCH[1]}" "$name" >"/etc/systemd/network/10-futago-$name.link" || return
  done
}

# The new release no longer reads this file.
keep_sysctl_settings() {
  ! grep -qsE '^[[:blank:]]*[^#;[:space:]]' /etc/sysctl.conf || cp -p /etc/sysctl.conf /etc/sysctl.d/99-sysctl-kept.conf
}

# The package lists match what has been downloaded, so the installation needs no network.
switch_sources() {
  local file
  mkdir -p "$RELEASE_STATE/$OLD_RELEASE/sources.list.d" || return
  while IFS= read -r file; do
    [ -e "$RELEASE_STATE/$OLD_RELEASE/$file" ] || { cp -pL "/etc/apt/$file" "$RELEASE_STATE/$OLD_RELEASE/$file" && sync; } || return
    rename_suites <"$RELEASE_STATE/$OLD_RELEASE/$file" >"/etc/apt/$file" || return
  done < <(source_files)
  grep -ls Default-Release /etc/apt/apt.conf /etc/apt/apt.conf.d/* |
    xargs --no-run-if-empty -d '\n' sed -i -E "/Default-Release/s/$OLD_RELEASE|oldstable/$NEW_RELEASE/g"
  find "$CANDIDATE/lists" -maxdepth 1 -type f ! -name lock -exec cp -p -t /var/lib/apt/lists {} + || refresh_lists
}

# The cluster software stays blocked across reboots, until the upgraded node has been tested.
install_release_on_node() {
  systemctl stop pacemaker && systemctl stop corosync || return
  mkdir -p "$RELEASE_STATE" && touch "$RELEASE_STATE"/{started,unverified} || return
  block_cluster_start /etc "$RELEASE_STATE/blocked" && install_release
}

install_release() {
  date "+futago upgrade --os, %F %T %Z"
  APT_OPTIONS=(-o APT::Default-Release=)
  mkdir -p "$RELEASE_STATE" && touch "$RELEASE_STATE/started" && sync || return
  if [ ! -e "$RELEASE_STATE/prepared" ]; then
    keep_installed "${CLUSTER_PACKAGES[@]}"
    pin_interface_names && keep_sysctl_settings && switch_sources && sync && touch "$RELEASE_STATE/prepared" && sync || return
    # The survey has simulated this.
    full_upgrade -o APT::Status-Fd=3 3>&1 || return
  else
    # Each repair can fail because of what the next one cures.
    DEBIAN_FRONTEND=noninteractive dpkg --configure -a --force-confdef --force-confold
    refresh_lists
    without_losses repair_dependencies
    without_losses full_upgrade -o APT::Status-Fd=3 3>&1 || return
  fi
  sync && cp /proc/sys/kernel/random/boot_id "$RELEASE_STATE/installed" && rm -rf "$CANDIDATE" && sync
}

do_release_install() {
  require_standby
  wait_for_installation
  [ -e "$RELEASE_STATE/installed" ] || run_as_job install_release_on_node
}

# The witness's services keep running, and their packages restart them.
do_release_install_on_witness() {
  wait_for_installation
  [ -e "$RELEASE_STATE/installed" ] || run_as_job install_release
}

do_release_reboot_is_due() {
  [ "$(</proc/sys/kernel/random/boot_id)" = "$(<"$RELEASE_STATE/installed")" ]
}

do_release_unblock() {
  rm -f "$RELEASE_STATE/blocked" /etc/systemd/system/*.service.d/futago-update.conf && systemctl daemon-reload
}

do_release_finish() {
  rm -f "$RELEASE_STATE"/{started,prepared,installed} && do_finish
}

do_release_verified() {
  rm -f "$RELEASE_STATE/unverified" && sync
}
