# shellcheck shell=sh
# Prints the type and the public key of each host key that this machine's SSH server uses.
settings=$(sshd -T -C user=root,host=localhost,addr=127.0.0.1) || exit 2
printf '%s\n' "$settings" | while read -r name file; do
  # The defaults also name files that do not exist.
  if [ "$name" != hostkey ] || [ ! -e "$file" ]; then continue; fi
  key=$(ssh-keygen -y -f "$file") || exit 2
  printf '%s\n' "$key" | cut -d ' ' -f 1,2
done
