# shellcheck shell=sh
# Copies a node's quorum settings, for witness-undo.sh.
# Arguments: the directory of the copy, corosync.conf, the options of corosync-qdevice, its certificate database,
# and the CA certificate that it has accepted.
set -e
umask 077

rm -rf "$1.new"
mkdir -p "$1.new"
sed -n '/^quorum {/,/^}/p' "$2" >"$1.new/quorum"
for file in "$3" "$4" "$5"; do
  [ ! -e "$file" ] || cp -pR "$file" "$1.new/${file##*/}"
done
for file in "$1.new"/*/* "$1.new"/* "$1.new"; do
  [ ! -e "$file" ] || sync -d "$file"
done
mv "$1.new" "$1"
sync -d "${1%/*}"
