# shellcheck shell=sh
# Creates this node's key for the witness, unless it has one. The public key is written last. Argument: the key's file.
set -eu
umask 077
install -d -m 0700 "${1%/*}"
if ! ssh-keygen -y -P '' -f "$1" >/dev/null 2>&1; then
  rm -f "$1" "$1.pub"
  ssh-keygen -q -t ed25519 -N '' -C futago-record -f "$1"
fi
key=$(ssh-keygen -y -P '' -f "$1")
printf '%s\n' "$key" | cut -d ' ' -f 1,2 >"$1.pub"
sync
