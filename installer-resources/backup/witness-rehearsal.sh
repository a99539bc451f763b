# shellcheck shell=sh
# Admits the key of a rehearsal to the backups for a week, in place of the key of the last rehearsal.
# Arguments: the key's further options, the key.
set -eu
{{rewriteKeys}}
expiry=$(date -d '+7 days' +%Y%m%d%H%M)
rewrite_keys {{home}}/.ssh/authorized_keys "restrict,expiry-time=\"$expiry\"$1 $2"
