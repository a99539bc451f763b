# shellcheck shell=sh
# Adds the public key $1 to the current user's authorized keys, unless it is there already.
umask 077
cd ~ || exit
mkdir -p .ssh && touch .ssh/authorized_keys || exit
if ! grep -qxF -- "$1" .ssh/authorized_keys; then
    # The last line might lack its line break.
    [ -z "$(tail -c 1 .ssh/authorized_keys)" ] || echo >>.ssh/authorized_keys
    printf '%s\n' "$1" >>.ssh/authorized_keys || exit
fi
# With SELinux, sshd cannot read a file that has the wrong label.
if command -v restorecon >/dev/null; then
    restorecon -R .ssh
fi
