# shellcheck shell=bash
# Installs conda-forge packages other than PostgreSQL, and packages that only Debian 13 has.

# install_from_conda NAME VERSION: installs the package in /var/cache/futago/NAME/VERSION.
install_from_conda() {
  local directory=/var/cache/futago/$1/$2
  [ ! -e "$directory/complete" ] || return 0
  command -v micromamba >/dev/null || {
    echo "micromamba is missing, which gets $1 $2 from conda-forge. Put it on the PATH." >&2
    return 1
  }
  rm -rf "$directory"
  (umask 022 && micromamba create -q -y -p "$directory" -c conda-forge "$1=$2" >/dev/null)
  touch "$directory/complete"
}

# install_debian13 PACKAGE...: installs a minimal Debian 13 with these packages in /var/cache/futago/debian13.
# mmdebstrap starts no service, and this machine gets no mail server.
install_debian13() {
  local directory=/var/cache/futago/debian13
  ! grep -qsxF "$*" "$directory/complete" || return 0
  install_packages mmdebstrap debian-archive-keyring
  rm -rf --one-file-system "$directory"
  mkdir -p "${directory%/*}"
  (umask 022 && timeout 1200 mmdebstrap --quiet --mode=root --variant=essential --dpkgopt=force-unsafe-io \
    --include="$*" trixie "$directory")
  echo "$*" >"$directory/complete"
}
