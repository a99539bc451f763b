# shellcheck shell=bash
# Runs the commands in $1 on a Debian 12 host that has no packages yet. Needs private mount and process namespaces.
# Input: the update script. apt and dpkg are real; systemd is not.
set -e
script=$(cat)
for directory in /opt /boot /run /var /etc/apt /etc/dpkg; do mount -t tmpfs -o mode=755 tmpfs "$directory"; done
mkdir -p /var/{log/apt,cache/apt,lib/{apt/lists/partial,dpkg/{info,updates}}} /etc/apt/{apt.conf,preferences,sources.list}.d
touch /var/lib/dpkg/status
echo 'APT::Sandbox::User root; Dir::Bin::ischroot "/bin/false"; APT::Machine-ID "1";' >/etc/apt/apt.conf
echo force-unsafe-io >/etc/dpkg/dpkg.cfg
echo VERSION_CODENAME=bookworm >/opt/os-release
mount --bind /opt/os-release /etc/os-release
export PATH=$PATH:/usr/sbin:/sbin

sync() { :; }
systemctl() { [ "$1" != is-active ] && echo 0; }
export -f sync systemctl

verb() {
  bash -s -- "$@" <<<"$script"
}

# package NAME VERSION [FIELD [COMMAND]]: puts a package into the suite $SUITE. The command runs in its directory.
package() (
  pool=/opt/pool/${SUITE:-bookworm}
  mkdir -p "/opt/build/$1-$2/DEBIAN" "$pool"
  cd "/opt/build/$1-$2"
  printf '%s\n' "Package: $1" "Version: $2" 'Architecture: all' 'Maintainer: -' 'Description: -' ${3:+"$3"} >DEBIAN/control
  eval "${4-}"
  dpkg-deb -Znone --build . "$pool/$1-$2.deb" >&2
)

# publish [SUITE [CODENAME]], by $ORIGIN
# shellcheck disable=SC2120 # The tests pass the codename.
publish() (
  suite=${1:-bookworm}
  index=main/binary-$(dpkg --print-architecture)/Packages
  mkdir -p "/opt/dists/$suite/${index%/*}" "/opt/pool/$suite"
  cd "/opt/dists/$suite"
  find "/opt/pool/$suite" -name '*.deb' | while read -r file; do
    dpkg-deb --field "$file"
    printf '%s\n' "Filename: ${file#/opt/}" "Size: $(stat -c %s "$file")" "SHA256: $(sha256sum <"$file" | cut -c -64)" ''
  done >"$index"
  printf '%s\n' {Origin,Label}": ${ORIGIN:-Debian}" "Suite: $suite" "Codename: ${2:-$suite}" "Date: $(date -Ru)" \
    'Components: main' SHA256: " $(sha256sum <"$index" | cut -c -64) $(stat -c %s "$index") $index" >Release
  echo "deb [trusted=yes] copy:/opt $suite main" >"/etc/apt/sources.list.d/$suite.list"
  find /var/lib/apt/lists -type f -delete
)

add() {
  { apt-get update && apt-get -y install "$@"; } >&2
}

# Publishes a kernel of 2 MiB and its metapackage. As on Ubuntu 22.04, its modules also accept an unsigned variant.
kernel() {
  local release=6.1.0-$1-amd64
  package "linux-image-unsigned-$release" 1
  package "linux-modules-$release" 1 "Depends: linux-image-$release | linux-image-unsigned-$release"
  package "linux-image-$release" 1 "Depends: linux-modules-$release" "mkdir boot; head -c 2M /dev/zero >boot/vmlinuz-$release"
  package linux-image-amd64 "$1" "Depends: linux-image-$release"
  publish bookworm
}

eval "$1"
