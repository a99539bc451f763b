# shellcheck shell=bash
# The package functions of update.sh for Enterprise Linux. They leave out the package $EXCLUDED and the kernel releases
# in $REJECTED_KERNELS; both can be empty.

# A DRBD module is built for a whole series, such as 5.14.0-570, so its other kernels would fail too.
kernel_pattern() {
  local series=${1%%-*}- build=${1#*-}
  series+=${build%%.*}
  if [[ $(uname -r) == "$series".* ]]; then echo "kernel*-${1%.*}"; else echo "kernel*-$series.*"; fi
}

# Only refresh_lists renews the metadata, so that an update can finish while a mirror is unreachable. With --nobest, a
# package that cannot be installed does not block the others.
run_dnf() {
  local kernel patterns=$EXCLUDED
  for kernel in $REJECTED_KERNELS; do patterns+="${patterns:+,}$(kernel_pattern "$kernel")"; done
  dnf -y --nobest '--setopt=*.metadata_expire=-1' ${patterns:+"--exclude=$patterns"} "$@"
}

# Several kernels can be installed at once.
installed_version() {
  local versions
  versions=$(rpm -q --qf '%{EVR}\n' "$1") && sort -V <<<"$versions" | tail -n 1
}

# Without the option, dnf succeeds although a repository is unreachable.
refresh_lists() {
  dnf -y -q makecache --refresh '--setopt=*.skip_if_unavailable=false'
}

query_upgrades() {
  run_dnf -q repoquery --upgrades --arch "$(uname -m),noarch" --qf '%{name} %{evr}' "$@"
}

# Prints "NAME VERSION" for each package that an upgrade would install. Unlike the table, these lines are never wrapped.
resolve_upgrade() {
  local output
  output=$(run_dnf --verbose --assumeno upgrade 2>&1)
  if [[ $output != *'Dependencies resolved.'* ]]; then
    tail -n 5 <<<"$output" >&2
    return 1
  fi
  sed -nE 's/^---> Package (\S+)\.\w+ (\S+) will be (an upgrade|installed|obsoleting)$/\1 \2/p' <<<"$output"
}

# Prints "package NAME INSTALLED AVAILABLE KIND" and "kept NAME".
list_pending() {
  local newer resolved security name version kind installed
  newer=$(query_upgrades --latest-limit 1) && security=$(query_upgrades --security) && resolved=$(resolve_upgrade) || return
  while read -r name version; do
    [ -n "$name" ] || continue
    kind=other
    [[ $'\n'$security != *$'\n'"$name "* ]] || kind=security
    installed=$(installed_version "$name") || installed=-
    echo "package $name $installed $version $kind"
  done <<<"$resolved"
  while read -r name _; do
    [[ -z $name || $'\n'$resolved == *$'\n'"$name "* ]] || echo "kept $name"
  done <<<"$newer"
}

# An interrupted transaction leaves both the old and the new version in the RPM database.
is_half_installed() {
  [ -n "$(run_dnf -q '--disablerepo=*' repoquery --duplicates 2>&1)" ]
}

# Only apt needs these: here, PostgreSQL has no metapackage, dnf removes old kernels, and it can undo a transaction.
keep_installed() { :; }
check_boot_space() { :; }
kernel_packages() { :; }

download_all() {
  run_dnf --downloadonly upgrade
}

upgrade_all() {
  ! is_half_installed || run_dnf remove --duplicates
  run_dnf upgrade
}

upgrade_one() {
  dnf -y upgrade "$1"
}
