# shellcheck shell=sh
# Written by Futago. Run it as root on the witness.
# Lets the two nodes of the cluster {{cluster}} read and change their record of who has the current data, and nothing
# else. Earlier keys of this cluster are revoked. Other clusters are not affected.
# Arguments: the two nodes' public keys.
set -eu
umask 022

for key in "$1" "$2"; do
  case $key in
    *[!A-Za-z0-9+/=\ -]* | *' '*' '*) ;;
    'ssh-ed25519 '?*) continue ;;
  esac
  echo "This is not a node's public key: $key" >&2
  exit 1
done

# "*" matches no password. Unlike "!", it does not make sshd reject the key too.
id '{{user}}' >/dev/null 2>&1 || useradd --system --user-group --home-dir '{{home}}' --shell /bin/sh --password '*' '{{user}}'
# The account can write only the records, so it cannot change its own keys or their command.
install -d -m 0755 -o root -g root '{{home}}' '{{home}}/.ssh' '{{programs}}'
install -d -m 0700 '{{records}}'
chown -hR '{{user}}:' '{{records}}'

printf '%s' {{keeperText}} >'{{keeper}}.new'
chmod 0755 '{{keeper}}.new'
sync
mv '{{keeper}}.new' '{{keeper}}'

{{rewriteKeys}}
options='{{options}}'
rewrite_keys '{{authorizedKeys}}' "$options $1" "$options $2"
