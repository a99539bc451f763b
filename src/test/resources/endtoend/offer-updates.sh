#!/bin/sh
# Offers installed packages again, with a higher version, in a local repository that looks like a security repository.
# Arguments: a number that becomes part of the version, a command that alters each unpacked package, and the packages.
set -eu
round=$1 alter=$2
shift 2
mkdir -p /srv/updates /srv/unpacked
cd /srv/unpacked
for package in "$@"; do
  if [ ! -d "$package" ]; then
    apt-get -qq -o APT::Sandbox::User=root download "$package"
    dpkg-deb --raw-extract "$package"_*.deb "$package"
  fi
  rm -rf altered
  cp -a "$package" altered
  sed -i "s/^Version: .*/&+lab$round/" altered/DEBIAN/control
  (cd altered && sh -c "$alter")
  file=/srv/updates/$package-$round.deb
  dpkg-deb -Znone --build altered "$file" >/dev/null
  {
    cat altered/DEBIAN/control
    printf 'Filename: ./%s\nSize: %s\nSHA256: %s\n\n' "${file##*/}" "$(stat -c %s "$file")" "$(sha256sum <"$file" | cut -c -64)"
  } >>/srv/updates/Packages
done
cd /srv/updates
printf 'Suite: lab-security\nDate: %s\nSHA256:\n %s %s Packages\n' \
  "$(date -Ru)" "$(sha256sum <Packages | cut -c -64)" "$(stat -c %s Packages)" >Release
echo 'deb [trusted=yes] file:/srv/updates ./' >/etc/apt/sources.list.d/lab-updates.list
# The lab's image turns dpkg's fsync off, which no real host does.
rm -f /etc/dpkg/dpkg.cfg.d/90futago-lab
sync
