# shellcheck shell=sh
# Mounts a file share, now and at every boot. /etc/fstab changes only after a trial mount has succeeded.
# Arguments: the type (nfs or cifs), the source, the directory, and the line for /etc/fstab.
# Input: for cifs, the contents of the credentials file.
# Exit status: 3 if the directory is another mount point, 4 if it has files, 5 if the client cannot be installed,
# 6 if the trial fails, and 7 if it times out.
type=$1 source=$2 directory=$3 line=$4
credentials=$(printf '%s\n' "$line" | sed -n 's/.*[ ,]credentials=\([^, ]*\).*/\1/p')

install_client() {
  if command -v apt-get >/dev/null; then
    export DEBIAN_FRONTEND=noninteractive
    apt-get -q update
    apt-get -qy -o DPkg::Lock::Timeout=600 --no-install-recommends --no-remove install "$1"
  else
    yum -qy install "$2"
  fi </dev/null 2>&1 >/dev/null
}

# sources OPTION...: what findmnt lists for the directory. It does not touch the share, which might hang.
sources() {
  LC_ALL=C.UTF-8 findmnt "$@" --noheadings --list --nocanonicalize --nofsroot --types noautofs \
    --output SOURCE --mountpoint "$directory"
}

configured=$(sources --fstab)
mounted=$(sources --kernel)
for other in "$configured" "$mounted"; do
  if [ -n "$other" ] && [ "${other%/}" != "${source%/}" ]; then
    echo "$other"
    exit 3
  fi
done
if [ -z "$configured$mounted" ] && [ -e "$directory" ] && [ -n "$(ls -A "$directory")" ]; then
  exit 4
fi

if ! command -v "mount.$type" >/dev/null; then
  case $type in
    nfs) errors=$(install_client nfs-common nfs-utils) ;;
    cifs) errors=$(install_client cifs-utils cifs-utils) ;;
  esac || {
    printf '%s\n' "$errors" | tail -n 1 >&2
    exit 5
  }
fi

trial=$(mktemp -d /run/futago-share.XXXXXX) || exit
trap 'rm -f "$trial/credentials"; rmdir "$trial/share" "$trial"' EXIT
mkdir "$trial/share" || exit
(umask 077 && cat >"$trial/credentials") || exit
case $type in
  nfs) options=retry=0 ;;
  cifs) options=credentials=$trial/credentials ;;
esac
errors=$(timeout -k 5 30 mount -t "$type" -o "$options" "$source" "$trial/share" 2>&1)
case $? in
  0) ;;
  124 | 137) exit 7 ;;
  *)
    printf '%s\n' "$errors" | grep '^mount' >&2 || printf '%s\n' "$errors" >&2
    exit 6
    ;;
esac
umount --lazy "$trial/share" || exit

set -e
if [ -n "$credentials" ]; then
  install -m 600 "$trial/credentials" "$credentials"
  sync -d "$credentials"
fi
if [ -z "$configured" ]; then
  mkdir -p "$directory"
  cp -p --backup=numbered /etc/fstab /etc/fstab.before-futago-share
  [ -z "$(tail -c 1 /etc/fstab)" ] || echo >>/etc/fstab
  printf '%s\n' "$line" >>/etc/fstab
  sync -d /etc/fstab
  systemctl daemon-reload
fi
if [ -z "$mounted" ]; then
  automount=$(systemd-escape --path --suffix=automount "$directory")
  # A line that the user wrote might have no automount unit.
  if systemctl cat "$automount" >/dev/null 2>&1; then
    systemctl start "$automount"
  else
    mount "$directory"
  fi
fi
timeout -k 5 40 ls "$directory" >/dev/null
