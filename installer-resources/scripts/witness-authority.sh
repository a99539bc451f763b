# shellcheck shell=sh
# Gives corosync-qnetd a certificate authority that it can read, and stops it if it has another one open.
# Arguments: the certificate database, the exported CA certificate.
set -e
umask 022

if [ ! -e "$1/cert9.db" ] || uses_other_database; then
  systemctl stop corosync-qnetd
fi
if [ ! -e "$1/cert9.db" ]; then
  rm -f "$2"
  corosync-qnetd-certutil -i -G
fi
if [ ! -s "$2" ]; then
  { certutil -L -d "$1" -n 'QNet CA' && certutil -L -d "$1" -n 'QNet CA' -a; } >"$2.new" || exit
  mv "$2.new" "$2"
fi

# The tool gives its files to the owner of the parent directory, which is root on Debian.
if id coroqnetd >/dev/null 2>&1; then
  chgrp coroqnetd "$1" "$1/cert9.db" "$1/key4.db"
  chmod g+rX "$1" "$1/cert9.db" "$1/key4.db"
fi
