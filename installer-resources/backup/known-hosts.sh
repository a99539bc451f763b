# shellcheck shell=sh
# Replaces a host's keys with those on standard input. Arguments: the known hosts file, the host's name in it.
set -eu
umask 022

mkdir -p "${1%/*}"
{
  [ ! -e "$1" ] || awk -v name="$2" '$1 != name' "$1"
  awk -v name="$2" '{ print name, $0 }'
} >"$1.new"
sync -d "$1.new"
mv "$1.new" "$1"
