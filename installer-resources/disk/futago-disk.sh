#!/bin/bash
# Written by Futago, the same on both nodes. It stays with the data until "futago remove --erase-data".
# Finds the data disk by its identity, because a name such as /dev/sdb can belong to another disk after any reboot.
# "futago-disk VERB [ARGUMENT...]" calls the function do_VERB. NAME is always the disk's name in cluster.json.
set -u -o pipefail
umask 077
export LC_ALL=C PATH=/usr/local/sbin:/usr/sbin:/usr/bin:/sbin:/bin

RESOURCE={{resource}}
MINOR={{minor}}
# One line: the disk's identity, its type according to lsblk, and its name in cluster.json.
RECORD={{record}}

fail() {
  echo "futago-disk on $HOSTNAME: $*" >&2
  exit 2
}

{{parts}}
verb=${1:-}
declare -F "do_${verb//-/_}" >/dev/null || fail "Unknown verb: $verb"
"do_${verb//-/_}" "${@:2}"
