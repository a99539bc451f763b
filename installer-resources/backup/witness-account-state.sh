# shellcheck shell=sh
# Succeeds if the account for the backups is as witness-account.sh leaves it.
user='{{user}}' directory='{{directory}}'
{{keyLine}}

id "$user" >/dev/null 2>&1 && [ -d "$directory" ] && [ -e {{home}}/.ssh/authorized_keys ] || exit 1
command -v '{{program}}' >/dev/null || exit 1
owners=$(stat -L -c '%U:%G %a' "$directory") && keys=$(stat -c %U {{home}} {{home}}/.ssh/authorized_keys) || exit 2
[ "$owners $keys" = "$(printf 'root:%s 1770 root\nroot' "$user")" ] || exit 1
if [ -e "$directory/archive" ]; then
  owner=$(stat -c %U "$directory/archive") || exit 2
  [ "$owner" = "$user" ] || exit 1
fi
wanted=$(key_line) || exit 2
present=$(grep '{{ownLines}}' {{home}}/.ssh/authorized_keys) || exit
[ "$present" = "$wanted" ] || exit 1
