#!/bin/bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# "futago-storage VERB [ARGUMENT...]" calls the function do_VERB from /usr/local/lib/futago-storage.
# Results are printed one per line: a stable code, then its values, separated by tabs.
set -u -o pipefail
shopt -s nullglob
umask 077
export LC_ALL=C PATH=/usr/sbin:/usr/bin:/sbin:/bin
cd / || exit

for part in /usr/local/lib/futago-storage/*.sh; do
  # shellcheck source=/dev/null
  . "$part"
done

verb=${1:-state}
if ! declare -F "do_${verb//-/_}" >/dev/null; then
  echo "futago-storage: unknown verb: $verb" >&2
  exit 2
fi
"do_${verb//-/_}" "${@:2}"
