# shellcheck shell=bash
# The package functions of update.sh for Enterprise Linux. $EXCLUDED names a package to leave alone, or is empty.

# Only refresh_lists renews the metadata, so that an update can finish while a mirror is unreachable.
run_dnf() {
  dnf -y '--setopt=*.metadata_expire=-1' ${EXCLUDED:+"--exclude=$EXCLUDED"} "$@"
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

# Prints "package NAME INSTALLED AVAILABLE KIND".
list_pending() {
  local all security name version kind installed
  all=$(query_upgrades --latest-limit 1) && security=$(query_upgrades --security) || return
  while read -r name version; do
    [ -n "$name" ] || continue
    kind=other
    [[ $'\n'$security != *$'\n'"$name "* ]] || kind=security
    installed=$(installed_version "$name") || installed=-
    echo "package $name $installed $version $kind"
  done <<<"$all"
}

# An interrupted transaction leaves both the old and the new version in the RPM database.
is_half_installed() {
  [ -n "$(run_dnf -q '--disablerepo=*' repoquery --duplicates 2>&1)" ]
}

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
