# shellcheck shell=sh
# Returns a node to the quorum settings that witness-keep.sh has copied. Other changes to corosync.conf stay.
# Arguments: the directory of the copy, corosync.conf, the options of corosync-qdevice, its certificate database,
# and the CA certificate that it has accepted.
set -e
umask 022

kept=$1 configuration=$2
shift 2
has_device='' reloaded=''
if grep -q 'device {' "$kept/quorum"; then has_device=yes; fi

# Also true if Corosync does not answer.
corosync_expects_vote() {
  [ -z "$reloaded" ] && [ -n "$(corosync-cmapctl quorum.device.net. 2>&1)" ]
}

# After a failure, Corosync might still count on the witness that was to be taken out.
finish() {
  if [ -n "$has_device" ] || corosync_expects_vote; then
    systemctl restart corosync-qdevice
    systemctl enable corosync-qdevice
  fi
  for file; do rm -rf "$file.new"; done
}
trap 'finish "$configuration" "$@"' EXIT
trap 'exit 1' HUP INT TERM

# Everything that needs disk space comes before the first change.
for file; do
  rm -rf "$file.new"
  [ ! -e "$kept/${file##*/}" ] || cp -pR "$kept/${file##*/}" "$file.new"
  for part in "$file.new"/* "$file.new"; do
    [ ! -e "$part" ] || sync -d "$part"
  done
done
{
  sed '/^quorum {/,$d' "$configuration"
  cat "$kept/quorum"
  sed -n '/^logging {/,$p' "$configuration"
} >"$configuration.new"
sync -d "$configuration.new"

[ -n "$has_device" ] || systemctl stop corosync-qdevice
mv "$configuration.new" "$configuration"
corosync-cfgtool -R
reloaded=yes
touch /run/corosync.pid

# The certificates change only now, because they must fit the witness that the running Corosync knows.
for file; do
  rm -rf "$file"
  [ ! -e "$file.new" ] || mv "$file.new" "$file"
done
[ -n "$has_device" ] || systemctl disable corosync-qdevice
for file in "$configuration" "$@"; do
  [ ! -d "${file%/*}" ] || sync -d "${file%/*}"
done
rm -rf "$kept"
