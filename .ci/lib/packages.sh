# shellcheck shell=bash
# Installs the Debian packages that a part of CI needs.

# install_packages PACKAGE...: installs those that are missing. Their services start neither now nor at boot.
install_packages() {
  local policy=/usr/sbin/policy-rc.d package missing=() services service status=0
  for package; do
    [ "$(dpkg-query -W -f '${db:Status-Status}' "$package" 2>/dev/null)" = installed ] || missing+=("$package")
  done
  [ ${#missing[@]} != 0 ] || return 0
  if [ ! -e "${logs:?}/apt-updated" ]; then
    apt-get -q update >/dev/null
    touch "$logs/apt-updated"
  fi

  services=$(printf '%s\n' /etc/init.d/*)
  if [ -e "$policy" ]; then
    policy=
  else
    printf '#!/bin/sh\nexit 101\n' >"$policy"
    chmod 755 "$policy"
  fi
  DEBIAN_FRONTEND=noninteractive apt-get -q -y --no-install-recommends -o DPkg::Lock::Timeout=600 \
    install "${missing[@]}" >/dev/null || status=$?
  [ -z "$policy" ] || rm "$policy"
  for service in /etc/init.d/*; do
    grep -qxF "$service" <<<"$services" || update-rc.d "${service##*/}" disable >/dev/null 2>&1 || true
  done
  return "$status"
}

# Installs what the build needs, and the programs that tests of many groups call.
install_common_packages() {
  install_packages libgtk-3-0 openssh-server openssh-client openssl curl iproute2 e2fsprogs \
    procps drbd-utils pacemaker-cli-utils
  # The tests start their own sshd. This directory normally comes from the package's service.
  mkdir -p /run/sshd
}

# Installs Corosync, Pacemaker and PostgreSQL for tests that run them on this machine's kernel.
install_cluster_packages() {
  install_packages corosync pacemaker crmsh resource-agents psmisc iputils-ping postgresql-15 kmod nftables \
    locales libxml2-utils corosync-qdevice corosync-qnetd
}

# Installs the fence agents, and the two tools that validate their options.
install_fencing_packages() {
  install_packages fence-agents pacemaker crmsh pcs
}

# Installs what docs/workshop.md lists, and the tests' database client and packet capture.
install_lab_packages() {
  install_packages qemu-system-x86 qemu-utils mmdebstrap debian-archive-keyring openipmi uidmap slirp4netns \
    postgresql-client tcpdump
}

# install_old_postgresql VERSION...: installs the servers that the import tests use as sources, from conda-forge.
install_old_postgresql() {
  local version directory
  for version; do
    directory=/var/cache/futago/postgresql/$version
    [ ! -e "$directory/conda-meta/history" ] || [ ! -x "$directory/bin/postgres" ] || continue
    command -v micromamba >/dev/null || {
      echo "micromamba is missing, which gets PostgreSQL $version from conda-forge. Put it on the PATH." >&2
      return 1
    }
    rm -rf "$directory"
    (umask 022 && micromamba create -q -y -p "$directory" -c conda-forge "postgresql=$version" >/dev/null)
  done
}
