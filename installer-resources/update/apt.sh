# shellcheck shell=bash
# The package functions of update.sh for Debian and Ubuntu. They leave out the package $EXCLUDED and the kernel releases
# in $REJECTED_KERNELS; both can be empty.

# Ubuntu rolls some updates out by machine ID. Waiting for the end of the rollout gives both nodes the same versions.
apt_get() {
  DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1 apt-get -q -y -o DPkg::Lock::Timeout=600 -o Dpkg::Use-Pty=0 \
    -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold \
    -o APT::Get::Never-Include-Phased-Updates=true "${APT_OPTIONS[@]}" "$@"
}

# If only one variant of a kernel is ruled out, apt installs another.
image_names() {
  echo "linux-image-$1 linux-image-$1-unsigned linux-image-unsigned-$1"
}

print_pins() {
  local kernel
  if [ -n "$EXCLUDED" ]; then
    printf 'Package: %s\nPin: version %s\nPin-Priority: 1001\n\n' "$EXCLUDED" "$(installed_version "$EXCLUDED")"
  fi
  for kernel in $REJECTED_KERNELS; do
    printf 'Package: %s\nPin: version *\nPin-Priority: -1\n\n' "$(image_names "$kernel")"
  done
  [ ! -e /etc/apt/preferences ] || cat /etc/apt/preferences
}

# A pin leaves nothing behind after a crash, as a hold would.
apt_with_pins() {
  local pins=()
  if [ -n "$EXCLUDED$REJECTED_KERNELS" ]; then
    print_pins >"$RUN_DIRECTORY/preferences" || return
    pins=(-o "Dir::Etc::Preferences=$RUN_DIRECTORY/preferences")
  fi
  apt_get "${pins[@]}" "$@"
}

# Unlike dist-upgrade, this never removes a package.
apt_upgrade() {
  apt_with_pins --with-new-pkgs --no-install-recommends --fix-broken --no-remove "$@" upgrade
}

installed_version() {
  dpkg-query -W -f '${Version}' "$1" 2>/dev/null
}

refresh_lists() {
  apt_get -o APT::Update::Error-Mode=any update
}

# Prints LABEL:ARCHIVE=CODENAME for each source of the distribution that belongs to another release than the given one.
other_releases() {
  apt-cache "${APT_OPTIONS[@]}" policy | awk -F , -v release="$1" '
    sub(/^ +release /, "") {
      split("", field)
      for (i = 1; i <= NF; i++) field[substr($i, 1, 1)] = substr($i, 3)
      if (field["o"] !~ /^(Debian|Ubuntu)/ || release == "" || field["n"] == "") next
      if (index(field["n"] "-", release "-") != 1) printf "%s:%s=%s,", field["l"], field["a"], field["n"]
    }'
}

# Prints "package NAME INSTALLED AVAILABLE KIND" and "kept NAME". A package that only another release has is followed by
# "other-release ARCHIVE CODENAME"; a source that is pinned out of the way does no harm.
# apt prints "Inst NAME [INSTALLED] (AVAILABLE LABEL:VERSION/ARCHIVE, ... [ARCHITECTURE])".
list_pending() {
  local others
  others=$(other_releases "$CODENAME") || return
  apt_upgrade --simulate | awk -v others="$others" '
    BEGIN {
      for (i = split(others, pairs, ","); i > 0; i--) {
        split(pairs[i], pair, "=")
        codenames[pair[1]] = pair[2]
      }
    }
    function only_other_release(text,    origins, i, source) {
      sub(/^[^(]*\([^ ]* /, "", text)
      sub(/ \[[^]]*\]\).*/, "", text)
      for (i = split(text, origins, ", "); i > 0; i--) {
        source = origins[i]
        sub(/:[^\/]*\//, ":", source)
        if (source == "" || !(source in codenames)) return ""
      }
      return source
    }
    /^[^ ]/ { kept = /(kept back|due to phasing):$/ }
    kept && /^ / { for (i = 1; i <= NF; i++) print "kept", $i }
    $1 == "Inst" {
      kind = /-security|-Security/ ? "security" : "other"
      source = only_other_release($0)
      gsub(/[][()]/, "", $4)
      if ($3 ~ /^\[/) print "package", $2, substr($3, 2, length($3) - 2), $4, kind
      else print "package", $2, "-", substr($3, 2), kind
      if (source != "") print "other-release", substr(source, index(source, ":") + 1), codenames[source]
    }'
}

# Judges by the package states and by dpkg's journal. "dpkg --audit" also reports harmless flaws in a package's fields.
is_half_installed() {
  local states
  states=$(dpkg-query -W -f '${db:Status-Abbrev}\n' 2>/dev/null) || return 0
  grep -qE '^(.[UFHWt]|..R)' <<<"$states" || compgen -G "${DPKG_ADMINDIR:-/var/lib/dpkg}/updates/[0-9]*" >/dev/null
}

# A package that came as a dependency of a metapackage would be autoremoved once that moves to the next version.
keep_installed() {
  apt-mark showauto "$@" | xargs --no-run-if-empty apt-mark manual
}

# Prints the packages to name in order to remove a kernel; nothing if it is not from a package.
kernel_packages() {
  local name
  dpkg-query --search "/boot/vmlinuz-$1" >/dev/null 2>&1 || return 0
  for name in $(image_names "$1"); do
    [ -z "$(apt-cache -o APT::Cmd::Pattern-Only=true show "$name" 2>/dev/null)" ] || echo "$name"
  done
}

# Prints "boot-full FREE NEEDED PACKAGE...", in MiB, if /boot has no space for another kernel like the newest. The
# packages are those of the kernels that are neither the newest nor running. apt never removes them by itself.
check_boot_space() {
  local releases newest free needed release removable=()
  releases=$(find /boot -maxdepth 1 -name 'vmlinuz-[0-9]*' -printf '%f\n' | sed 's/^vmlinuz-//' | sort -V)
  newest=$(tail -n 1 <<<"$releases")
  [ -n "$newest" ] || return 0
  # An initramfs is rebuilt beside the old one, so it counts twice.
  needed=$(find /boot -maxdepth 1 -name "*-$newest" -printf '%k %f\n' |
    awk '{ total += $1 * ($2 ~ /^initrd/ ? 2 : 1) } END { print total }')
  free=$(df -Pk /boot | awk 'NR == 2 { print $4 }') || return
  ((free < needed)) || return 0
  for release in $releases; do
    [[ $release == "$newest" || $release == "$(uname -r)" ]] || removable+=("$(kernel_packages "$release" | xargs)")
  done
  echo "boot-full $((free / 1024)) $(((needed + 1023) / 1024)) ${removable[*]}"
}

download_all() {
  apt_upgrade -o APT::Status-Fd=3 --download-only 3>&1
}

# A package that cannot be configured must not block the upgrade that replaces it.
upgrade_all() {
  DEBIAN_FRONTEND=noninteractive dpkg --configure -a --force-confdef --force-confold
  apt_upgrade -o APT::Status-Fd=3 3>&1
}

upgrade_one() {
  apt_get --no-install-recommends --no-remove --only-upgrade install "$1"
}
