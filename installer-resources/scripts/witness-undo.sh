# shellcheck shell=sh
# Returns a node to the quorum settings that witness-keep.sh has copied. Other changes to corosync.conf stay.
# Arguments: the directory of the copy, corosync.conf, the options of corosync-qdevice, its certificate database,
# and the CA certificate that it has accepted.
set -e
umask 022

systemctl disable --now corosync-qdevice
for file in "$3" "$4" "$5"; do
  rm -rf "$file"
  [ ! -e "$1/${file##*/}" ] || cp -pR "$1/${file##*/}" "$file"
done
{
  sed '/^quorum {/,$d' "$2"
  cat "$1/quorum"
  sed -n '/^logging {/,$p' "$2"
} >"$2.new"
sync
mv "$2.new" "$2"

corosync-cfgtool -R
touch /run/corosync.pid
if grep -q 'device {' "$2"; then
  systemctl enable --now corosync-qdevice
fi
rm -rf "$1"
