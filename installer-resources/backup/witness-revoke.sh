# shellcheck shell=sh
# Revokes a cluster's key for the backups on the witness.
set -eu
{{rewriteKeys}}
[ ! -e {{home}}/.ssh/authorized_keys ] || rewrite_keys {{home}}/.ssh/authorized_keys
