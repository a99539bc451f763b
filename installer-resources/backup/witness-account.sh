# shellcheck shell=sh
# Creates the account and the directory for the backups on the witness, and admits the nodes' key.
# Arguments: the user, the directory, the line for authorized_keys.
set -eu
umask 077

# "*" matches no password. Unlike "!", it does not make sshd reject the key too.
id "$1" >/dev/null 2>&1 || useradd --system --user-group --create-home --shell /bin/sh --password '*' "$1"
mkdir -p "$2"
# A disk from an earlier witness has other user IDs.
chown -hR "$1:" "$2"

# Other keys stay, because another cluster might use them.
cd /
# shellcheck disable=SC2016 # The user's shell expands it.
runuser -u "$1" -- sh -ec '
  umask 077
  mkdir -p ~/.ssh
  grep -sqxF "$1" ~/.ssh/authorized_keys || printf "\n%s\n" "$1" >>~/.ssh/authorized_keys
' - "$3"
sync
