# shellcheck shell=sh
# Revokes a cluster's keys on the witness, and deletes its record. The account goes with the last cluster.
set -eu
{{rewriteKeys}}
[ ! -e '{{authorizedKeys}}' ] || rewrite_keys '{{authorizedKeys}}'
rm -f '{{record}}' '{{record}}.stopped'
if [ ! -s '{{authorizedKeys}}' ]; then
  # A node's connection might still be open.
  ! id '{{user}}' >/dev/null 2>&1 || userdel --force '{{user}}'
  rm -rf '{{home}}'
fi
rm -f '{{keeper}}' '{{keeper}}.new'
[ ! -d '{{programs}}' ] || rmdir --ignore-fail-on-non-empty '{{programs}}'
