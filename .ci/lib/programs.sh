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

# bootstrap_debian13 NAME VARIANT PACKAGE...: installs a Debian 13 with these packages in /var/cache/futago/NAME.
# mmdebstrap starts no service, and this machine gets no mail server.
bootstrap_debian13() {
  local directory=/var/cache/futago/$1 variant=$2
  shift 2
  ! grep -qsxF "$*" "$directory/complete" || return 0
  install_packages mmdebstrap debian-archive-keyring
  rm -rf --one-file-system "$directory"
  mkdir -p "${directory%/*}"
  (umask 022 && timeout 1200 mmdebstrap --quiet --mode=root --variant="$variant" --dpkgopt=force-unsafe-io \
    --include="$*" trixie "$directory")
  echo "$*" >"$directory/complete"
}

# install_debian13 PACKAGE...: for tests that run these packages' programs.
install_debian13() {
  bootstrap_debian13 debian13 essential "$@"
}

# Installs the least that docs/requirements.md asks of a host. A kernel would bring udev and kmod.
install_minimal_host() {
  bootstrap_debian13 minimal minbase systemd-sysv udev kmod openssh-server iproute2
}
