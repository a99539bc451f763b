# shellcheck shell=sh
# Creates the account and the directory for the backups on the witness, and admits the nodes' key. Earlier keys of
# this cluster are revoked. Other clusters keep theirs.
set -eu
umask 077
user='{{user}}'
{{keyLine}}
{{rewriteKeys}}

# "*" matches no password. Unlike "!", it does not make sshd reject the key too.
id "$user" >/dev/null 2>&1 || useradd --system --user-group --create-home --shell /bin/sh --password '*' "$user"
mkdir -p '{{directory}}'
cd '{{directory}}'
chown "root:$user" .
chmod 1770 .
# A disk from an earlier witness has other user IDs. A file with two names is in a vault, and belongs to root.
find . -mindepth 1 -path '{{vaults}}' -prune -o \( -type d -o -links 1 \) ! -user "$user" -execdir chown -h "$user:" {} +

# The account must not change its own keys. As long as it could, it might have left links to anywhere.
cd {{home}}
install -d -o root -g root -m 0755 .
[ ! -L .ssh ] || rm .ssh
install -d -o root -g root -m 0755 .ssh
find .ssh -type l -delete
rm -f .ssh/authorized_keys.new
line=$(key_line)
rewrite_keys "$PWD/.ssh/authorized_keys" "$line"
