# shellcheck shell=bash
# The package functions of update.sh for Debian and Ubuntu. $EXCLUDED names a package to leave alone, or is empty.

apt_get() {
  DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1 apt-get -q -y -o DPkg::Lock::Timeout=600 -o Dpkg::Use-Pty=0 \
    -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold "$@"
}

# Unlike dist-upgrade, this never removes a package. A pin leaves nothing behind after a crash, as a hold would.
apt_upgrade() {
  local pins=()
  if [ -n "$EXCLUDED" ]; then
    {
      printf 'Package: %s\nPin: version %s\nPin-Priority: 1001\n\n' "$EXCLUDED" "$(installed_version "$EXCLUDED")"
      [ ! -e /etc/apt/preferences ] || cat /etc/apt/preferences
    } >"$RUN_DIRECTORY/preferences" || return
    pins=(-o "Dir::Etc::Preferences=$RUN_DIRECTORY/preferences")
  fi
  apt_get "${pins[@]}" --with-new-pkgs --no-install-recommends --fix-broken --no-remove "$@" upgrade
}

installed_version() {
  dpkg-query -W -f '${Version}' "$1" 2>/dev/null
}

refresh_lists() {
  apt_get -o APT::Update::Error-Mode=any update
}

# Prints "package NAME INSTALLED AVAILABLE KIND" and "kept NAME". apt prints "Inst NAME [INSTALLED] (AVAILABLE ORIGIN...".
list_pending() {
  apt_upgrade --simulate | awk '
    /^[^ ]/ { kept = /kept back:$/ }
    kept && /^ / { for (i = 1; i <= NF; i++) print "kept", $i }
    $1 == "Inst" {
      kind = /-security|-Security/ ? "security" : "other"
      gsub(/[][()]/, "", $4)
      if ($3 ~ /^\[/) print "package", $2, substr($3, 2, length($3) - 2), $4, kind
      else print "package", $2, "-", substr($3, 2), kind
    }'
}

is_half_installed() {
  [ -n "$(dpkg --audit 2>&1)" ]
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
